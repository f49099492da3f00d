import { expect, test } from 'vitest';
import type { TraceEvent } from '../../sim/trace.ts';
import { createModel, foldEvent } from '../stores/trace-store.ts';
import { relationsOf } from './cone.ts';
import type { Arrow, Episode, Mark } from './episode.ts';
import { layoutOf } from './layout.ts';
import { arrowOf, recordsOf } from './records.ts';
import { timeAxisOf } from './time-axis.ts';
import { stepAfter } from './walk.ts';

function arrow(lane: string, to: string, at: number, more: Partial<Arrow> = {}): Arrow {
  const label = `${lane} to ${to} at ${at}`;
  return {
    kind: 'arrow',
    lane,
    to,
    at,
    until: at + 500,
    label,
    says: label,
    hue: 'raft',
    isAnswer: false,
    isLost: false,
    ...more,
  };
}

const timeout: Mark = {
  kind: 'event',
  lane: 'b',
  at: 2_000_500,
  until: 2_000_500,
  label: 'times out',
  says: '',
  after: 'no heartbeat',
};
const items = [
  arrow('a', 'b', 0),
  timeout,
  arrow('b', 'c', 2_000_500),
  arrow('b', 'a', 2_000_500, { isLost: true, until: 2_000_500 }),
  arrow('c', 'b', 2_001_000),
];
const episode: Episode = {
  title: 'test',
  lanes: ['a', 'b', 'c'].map((id) => ({ id, name: id, host: '' })),
  items,
  others: [arrow('a', 'c', 0), arrow('c', 'a', 2_001_000), arrow('a', 'c', 1_000_000)],
  terms: [],
};

test('a long wait is folded and named, and the rest of the time runs evenly', () => {
  const { x, gaps } = timeAxisOf(items, 0, 1010);
  expect(gaps).toEqual([{ from: 500, to: 2_000_500, name: 'no heartbeat' }]);
  expect([0, 500, 2_000_500, 2_001_000, 2_001_500].map((at) => Math.round(x(at)))).toEqual([0, 300, 410, 710, 1010]);
});

test('an episode of waits alone, or of one instant, has a finite axis', () => {
  const lost = [0, 1_000_000, 3_000_000].map((at) => arrow('a', 'b', at, { isLost: true, until: at }));
  expect(lost.map(({ at }) => timeAxisOf(lost, 0, 100).x(at))).toEqual([0, 50, 100]);
  expect(timeAxisOf([timeout], 5, 100).x(timeout.at)).toBe(5);
});

test('another message is known only if a chain of messages leads from it to the step', () => {
  const of = (chosen?: number) => [...items, ...episode.others].map((item) => relationsOf(episode, chosen).get(item));
  expect(of()).toEqual(['caused', 'caused', 'caused', 'caused', 'caused', 'known', 'concurrent', 'known']);
  // At its time-out, b has heard only from a. What a told c is concurrent.
  expect(of(1)).toEqual(['caused', 'caused', ...Array<string>(6).fill('concurrent')]);
});

test('a step that only another message connects to the chosen one is known, and no cause', () => {
  const stored: Mark = { ...timeout, lane: 'a', at: 600, until: 900 };
  const told = { ...episode, items: [arrow('a', 'b', 0), stored, timeout], others: [arrow('a', 'b', 1_000)] };
  expect(told.items.map((item) => relationsOf(told, 2).get(item))).toEqual(['caused', 'known', 'caused']);
});

test('labels do not overlap, lost messages end before their lane, and gaps hide other messages', () => {
  const { shapes, lanes, others, width, height } = layoutOf(episode, { width: 1280, height: 720 });
  const labels = shapes.flatMap(({ label }) => label ?? []);
  expect(labels).toHaveLength(items.length);
  for (const a of labels)
    expect(labels.filter((b) => Math.abs(a.y - b.y) < 15 && a.x < b.x + b.width && b.x < a.x + a.width)).toEqual([a]);
  expect(shapes[3]?.points.at(-1)?.[1]).toBeGreaterThan(lanes[0]?.y ?? 0);
  expect(others).toHaveLength(2);
  expect([width, height <= 720]).toEqual([1280, true]);
});

test('the arrow keys follow the time or a lane', () => {
  const walk = (...keys: string[]) =>
    keys.reduce<ReturnType<typeof stepAfter>>(
      (at, key) => stepAfter(items, at === 'none' ? undefined : at, key),
      undefined,
    );
  expect([walk('ArrowRight', 'ArrowRight'), walk('ArrowLeft'), walk('End', 'ArrowRight'), walk('x')]).toEqual([
    1,
    4,
    'none',
    undefined,
  ]);
  expect([walk('Home', 'ArrowDown'), walk('Home', 'ArrowRight', 'ArrowDown', 'ArrowDown', 'ArrowDown')]).toEqual([
    0, 3,
  ]);
});

test('a message is lost, stalled or delivered as its drops say', () => {
  const head = { source: 'a/p', connection: '1', packet: 1 };
  const sent = (at: number, arrives?: number) =>
    ({
      ...head,
      kind: 'packet',
      at,
      seq: at,
      from: 'a/p',
      to: 'b/p',
      path: ['a', 'b'],
      protocol: 'raft',
      bytes: 1,
      ...(arrives === undefined ? {} : { arrives }),
    }) as const;
  const drop = (at: number, where: readonly [string, string]) =>
    ({ ...head, kind: 'drop', at, seq: at + 1, where, why: 'cut' }) as const;
  const fate = (first: ReturnType<typeof sent>, ...rest: TraceEvent[]) => {
    const model = createModel();
    for (const event of [first, ...rest]) foldEvent(model, event);
    const { isLost, resent, until } = arrowOf(recordsOf(model, 0, 1e6), first);
    return { isLost, resent, until };
  };
  expect(fate(sent(10), drop(10, ['a', 'b']), sent(900, 950))).toEqual({ isLost: false, resent: 900, until: 950 });
  expect(fate(sent(10, 60), drop(60, ['a', 'b']))).toMatchObject({ isLost: true });
  expect(fate(sent(10, 60), drop(60, ['b', 'a']))).toEqual({ isLost: false, resent: undefined, until: 60 });
});

test('many time-outs in a row get few labels, and their waits share one', () => {
  const timeouts = Array.from({ length: 12 }, (_, i): Mark => ({
    ...timeout,
    at: i * 1_000_000,
    until: i * 1_000_000,
  }));
  const { shapes, gaps } = layoutOf(
    { ...episode, items: [...timeouts, arrow('b', 'c', 11_000_000)] },
    { width: 1280, height: 600 },
  );
  expect(shapes.filter(({ label }) => label?.text === 'times out')).toHaveLength(2);
  expect(gaps.map(({ name }) => name)).toEqual(['no heartbeat']);
});
