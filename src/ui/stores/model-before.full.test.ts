import { beforeAll, expect, test } from 'vitest';
import { Cluster } from '../../cluster/cluster.ts';
import { LOOKAHEAD, SECOND, type Micros } from '../../sim/env.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import { cutBefore, modelBefore } from './model-before.ts';
import { createModel, foldEvent, type Model } from './trace-store.ts';

const events: TraceEvent[] = [];
const times = { command: 0, fault: 0, heal: 0 };

beforeAll(async () => {
  const onTrace = (more: readonly TraceEvent[]): void => more.forEach((event) => events.push(event));
  const cluster = new Cluster({ topology: { controlPlanes: 1, workers: 1 }, onTrace });
  await cluster.runFor(15 * SECOND);
  times.command = cluster.now;
  await cluster.type('kubectl create deployment web --image=nginx');
  await cluster.type('visit http://10.0.0.21:30080/ every 100ms');
  await cluster.runFor(8 * SECOND);
  times.fault = cluster.now;
  cluster.fault('power-off worker-1');
  await cluster.runFor(60 * SECOND);
  times.heal = cluster.now;
  cluster.fault('heal all');
  await cluster.runFor(10 * SECOND);
  cluster.fault('latency 1ms deploy/web');
  await cluster.runFor(SECOND);
}, 120_000);

function fold(from: Micros, until: Micros, model: Model = createModel()): Model {
  for (const event of events) if (event.at >= from && event.at < until) foldEvent(model, event);
  return model;
}

/** Packets and joins are left out: the first can be dropped after the cut, and the second have no time. */
function factsOf({ world, history, story, phases, series }: Model): unknown {
  const { messages: _messages, joins: _joins, writes: _writes, chains, outputs, trips, ...rest } = history;
  const commands = chains.list.map(({ id, causes, writes, ended }) => [id, [...causes.keys()], writes.length, ended]);
  const { now: _now, touched: _touched, ...state } = world;
  const { until: _until, ...told } = story.story();
  return {
    state,
    rest,
    trips: trips.items.toSorted((a, b) => a.at - b.at),
    commands,
    told,
    // The times of the API's requests in the second of the cut are not kept.
    tracks: [...(series?.tracks ?? [])].filter(([subject]) => subject !== 'control-plane'),
    rates: series?.rates,
    samples: phases.samples,
    outputs: [...outputs].filter(([, { items }]) => items.length > 0),
  };
}

test.for(['command', 'fault', 'heal'] as const)('a model that is cut near the %s goes on like a whole one', (name) => {
  const parent = fold(0, Infinity);
  const cut = cutBefore(parent, times[name] + (name === 'command' ? 60_000 : 0));
  const { model, catchUp } = modelBefore(parent, cut);
  expect([...catchUp]).not.toEqual([]);
  expect(cut).toBeGreaterThan(times[name] - 100_000);
  expect(factsOf(model)).toEqual(factsOf(fold(0, cut)));

  // The branch writes to nothing that its parent has.
  fold(cut, Infinity, model);
  const whole = factsOf(fold(0, Infinity));
  expect(factsOf(model)).toEqual(whole);
  expect(factsOf(parent)).toEqual(whole);
  expect(model.history.notices.items.map(({ kind }) => kind)).toContain('node-ready');
});

test('no record of the journal lies just behind a cut, and a journal that is too short gives none', () => {
  const parent = fold(0, Infinity);
  const all = parent.journal.segments.flatMap((segment) => segment.events.map(({ at }) => at));
  for (const at of all.slice(-300)) {
    const cut = cutBefore(parent, at + 2 * LOOKAHEAD);
    expect(all.filter((one) => one >= cut && one <= cut + LOOKAHEAD)).toEqual([]);
  }
  parent.journal.segments.shift();
  expect(cutBefore(parent, SECOND / 10)).toBe(0);
});
