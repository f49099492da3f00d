import { expect, test } from 'vitest';
import { Cluster } from '../../cluster/cluster.ts';
import { SECOND } from '../../sim/env.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import { createModel, foldEvent } from './trace-store.ts';
import { createFlights, passTime, settle, type Flight } from './flights.ts';

test('flights move by the wall clock, but not during a pause', () => {
  const { flights } = createModel();
  passTime(flights, 1_000, true);
  expect(passTime(flights, 1_050, false)).toBe(50);
  expect(passTime(flights, 9_000, true)).toBe(50);
  expect(passTime(flights, 9_010, true)).toBe(60);
});

test.each([
  [100, 1, []],
  [100, 0.1, ['pod']],
  [25, 0.1, []],
])('visits every %i ms at %d× have the dots %j', (every, speed, hues) => {
  const model = createModel();
  model.flights.clock.speed = speed;
  const [from, url] = ['internet/internet', 'http://shop/'];
  const head = { at: 0, source: from, seq: 0 };
  const way = { connection: 'c', from, to: 'worker-1/shop', path: ['internet', 'worker-1'], arrives: 500 };
  foldEvent(model, { ...head, kind: 'note', note: { type: 'visitors', visitors: [{ url, every }] } });
  foldEvent(model, { ...head, kind: 'cause', id: 'visit', action: { by: 'visitor', url } });
  foldEvent(model, { ...head, ...way, kind: 'packet', packet: 1, protocol: 'pod', bytes: 1, cause: 'visit' });
  expect(model.flights.live.flatMap(({ routine, hue }) => (routine ? [] : hue))).toEqual(hues);
});

test('only a person’s own requests are vivid, and not the control plane’s reaction', () => {
  const model = createModel();
  const head = { at: 0, source: 'laptop', seq: 0 };
  const packet = (number: number, cause: string): TraceEvent => ({
    ...head,
    kind: 'packet',
    connection: 'c',
    packet: number,
    from: 'laptop/terminal',
    to: 'balancer',
    path: ['laptop', 'balancer'],
    protocol: 'api',
    bytes: 1,
    arrives: 500,
    cause,
  });
  const renews = { by: 'component', component: 'kubelet', host: 'cp-1', verb: 'update', kind: 'Lease' } as const;
  foldEvent(model, { ...head, kind: 'cause', id: 'renewal', action: renews });
  foldEvent(model, packet(1, 'renewal'));
  expect(model.flights).toMatchObject({ live: { length: 1 }, vivid: 0 });
  foldEvent(model, { ...head, kind: 'cause', id: 'typed', action: { by: 'terminal', line: 'kubectl get pods' } });
  foldEvent(model, { ...head, kind: 'cause', id: 'answer', parent: 'typed', action: { ...renews, kind: 'Pod' } });
  model.flights.clock = { ...model.flights.clock, shown: 100 };
  foldEvent(model, packet(2, 'answer'));
  expect(model.flights.vivid).toBe(0);
  foldEvent(model, packet(3, 'typed'));
  expect(model.flights.vivid).toBeGreaterThan(100);
});

test('an idle cluster shows no packets; commands, visitors and elections do', async () => {
  const model = createModel();
  const { flights, world } = model;
  const cluster = new Cluster({
    topology: { controlPlanes: 3, workers: 1, cloud: true },
    onTrace(events) {
      for (const event of events) {
        flights.clock = { shown: event.at / 1_000, virtual: event.at, speed: 1 };
        foldEvent(model, event);
        if (flights.live.length > 100) flown.push(...flights.live.splice(0));
      }
    },
  });
  const flown: Flight[] = [];
  /** The colours of the packets that the map draws by default. */
  const shownDuring = async (act: () => Promise<unknown>): Promise<string[]> => {
    Object.assign(flights, createFlights());
    flown.length = 0;
    await act();
    const all = [...flown, ...flights.live];
    expect(all.length).toBeGreaterThan(0);
    return [...new Set(all.filter(({ routine }) => !routine).map(({ hue }) => hue))].sort();
  };
  await cluster.boot();
  const started = await shownDuring(async () => {
    await cluster.type('kubectl create deployment web --image=nginx --port=80');
    await cluster.type('kubectl expose deployment web --type=LoadBalancer');
    await cluster.runFor(35 * SECOND);
  });
  expect(started).toEqual(expect.arrayContaining(['api', 'cloud', 'image', 'raft']));

  expect(await shownDuring(() => cluster.runFor(12 * SECOND))).toEqual([]);
  flights.live.push(...flown);
  flights.shown = Infinity;
  settle(flights);
  expect(flights.live).toEqual([]);

  const address = /203\.\S+/.exec(await cluster.type('kubectl get service web'))?.[0] ?? '';
  expect(await shownDuring(() => cluster.visit(`http://${address}/`))).toContain('pod');
  const leader = [...world.members.values()].find(({ role }) => role === 'leader')?.host ?? '';
  cluster.fault(`pause ${leader}/etcd`);
  expect(await shownDuring(() => cluster.runFor(3 * SECOND))).toContain('raft');
});
