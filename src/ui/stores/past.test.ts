import { describe, expect, it } from 'vitest';
import type { TraceEvent } from '../../sim/trace.ts';
import { foldPicture, neighbour, pictureAt, recordsBetween, withRecordOf } from './past.ts';
import { createModel, foldEvent, type Model } from './trace-store.ts';

let seq = 0;

function fold(events: readonly TraceEvent[]): Model {
  const model = createModel();
  for (const one of events) foldEvent(model, one);
  return model;
}

const heads = (at: number, source: string) => ({ at, source, seq: seq++ });
const power = (at: number, host: string, state: 'on' | 'off'): TraceEvent => ({
  ...heads(at, host),
  kind: 'host',
  host,
  state,
});
const fault = (at: number, state: 'injected' | 'healed'): TraceEvent => ({
  ...heads(at, 'kernel'),
  kind: 'fault',
  id: '1',
  command: 'power-off worker-1',
  state,
  text: 'worker-1 is powered off',
  targets: ['worker-1'],
  lasts: true,
});
const packet = (at: number, number: number): TraceEvent => ({
  ...heads(at, 'cp-1/etcd'),
  kind: 'packet',
  connection: 'c',
  packet: number,
  from: 'cp-1/etcd',
  to: 'cp-2/etcd',
  path: ['cp-1', 'cp-2'],
  protocol: 'raft',
  bytes: 10,
  arrives: at + 500,
});

describe('the past', () => {
  const live = fold([
    power(1_000, 'worker-1', 'on'),
    packet(2_000, 1),
    fault(3_000, 'injected'),
    power(3_000, 'worker-1', 'off'),
    packet(4_000, 2),
    fault(9_000, 'healed'),
    power(9_000, 'worker-1', 'on'),
    packet(9_500, 3),
  ]);

  it('shows nothing that came later: neither in the world nor in its history', () => {
    const { world, history, flights } = pictureAt(live, 4_000, 1);
    expect(world.machines.get('worker-1')?.state).toBe('off');
    expect([...world.faults.keys()]).toEqual(['1']);
    expect(history.faults.items).toMatchObject([{ at: 3_000 }]);
    expect(history.faults.items[0]).not.toHaveProperty('until');
    expect(history.messages.items.map((message) => message.packet)).toEqual([1, 2]);
    // Two milliseconds on its way; the second packet is too close behind it to be drawn.
    expect(flights.live).toMatchObject([{ path: ['cp-1', 'cp-2'], start: -2 }]);
    expect(live.history.faults.items).toMatchObject([{ until: 9_000 }]);
  });

  it('knows no election timers at moments whose packets are no longer stored', () => {
    const note = { type: 'raft.timer', member: 'cp-1', electionTimeout: 1_000_000 } as const;
    const model = fold([{ ...heads(1_000, 'cp-1/etcd'), kind: 'note', note }, packet(2_000, 1)]);
    const timeoutAt = (at: number) => pictureAt(model, at, 1).world.members.get('cp-1')?.electionTimeout;
    expect(timeoutAt(2_000)).toBe(1_000_000);
    expect(timeoutAt(1_500)).toBe(0);
  });

  it('goes from event to event, packets included, in both directions', () => {
    const forward = [0];
    for (let at = neighbour(live, 0, 1); at !== undefined; at = neighbour(live, at, 1)) forward.push(at);
    expect(forward).toEqual([0, 1_000, 2_000, 3_000, 4_000, 9_000, 9_500]);
    const back = [9_500];
    for (let at = neighbour(live, 9_500, -1); at !== undefined; at = neighbour(live, at, -1)) back.push(at);
    expect(back).toEqual([9_500, 9_000, 4_000, 3_000, 2_000, 1_000]);
  });

  it('folds on from one moment to another, and comes to the same picture', () => {
    const picture = pictureAt(live, 2_000, 1);
    for (const event of recordsBetween(live, 2_000, 9_000)) foldPicture(picture, event);
    const there = pictureAt(live, 9_000, 1);
    expect(picture.world.machines).toEqual(there.world.machines);
    expect(picture.world.faults.size).toBe(0);
    expect(withRecordOf(picture, live, 9_000).history.faults).toEqual(there.history.faults);
  });
});
