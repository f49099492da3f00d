import { expect, it } from 'vitest';
import { centreOf, overlaps, type Box } from '../stores/map-layout.ts';
import { placeNear } from './placement.ts';

const CARD = { width: 336, height: 220 };
const DESKTOP = { width: 1280, height: 720 };
const PHONE = { width: 390, height: 844 };
const arrow = Array.from({ length: 17 }, (_, i) => ({ x: 40 + i * 70, y: 40 + i * 38, width: 70, height: 70 }));

it.each<[string, typeof PHONE, Box[]]>([
  ['a card in the corner', DESKTOP, [{ x: 900, y: 560, width: 370, height: 150 }]],
  ['a high column', DESKTOP, [{ x: 200, y: 100, width: 60, height: 600 }]],
  ['an arrow across the screen', DESKTOP, arrow],
  ['a card as wide as a phone', PHONE, [{ x: 16, y: 560, width: 346, height: 120 }]],
  ['a column on a phone', PHONE, [{ x: 150, y: 330, width: 60, height: 370 }]],
])('a preview stays on the screen and off %s', (_, screen, target) => {
  for (const pointer of target.flatMap((box) => [box, centreOf(box)])) {
    const card = { ...CARD, ...placeNear(pointer, CARD, screen, target) };
    expect(target.filter((box) => overlaps(box, card))).toEqual([]);
    expect(Math.min(card.x, card.y)).toBeGreaterThan(0);
    expect(Math.min(screen.width - card.x - card.width, screen.height - card.y - card.height)).toBeGreaterThan(0);
  }
});
