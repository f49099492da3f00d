import { describe, expect, it } from 'vitest';
import type { TraceEvent, TraceNote } from '../../sim/trace.ts';
import { chainOf } from '../../observe/model/history.ts';
import { worldAt } from './journal.ts';
import { leaseHolder } from '../../observe/model/leaders.ts';
import { podsInApi, podsOf } from '../../observe/model/pods.ts';
import { createModel, foldEvent, type Model } from './trace-store.ts';
import { writesOf } from '../../observe/model/writes.ts';

let seq = 0;
type Body<E> = E extends unknown ? Omit<E, 'at' | 'source' | 'seq'> : never;

function event(at: number, source: string, body: Body<TraceEvent>): TraceEvent {
  return { at, source, seq: seq++, ...body };
}

function note(at: number, source: string, body: TraceNote): TraceEvent {
  return event(at, source, { kind: 'note', note: body });
}

function put(at: number, revision: number, key: string, value: object | undefined, version = 1): TraceEvent[] {
  const change = {
    key,
    createRevision: revision,
    version,
    ...(value === undefined ? {} : { value: JSON.stringify(value) }),
  };
  return ['cp-1', 'cp-2'].map((member) =>
    note(at, `${member}/etcd`, { type: 'etcd.apply', member, index: revision, revision, changes: [change] }),
  );
}

function fold(events: readonly TraceEvent[]): Model {
  const model = createModel();
  for (const one of events) foldEvent(model, one);
  return model;
}

const POD = '/registry/pods/default/web-0';
const pod = (more: { node?: string; phase?: string; deleted?: string } = {}): object => ({
  kind: 'Pod',
  metadata: {
    name: 'web-0',
    namespace: 'default',
    uid: 'u1',
    ...(more.deleted === undefined ? {} : { deletionTimestamp: more.deleted }),
  },
  spec: { nodeName: more.node, containers: [{ name: 'c' }] },
  status: { phase: more.phase ?? 'Pending' },
});
const running: TraceNote = {
  type: 'container',
  pod: 'default/web-0',
  uid: 'u1',
  container: 'c',
  id: 'x',
  node: 'worker-1',
  state: 'running',
};

describe('the world of objects', () => {
  it('counts each write once, however many members apply it', () => {
    const model = fold([...put(1, 2, POD, pod()), ...put(2, 3, POD, pod({ node: 'worker-1' }), 2)]);
    expect(model.world.revision).toBe(3);
    expect(model.history.byKey.get(POD)?.map((revision) => revision.revision)).toEqual([2, 3]);
    expect(model.history.byKey.get(POD)?.[1]?.before).toBe(JSON.stringify(pod()));
    expect(model.world.objects.get(POD)?.createdAt).toBe(1);
  });

  it('removes deleted objects and keeps their history', () => {
    const model = fold([...put(1, 2, POD, pod()), ...put(2, 3, POD, undefined, 0)]);
    expect(model.world.objects.has(POD)).toBe(false);
    expect(model.history.byKey.get(POD)?.at(-1)?.value).toBeUndefined();
  });

  it("names a lease's holder by its host", () => {
    const model = fold(
      put(1, 2, '/registry/leases/kube-system/kube-scheduler', { spec: { holderIdentity: 'cp-2_8d1f' } }),
    );
    expect(leaseHolder(model.world, 'kube-scheduler')).toBe('cp-2');
  });
});

describe('pods', () => {
  const node = (ready: string): object => ({ status: { conditions: [{ type: 'Ready', status: ready }] } });
  const bound = put(1, 2, POD, pod({ node: 'worker-1', phase: 'Running' }));
  const sandbox = (at: number, state: 'ready' | 'gone'): TraceEvent =>
    note(at, 'worker-1/containerd', { type: 'pod.sandbox', pod: 'default/web-0', uid: 'u1', node: 'worker-1', state });
  const container = (at: number, state: 'created' | 'running' | 'stopping' | 'exited', code?: number): TraceEvent =>
    note(at, 'worker-1/containerd', { ...running, state, ...(code === undefined ? {} : { code }) });
  const up = [...bound, sandbox(2, 'ready'), container(2, 'created'), container(3, 'running')];
  const power = (at: number, state: 'on' | 'off'): TraceEvent =>
    event(at, 'worker-1', { kind: 'host', host: 'worker-1', state });

  const reported = (container: object, status: object, report: object): TraceEvent[] =>
    put(
      4,
      3,
      POD,
      {
        ...pod(),
        spec: { nodeName: 'worker-1', containers: [{ name: 'c', ...container }] },
        status: { ...status, containerStatuses: [{ name: 'c', ...report }] },
      },
      2,
    );
  const probed = { readinessProbe: {} };
  const notReady = { phase: 'Running', conditions: [{ type: 'Ready', status: 'False' }] };
  const waits = (reason: string): TraceEvent[] => [
    ...bound,
    sandbox(2, 'ready'),
    ...reported({}, { phase: 'Pending' }, { state: { waiting: { reason } } }),
  ];

  it('are stand-ins from the note that says so until the container is replaced', () => {
    const standIn = note(4, 'worker-1/containerd', { ...running, simulated: 'stand-in', standInPorts: [80] });
    const seen = (events: readonly TraceEvent[]): boolean[] => {
      const { world } = fold(events);
      return [...podsOf(world), ...podsInApi(world)].map((view) => view.standIn);
    };
    expect(seen(up)).toEqual([false, false]);
    expect(seen([...up, standIn, container(5, 'stopping')])).toEqual([true, true]);
    expect(seen([...up, standIn, note(5, 'worker-1/containerd', { ...running, id: 'y' })])).toEqual([false, false]);
  });

  it.each<[string, readonly TraceEvent[], real: string, api: string]>([
    ['without a machine', put(1, 2, POD, pod()), 'pending', 'pending'],
    ['bound to a machine that does nothing about it', bound, 'pending', 'running'],
    ['whose container is created', up.slice(0, -1), 'pending', 'running'],
    ['that runs', up, 'running', 'running'],
    ['whose probe fails', [...up, ...reported(probed, notReady, { ready: false })], 'unready', 'unready'],
    [
      'that only the API calls not Ready',
      [...up, ...reported(probed, notReady, { ready: true })],
      'running',
      'unready',
    ],
    ['that its kubelet has refused', [...bound, ...reported({}, { phase: 'Failed' }, {})], 'unknown', 'crash'],
    ['whose image is on its way', waits('ContainerCreating'), 'pending', 'pending'],
    ['whose image cannot be pulled', waits('ImagePullBackOff'), 'pull', 'pull'],
    ['whose image has a bad name', waits('InvalidImageName'), 'pull', 'pull'],
    [
      'that runs under a silent kubelet',
      [...up, ...put(4, 3, '/registry/minions/worker-1', node('Unknown'))],
      'running',
      'unknown',
    ],
    [
      'that is marked for deletion and runs on',
      [...up, ...put(4, 3, POD, pod({ node: 'worker-1', deleted: 'now' }), 2)],
      'running',
      'terminating',
    ],
    ['that its runtime stops', [...up, container(4, 'stopping')], 'terminating', 'running'],
    [
      'that its runtime has stopped',
      [...up, container(4, 'stopping'), container(5, 'exited', 143), sandbox(6, 'gone')],
      'unknown',
      'running',
    ],
    ['whose container failed', [...up, container(4, 'exited', 1)], 'crash', 'running'],
    ['whose container ended', [...up, container(4, 'exited', 0)], 'done', 'running'],
    ['whose machine lost power', [...up, power(4, 'off')], 'unknown', 'running'],
    ['whose machine is back', [...up, power(4, 'off'), power(5, 'on'), sandbox(6, 'ready')], 'pending', 'running'],
    [
      'whose process ended while the runtime was down',
      [
        ...up,
        event(4, 'worker-1', {
          kind: 'process',
          process: 'worker-1/x',
          state: 'exited',
          program: 'nginx',
          pid: 9,
          code: 137,
        }),
      ],
      'crash',
      'running',
    ],
  ])('%s: what runs, and what the API says', (_, events, real, api) => {
    const { world } = fold(events);
    expect(podsOf(world).map(({ shape }) => shape)).toEqual([real]);
    expect(podsInApi(world).map(({ shape }) => shape)).toEqual([api]);
  });

  it('keep their place while they run, even if the API has no object for them', () => {
    const other = '/registry/pods/default/web-1';
    const { world } = fold([
      ...up,
      ...put(4, 3, other, { ...pod(), metadata: { name: 'web-1', uid: 'u2' } }),
      ...put(5, 4, POD, undefined, 0),
    ]);
    expect(podsOf(world).map(({ name, shape }) => `${name} ${shape}`)).toEqual(['web-0 running', 'web-1 pending']);
    expect(podsInApi(world).map(({ name }) => name)).toEqual(['web-1']);
  });
});

describe('Raft', () => {
  const append = (host: string, ...entries: readonly (readonly [number, number])[]): TraceEvent =>
    note(1, `${host}/etcd`, {
      type: 'raft.append',
      member: host,
      entries: entries.map(([index, term]) => ({ index, term })),
    });

  it('a conflicting entry replaces the rest of the log', () => {
    const model = fold([append('cp-1', [1, 1], [2, 1], [3, 1]), append('cp-1', [2, 2])]);
    expect(model.world.members.get('cp-1')?.terms).toEqual([1, 2]);
  });

  it('a repeated entry does not change later ones', () => {
    const model = fold([append('cp-1', [1, 1], [2, 1], [3, 1]), append('cp-1', [2, 1])]);
    expect(model.world.members.get('cp-1')?.terms).toEqual([1, 1, 1]);
  });
});

describe('faults', () => {
  const fault = (at: number, command: string, state: 'injected' | 'healed'): TraceEvent =>
    event(at, 'kernel', {
      kind: 'fault',
      id: '1',
      command,
      state,
      text: command,
      targets: ['worker-1'],
      ...(command.startsWith('kill') ? {} : { lasts: true }),
    });

  it('last until they are healed', () => {
    const model = fold([fault(1, 'power-off worker-1', 'injected'), fault(9, 'power-off worker-1', 'healed')]);
    expect(model.world.faults.size).toBe(0);
    expect(model.history.faults.items).toMatchObject([{ at: 1, until: 9 }]);
  });

  it('a kill ends at once', () => {
    expect(fold([fault(1, 'kill worker-1/kubelet', 'injected')]).world.faults.size).toBe(0);
  });
});

describe('looking back', () => {
  it('shows the world at each instant, across checkpoints', () => {
    const events: TraceEvent[] = [];
    for (let i = 1; i <= 5_000; i++) events.push(...put(i * 10, i, POD, pod({ node: `worker-${i}` }), i));
    const model = fold(events);
    for (const i of [1, 777, 1_500, 1_501, 3_000, 5_000]) {
      const past = worldAt(model.journal, i * 10);
      expect(past.revision).toBe(i);
      expect(podsOf(past)[0]?.node).toBe(`worker-${i}`);
    }
    expect(model.world.revision).toBe(5_000);
  });
});

describe('causes', () => {
  it('lead from the nearest to the first and stop at a cycle', () => {
    const typed = { by: 'terminal', line: 'kubectl get pods' } as const;
    const model = fold([
      event(1, 'laptop/terminal', { kind: 'cause', id: 'a', action: typed }),
      event(2, 'cp-1/x', { kind: 'cause', id: 'b', parent: 'a', action: typed }),
      event(3, 'cp-1/x', { kind: 'cause', id: 'c', parent: 'd', action: typed }),
      event(3, 'cp-1/x', { kind: 'cause', id: 'd', parent: 'c', action: typed }),
    ]);
    expect(chainOf(model.history, 'b').map((cause) => cause.id)).toEqual(['b', 'a']);
    expect(chainOf(model.history, 'c').map((cause) => cause.id)).toEqual(['c', 'd']);
  });
});

it('shows the objects of a restored backup, and the writes after it', () => {
  const keys = [
    {
      key: '/registry/pods/default/old',
      value: '{"metadata":{},"spec":{"containers":[]}}',
      createRevision: 3,
      version: 1,
    },
  ];
  const restored = (at: number, member: string): TraceEvent =>
    note(at, `${member}/etcd`, { type: 'etcd.restored', member, cluster: 'c', revision: 5, keys });
  const model = createModel();
  const events = [
    ...put(10, 9, '/registry/pods/default/lost', { metadata: {}, spec: { containers: [] } }),
    restored(20, 'cp-1'),
    ...put(30, 6, '/registry/pods/default/new', { metadata: {}, spec: { containers: [] } }),
    restored(40, 'cp-2'),
  ];
  for (const one of events) foldEvent(model, one);
  const names = (pods: ReadonlyMap<string, unknown>): string[] =>
    [...pods.keys()].map((key) => key.split('/')[4] ?? '');
  expect(names(model.world.pods)).toEqual(['old', 'new']);
  expect([15, 25].map((at) => names(worldAt(model.journal, at).pods))).toEqual([['lost'], ['old']]);
  const lost = writesOf(model.history, '/registry/pods/default/lost', undefined);
  expect(lost.map(({ at, value }) => [at, value === undefined])).toEqual([
    [10, false],
    [20, true],
  ]);
});
