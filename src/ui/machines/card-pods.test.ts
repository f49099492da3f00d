import { describe, expect, it } from 'vitest';
import type { PodView } from '../../observe/model/pods.ts';
import { statusText } from '../selectors/pod-status.ts';
import { cardPods, type CardKind } from './card-pods.ts';
import { CARD } from '../stores/map-layout.ts';
import { podGrid, type PodGrid } from './pod-grid.ts';
import { widthOf } from './pod-groups.ts';
import { API_MARKS, REAL_MARKS, SHAPES } from '../../observe/selectors/pod-marks.ts';
import { partsOf } from './pod-parts.ts';

const pods = (count: number, owners: number, more: Partial<PodView> = {}): PodView[] =>
  Array.from({ length: count }, (_, i) => ({
    uid: `u${i}`,
    key: '',
    name: `owner-${i % owners}-5d8f7-x${i}k2p`,
    namespace: 'default',
    node: 'w',
    owner: `owner-${i % owners}`,
    controller: 'c',
    revision: '',
    old: false,
    shape: 'running',
    createdAt: i,
    hasChip: false,
    standIn: false,
    ...more,
  }));
const system = (...owners: string[]): PodView[] =>
  owners.flatMap((owner) => pods(1, 1, { namespace: 'kube-system', owner }));
const textsOf = ({ squares, labels }: PodGrid): string =>
  [...squares.flatMap(({ lines }) => lines), ...labels].map(({ text }) => text).join(' | ');
const KINDS = ['worker', 'small', 'control', 'ringless'] as const;
const onCard = (kind: Exclude<CardKind, 'waiting'>, all: readonly PodView[], marks = REAL_MARKS): PodGrid =>
  cardPods(all, kind, CARD[kind === 'ringless' ? 'control' : kind], marks);

describe('pods in a card', () => {
  it.each([
    [1, 1],
    [6, 2],
    [30, 3],
    [110, 4],
    [250, 9],
  ])('all stay inside it: %i of %i owners', (count, owners) => {
    const grid = podGrid(pods(count, owners), 199, 44);
    expect([grid.squares.length, grid.more]).toEqual([count, 0]);
    for (const square of grid.squares) {
      expect(square.x + square.width).toBeLessThanOrEqual(199);
      expect(square.y + square.height).toBeLessThanOrEqual(44);
    }
  });

  it('keep their places when the last owner gets a new one', () => {
    const places = (count: number) => podGrid(pods(count, 1), 500, 44).squares.map(({ x, y }) => [x, y]);
    // The marks have one size for up to four pods, and one for five to seven.
    for (const count of [3, 5, 6]) expect(places(count + 1).slice(0, count)).toEqual(places(count));
  });

  it('grow and get names when there is room, and stay the same down to the width that they need', () => {
    const all = pods(5, 2);
    expect(textsOf(onCard('worker', all))).toBe('owner-0 | owner-1');
    const wide = cardPods(all, 'worker', { ...CARD.worker, width: 520 }, REAL_MARKS);
    expect(textsOf(wide)).toContain('…x0k2p | Pod | …x2k2p | Pod');
    expect(cardPods(all, 'worker', { ...CARD.worker, width: Math.ceil(wide.width) }, REAL_MARKS)).toEqual(wide);
  });

  it('shorten a long status in a narrow tile', () => {
    const all = pods(1, 1, { shape: 'crash' }).map((pod) => ({ ...pod, status: 'CrashLoopBackOff' }));
    const texts = [104, 65, 48].map((width) => podGrid(all, width, 44).squares[0]?.lines[1]?.text);
    expect(texts).toEqual(['CrashLoopBackOff', 'CrashLoop…', 'CrashLoop…']);
  });

  it('have a shape for each state', () => {
    expect(new Set(SHAPES.map((shape) => JSON.stringify(partsOf(shape, 14, 14)))).size).toBe(SHAPES.length);
  });
});

describe.each(KINDS)('a card of the kind %s', (kind) => {
  it('has a word for each state, and for stand-ins', () => {
    for (const others of kind === 'worker' || kind === 'small' ? [0, 4, 30] : [0, 2]) {
      for (const marks of [REAL_MARKS, API_MARKS])
        for (const shape of SHAPES.filter((each) => each !== 'running'))
          expect(textsOf(onCard(kind, [...pods(others, 1), ...pods(1, 1, { shape })], marks))).toContain(
            statusText({ shape }, marks),
          );
      expect(textsOf(onCard(kind, [...pods(others, 1), ...pods(1, 1, { standIn: true })]))).toContain('stand-in');
    }
  });

  it.each([0, 3, 12, 60])('names CoreDNS beside %i other pods, and leaves the line of its name free', (count) => {
    const grid = onCard(kind, [...system('kindnet', 'metrics-server'), ...pods(count, 3), ...system('coredns')]);
    expect(textsOf(grid)).toContain('CoreDNS');
    expect(Math.min(...grid.squares.map(({ y }) => y))).toBeGreaterThanOrEqual(19);
    const { width } = CARD[kind === 'ringless' ? 'control' : kind];
    for (const { x, text } of grid.labels) expect(x + widthOf(text)).toBeLessThan(width);
  });
});
