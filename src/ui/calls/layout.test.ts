import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Box } from '../stores/map-layout.ts';
import { layoutOf, type Shape } from './layout.ts';
import { orderOf } from './order.ts';

function shapeOf(pairs: string[], idle: string[] = []): Shape {
  const arrows = [...new Set(pairs)].map((id) => ({ id, from: id.split('>')[0] ?? '', to: id.split('>')[1] ?? '' }));
  const ids = new Set([...arrows.flatMap(({ from, to }) => [from, to]), ...idle]);
  const cards = [...ids].map((id) => ({
    id,
    name: id,
    caption: 'Service checkout',
    isVisitors: id === 'visitors',
    hasPods: id !== 'a',
  }));
  return { cards, arrows };
}

const lay = (shape: Shape, width: number, height: number, maxZoom = 1.3) =>
  layoutOf(shape, orderOf(shape.arrows), { width, height }, maxZoom);
const overlap = (a: Box, b: Box) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
const numbersOf = (path: string) => (path.match(/-?\d+/g) ?? []).map(Number);
const grown = ({ x, y, width, height }: Box) => ({ x: x - 1, y: y - 1, width: width + 2, height: height + 2 });
const pointAt = ([x = 0, y = 0]: number[]) => ({ x, y, width: 0, height: 0 });

const get = <T>(map: ReadonlyMap<string, T>, id: string): T => map.get(id) ?? expect.unreachable(id);

const CHECKOUT = ['visitors>shop', 'shop>payments', 'shop>redis'];

describe('the layout of calls', () => {
  it('runs from the visitors to the databases, with workloads without calls below', () => {
    const { boxes, zoom, idleTop } = lay(shapeOf(CHECKOUT, ['report']), 900, 500);
    const xOf = (id: string) => get(boxes, id).x;
    expect(xOf('visitors')).toBeLessThan(xOf('shop'));
    expect(xOf('shop')).toBeLessThan(xOf('redis'));
    expect(xOf('payments')).toBe(xOf('redis'));
    expect(get(boxes, 'report').y).toBeGreaterThan(idleTop ?? NaN);
    expect(get(boxes, 'redis').y).toBeLessThan(idleTop ?? NaN);
    expect(zoom).toBeGreaterThan(1);
  });

  it('gives a name with wide letters a wider card', () => {
    const { boxes } = lay(shapeOf([], ['recommendations-mw', 'little-filter-list']), 900, 500);
    expect(get(boxes, 'recommendations-mw').width).toBeGreaterThan(get(boxes, 'little-filter-list').width);
  });

  it('looks the same whichever call came first, with versions in their order', () => {
    const calls = ['visitors>gateway', 'gateway>shop-v2', 'gateway>shop-v1'];
    for (const pairs of [calls, calls.toReversed()])
      expect(orderOf(shapeOf(pairs).arrows)).toEqual([['visitors'], ['gateway'], ['shop-v1', 'shop-v2']]);
  });

  it('starts a cycle at the visitors', () => {
    for (const [first, second] of ['ab', 'ba', 'wx', 'xw']) {
      const { arrows } = shapeOf([`${second}>${first}`, `${first}>${second}`, `visitors>${first}`]);
      expect(orderOf(arrows)).toEqual([['visitors'], [first], [second]]);
    }
  });

  it('keeps checkout at nearly full size between a lesson and the browser', () => {
    const { width, zoom } = lay(shapeOf(CHECKOUT), 620, 350);
    expect(zoom).toBeGreaterThan(0.95);
    expect(width * zoom).toBeLessThanOrEqual(620);
  });

  it('runs downwards on a phone', () => {
    const { boxes, width, zoom } = lay(shapeOf(CHECKOUT), 390, 500);
    expect(get(boxes, 'shop').y).toBeGreaterThan(get(boxes, 'visitors').y);
    expect(width * zoom).toBeLessThanOrEqual(390);
  });

  it('joins the right cards and lets nothing overlap, with any cycles and loops', () => {
    const name = fc.constantFrom('a', 'api', 'cart', 'db', 'frontend', 'queue', 'recommendationservice');
    const pair = fc.tuple(fc.oneof(name, name, fc.constant('visitors')), name).map((ends) => ends.join('>'));
    const property = fc.property(fc.array(pair, { maxLength: 14 }), fc.constantFrom(390, 620, 1920), (pairs, width) => {
      const shape = shapeOf(pairs, ['idle', 'job']);
      const layout = lay(shape, width, 500);
      const labels = shape.arrows.map(({ id, from, to }) => {
        const { line, head, label } = get(layout.routes, id);
        expect(overlap(pointAt(numbersOf(line)), grown(get(layout.boxes, from)))).toBe(true);
        expect(overlap(pointAt(numbersOf(head)), grown(get(layout.boxes, to)))).toBe(true);
        const left = layout.form === 'upright' ? label.x + 8 : label.x - label.width / 2;
        return { x: left, y: label.y - 20, width: label.width, height: 44 };
      });
      const all = [...shape.cards.map(({ id }) => get(layout.boxes, id)), ...labels];
      for (const [i, box] of all.entries()) {
        expect(all.slice(0, i).filter((other) => overlap(box, other))).toEqual([]);
        expect(
          Math.min(box.x, box.y, layout.width - box.x - box.width, layout.height - box.y - box.height),
        ).toBeGreaterThanOrEqual(0);
      }
    });
    fc.assert(property, { seed: 1, numRuns: 150 });
  });
});
