import { createHash } from 'node:crypto';
import { expect, it } from 'vitest';
import { Cluster } from '../../cluster/cluster.ts';
import { MINUTE, SECOND } from '../../sim/env.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import { createModel, foldEvent, NO_STATUS } from '../stores/trace-store.ts';
import { createThinning } from './thinning.ts';

it("leaves out most of a long replay's packets, and nothing else that the page keeps", async () => {
  const batches = new Map<number, TraceEvent[]>();
  const onTrace = (events: readonly TraceEvent[]): void => {
    for (const event of events) {
      const end = Math.floor(event.at / SECOND + 1) * SECOND;
      batches.set(end, batches.get(end) ?? []);
      batches.get(end)?.push(event);
    }
  };
  const cluster = new Cluster({ topology: { controlPlanes: 3, workers: 1 }, onTrace });
  await cluster.boot();
  await cluster.type('kubectl create deployment web --image=nginx; sleep 15');
  cluster.fault('power-off cp-1');
  await cluster.runFor(15 * SECOND);
  const sent = (until: number, speed = Infinity): TraceEvent[] => {
    const all: (readonly TraceEvent[])[] = [];
    const send = createThinning(
      () => until,
      (batch) => all.push(batch),
    );
    for (const [now, batch] of batches) send(batch, { ...NO_STATUS, now, running: true, speed });
    send([], { ...NO_STATUS, now: cluster.now });
    return all.flat();
  };
  const [whole, thinned] = [[...batches.values()].flat(), sent(60 * MINUTE)];
  expect(thinned.length).toBeLessThan(0.9 * whole.length);
  expect(keptOf(thinned)).toEqual(keptOf(whole));
  expect(sent(cluster.now), 'near the end').toHaveLength(whole.length);
  expect(sent(60 * MINUTE, 10), 'while the user watches').toHaveLength(whole.length);
});

const withMaps = (_: string, value: unknown): unknown => (value instanceof Map ? [...value] : value);

/** A digest of each part of the page's model, except the recent messages. */
function keptOf(trace: readonly TraceEvent[]): Record<string, string> {
  const model = createModel();
  for (const event of trace) foldEvent(model, event);
  const { messages: _, ...history } = model.history;
  expect(history.elections.items).toHaveLength(2);
  const { series, checks, story, world } = model;
  const journal = model.journal.segments.flatMap(({ events }) => events);
  const parts = {
    ...history,
    journal,
    series: series.tracks,
    broken: checks.broken,
    story: story.story(),
    traffic: world.traffic,
  };
  const digest = (part: unknown): string => createHash('sha1').update(JSON.stringify(part, withMaps)).digest('hex');
  return Object.fromEntries(Object.entries(parts).map(([name, part]) => [name, digest(part)]));
}
