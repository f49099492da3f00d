import { expect, test } from 'vitest';
import { SECOND } from '../../sim/env.ts';
import type { Input } from '../../sim/session.ts';
import type { TraceNote } from '../../sim/trace.ts';
import { createModel, foldEvent, type Model } from '../../ui/stores/trace-store.ts';
import { firstNoticed, measure } from './measures.ts';
import { spanOf } from './shared-inputs.ts';

const SPAN = { from: 10 * SECOND, until: 100 * SECOND };
const NONE = { running: 0, pending: 0, unready: 0, pull: 0, crash: 0, terminating: 0, unknown: 0, done: 0 };

type Timed = readonly [seconds: number, note: TraceNote, source?: string];
const visit = (at: number, status: number, took = SECOND): Timed => [
  at,
  { type: 'internet', url: 'http://shop/', status, took },
];
const role = (at: number, member: string, term: number, is: 'leader' | 'follower'): Timed => [
  at,
  { type: 'raft.role', member, term, role: is },
  `${member}/etcd`,
];
const write = (at: number, code: number): Timed => [
  at,
  { type: 'api.request', verb: 'update', path: '/', user: 'me', code, took: 1 },
];

function modelOf(...notes: readonly Timed[]): Model {
  const model = createModel();
  for (const [seq, [seconds, note, source = 'host']] of [role(0, 'cp-1', 1, 'leader'), ...notes].entries())
    foldEvent(model, { kind: 'note', note, source, seq, at: Math.round(seconds * SECOND) });
  model.phases.samples = [];
  return model;
}

test('a calm branch has no trouble, and trouble outside the span does not count', () => {
  const calm = modelOf(visit(5, 503), write(6, 500), visit(20, 200), visit(100, 503), role(101, 'cp-1', 1, 'follower'));
  expect(measure(calm, SPAN)).toEqual({
    ...{ visits: 1, failedVisits: 0, slowVisits: 0, latency: SECOND, leaderless: 0 },
    ...{ podTimeNotReady: 0, wellAfter: 0, refusedWrites: 0 },
  });
});

test('a kubectl write counts as rejected once, whether or not an API server answered it', () => {
  const end = (at: number, status: number, isWrite = true): Timed => [
    at,
    { type: 'client.end', client: 'kubectl', took: SECOND, status, isWrite },
  ];
  const lease: Timed = [
    40,
    { type: 'api.request', verb: 'update', path: '/leases/a', user: 'system:a', code: 500, took: 1 },
  ];
  const model = modelOf(end(20, 1), end(21, 0), end(22, 1, false), write(30, 403), end(30.1, 1), lease);
  expect(measure(model, SPAN).refusedWrites).toBe(2);
});

test('all is not well while requests get a 4xx status', () => {
  expect(measure(modelOf(visit(20, 200), visit(30, 403)), SPAN).wellAfter).toBeUndefined();
  expect(measure(modelOf(visit(30, 403), visit(40, 200)), SPAN).wellAfter).toBe(20 * SECOND);
});

test('the figures add up, and all is well after the last trouble', () => {
  const model = modelOf(
    ...[role(8, 'cp-1', 1, 'follower'), role(12, 'cp-2', 2, 'leader')],
    ...[visit(13, 503), visit(14, 404), write(15, 409), write(15, 404), write(16, 500), write(17, 403)],
    ...[role(20, 'cp-2', 2, 'follower'), role(23, 'cp-3', 3, 'leader'), visit(30, 502), visit(31, 200)],
  );
  model.phases.samples = [
    { at: 0, counts: { ...NONE, unknown: 2, terminating: 5, done: 1 } },
    { at: 15 * SECOND, counts: { ...NONE, crash: 1 } },
    { at: 25 * SECOND, counts: { ...NONE, running: 3 } },
  ];
  expect(measure(model, SPAN)).toEqual({
    ...{ visits: 4, failedVisits: 2, slowVisits: 0, latency: Infinity, leaderless: 5 * SECOND },
    ...{ podTimeNotReady: 20 * SECOND, wellAfter: 20 * SECOND, refusedWrites: 2 },
  });
});

test('trouble at the end means that all is not well yet', () => {
  expect(measure(modelOf(visit(20, 200), visit(50, 503)), SPAN).wellAfter).toBeUndefined();
  expect(measure(modelOf(role(90, 'cp-1', 1, 'follower')), SPAN).wellAfter).toBeUndefined();
  const model = modelOf();
  model.phases.samples = [{ at: 99 * SECOND, counts: { ...NONE, pending: 1 } }];
  expect(measure(model, SPAN).wellAfter).toBeUndefined();
});

test('visits count once, also when the page keeps only the newest of them', () => {
  const visits = Array.from({ length: 30_000 }, (_, i) => visit(10 + i * 0.003, i % 3 === 0 ? 503 : 200));
  const model = modelOf(...visits);
  expect(model.history.answers.dropped).toBeGreaterThan(0);
  expect(measure(model, SPAN)).toMatchObject({ visits: 30_000, failedVisits: 10_000 });
});

test('latency covers the requests that the page no longer keeps, and a quick failure does not lower it', () => {
  const run = (status: number, took: number): Model =>
    modelOf(
      ...Array.from({ length: 30_000 }, (_, i) =>
        visit(10 + i * 0.003, ...(i < 3_000 ? ([status, took] as const) : ([200, 5_000] as const))),
      ),
    );
  expect(measure(run(200, 800_000), SPAN).latency).toBe(800_000);
  expect(measure(run(503, 1_000), SPAN).latency).toBe(Infinity);
  expect(measure(modelOf(), SPAN).latency).toBeUndefined();
});

test('a visitor notices the first failure that only one branch has', () => {
  const a = modelOf(visit(20, 503), visit(30, 200), visit(40, 503));
  const b = modelOf(visit(20.1, 503), visit(30, 503), visit(40, 503));
  expect([firstNoticed(a, b, SPAN), firstNoticed(b, a, SPAN)]).toEqual([29 * SECOND, 29 * SECOND]);
  expect(firstNoticed(a, a, SPAN)).toBeUndefined();
  expect(firstNoticed(a, modelOf(visit(20, 503)), SPAN)).toBe(39 * SECOND);
});

test('two branches differ if a third of the visits are slow in one', () => {
  const branch = (took: number, until = 90): Model =>
    modelOf(...Array.from({ length: 90 }, (_, i) => visit(10 + i, 200, i % 3 === 0 && i >= 9 && i < until ? took : 1)));
  const [slow, fast] = [branch(4 * SECOND), branch(1)];
  expect(measure(slow, SPAN)).toMatchObject({ visits: 90, failedVisits: 0, slowVisits: 27, wellAfter: undefined });
  expect(measure(fast, SPAN)).toMatchObject({ slowVisits: 0, wellAfter: 0 });
  expect(measure(branch(4 * SECOND, 31), SPAN).wellAfter).toBe(30 * SECOND);
  expect(firstNoticed(slow, fast, SPAN)).toBe(15 * SECOND);
});

test('two branches part at their first different input, and end with the shorter one', () => {
  const fault = (at: number, command: string): Input => ({ at, kind: 'fault', command });
  const a = { inputs: [fault(1, 'x'), fault(5, 'y')], until: 9 };
  expect(spanOf(a, { inputs: [{ command: 'x', kind: 'fault', at: 1 }], until: 8 })).toEqual({ from: 5, until: 8 });
  expect(spanOf(a, { inputs: [fault(1, 'x'), fault(3, 'z')], until: 20 })).toEqual({ from: 3, until: 9 });
  expect(spanOf(a, { inputs: [fault(1, 'z')], until: 20 })).toEqual({ from: 1, until: 9 });
  expect(spanOf(a, { inputs: [fault(1, 'x')], until: 4 })).toEqual({ from: 4, until: 4 });
});
