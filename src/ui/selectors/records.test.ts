import { describe, expect, it } from 'vitest';
import type { TraceEvent, TraceNote } from '../../sim/trace.ts';
import { createModel, foldEvent, type Model } from '../stores/trace-store.ts';
import { beliefRows, watchersOf } from '../../observe/selectors/beliefs.ts';
import { lastWriteOf, logRows, ownLastWrite } from '../../observe/selectors/log-rows.ts';
import { ownRows } from '../../observe/selectors/own-rows.ts';
import { flagsOf, placeFlags, type Flag } from '../timeline/timeline-flags.ts';
import { writeText } from '../../observe/selectors/write-text.ts';

interface Write {
  readonly key: string;
  readonly value?: object;
  readonly version?: number;
  /** The command that led to it. */
  readonly line?: string;
}

/** A member's log with one write per index, and what components have seen of it. */
function recorded(writes: readonly Write[], beliefs: readonly (readonly [string, string, number])[] = []): Model {
  const model = createModel();
  let seq = 0;
  const fold = (source: string, body: object): void =>
    void foldEvent(model, { at: seq, source, seq: seq++, ...body } as TraceEvent);
  const note = (source: string, body: TraceNote, cause?: string): void =>
    fold(source, { kind: 'note', note: body, ...(cause === undefined ? {} : { cause }) });
  writes.forEach(({ key, value, version = 1, line }, i) => {
    const index = i + 1;
    const member = 'cp-1';
    const change = { key, createRevision: index, version, ...(value ? { value: JSON.stringify(value) } : {}) };
    if (line !== undefined)
      fold('laptop/terminal', { kind: 'cause', id: `c${index}`, action: { by: 'terminal', line } });
    const cause = line === undefined ? undefined : `c${index}`;
    note('cp-1/etcd', { type: 'raft.append', member, entries: [{ index, term: 1, text: `put ${key}` }] });
    note('cp-1/etcd', { type: 'raft.commit', member, index });
    note('cp-1/etcd', { type: 'etcd.apply', member, index, revision: index, changes: [change] }, cause);
  });
  for (const [component, resource, seen] of beliefs)
    note(component, { type: 'belief', component, resource, resourceVersion: String(seen), by: 'event' });
  return model;
}

const renewals = (count: number): Write[] =>
  Array.from({ length: count }, (_, i) => ({ key: '/registry/leases/a/b', value: {}, version: i + 2 }));

describe('the rows of the etcd log', () => {
  const own = { key: '/registry/configmaps/default/mine', value: {}, line: 'kubectl create' };
  const event = { key: '/registry/events/default/mine.1', value: {}, line: 'kubectl create' };
  const { world, history } = recorded([{ key: '/registry/leases/a/b', value: {} }, own, event, ...renewals(200)]);
  const rows = (more: object) => logRows(world, history, ['cp-1'], { count: 20, renewals: false, ...more });

  it('leave out renewals of leases, but not their creation', () => {
    expect(rows({}).rows.map((row) => row.index)).toEqual([1, 2, 3]);
    expect(rows({}).commit).toBe(3);
    expect(rows({ renewals: true }).rows.map((row) => row.index)).toEqual(
      Array.from({ length: 20 }, (_, i) => 184 + i),
    );
  });

  it('contain the last write of a person wherever it is', () => {
    const index = ownLastWrite(history);
    expect(index).toBe(2);
    const found = rows({ renewals: true, around: index }).rows.find((row) => row.index === index);
    expect(found).toMatchObject({ own: true, text: 'configmaps/default/mine' });
  });

  it('lead to a newer write of a person as soon as there is one', () => {
    expect(ownLastWrite(recorded([own, ...renewals(3)]).history)).toBe(1);
    expect(ownLastWrite(recorded([own, ...renewals(3), own]).history)).toBe(5);
  });

  it.each([2_000, 16_000])('show that the members have the last write of a person, %i entries later', (count) => {
    const old = recorded([own, ...renewals(count)]);
    const { rows } = logRows(old.world, old.history, ['cp-1', 'cp-9'], { count: 20, renewals: false, around: 1 });
    expect(rows).toMatchObject([{ index: 1, own: true, text: 'configmaps/default/mine' }]);
    expect(rows[0]?.cells.map((cell) => cell.old)).toEqual([true, undefined]);
  });

  it('name a later command that wrote nothing', () => {
    const model = recorded([own]);
    expect(lastWriteOf(model.history)?.later).toBeUndefined();
    const action = { by: 'terminal', line: 'kubectl create nonsense' } as const;
    foldEvent(model, { at: 99, source: 'laptop/terminal', seq: 99, kind: 'cause', id: 'failed', action });
    expect(lastWriteOf(model.history)).toMatchObject({ write: { index: 1 }, later: { action } });
  });

  it('can keep to the notable changes of the user’s objects', () => {
    const deployment = (status: object, line?: string): Write => ({
      key: '/registry/deployments/default/shop',
      value: { kind: 'Deployment', metadata: { name: 'shop' }, spec: { replicas: 6 }, status },
      ...(line === undefined ? {} : { line }),
    });
    const model = recorded([
      { key: '/registry/services/specs/default/kubernetes', value: {} },
      { key: '/registry/pods/kube-system/coredns', value: {} },
      deployment({}, 'kubectl apply'),
      { key: '/registry/ipaddresses/10.96.0.7', value: {}, line: 'kubectl apply' },
      event,
      deployment({ observedGeneration: 1 }),
      deployment({ observedGeneration: 1, availableReplicas: 6 }),
      { key: '/registry/namespaces/team', value: { kind: 'Namespace' }, line: 'kubectl create' },
      ...renewals(3_000),
    ]);
    const texts = ownRows(model.world, model.history, 20).map(
      ({ index, written }) => written && `${index} ${Object.values(writeText(model.history, written)).join(' ')}`,
    );
    expect(texts).toEqual([
      '3 Deployment shop created by you, 6 replicas',
      '7 Deployment shop 6 available',
      '8 Namespace team created by you',
    ]);
    expect(ownRows({ ...model.world, now: model.history.revisions.items[5]?.at ?? 0 }, model.history, 20)).toHaveLength(
      1,
    );
  });

  it('say what each write changed', () => {
    const key = '/registry/pods/default/web-7957885594-m4tzq';
    const pod = (more: object) => ({
      kind: 'Pod',
      metadata: { name: 'web-7957885594-m4tzq' },
      status: { phase: 'Pending' },
      ...more,
    });
    const spec = { nodeName: 'worker-3', containers: [] };
    const map = (colour: string): Write => ({
      key: own.key,
      value: { kind: 'ConfigMap', data: { colour, size: '1' } },
    });
    const { history } = recorded([
      { key, value: pod({ spec: { containers: [] } }), line: 'kubectl run' },
      { key, value: pod({ spec }) },
      { key, value: pod({ spec, status: { phase: 'Running' } }) },
      { key },
      map('red'),
      map('blue'),
    ]);
    expect(history.revisions.items.map((write) => Object.values(writeText(history, write)).join(': '))).toEqual([
      'Pod web-…m4tzq: created by you',
      'Pod web-…m4tzq: bound to worker-3',
      'Pod web-…m4tzq: Running',
      'Pod web-…m4tzq: deleted',
      'ConfigMap mine: created',
      'ConfigMap mine: data.colour changed',
    ]);
  });
});

describe('the flags of the timeline', () => {
  it.each([
    'kubectl --namespace=a create configmap mine --from-literal=a=b',
    'k -n a create configmap mine',
    'kubectl --context b create -na configmap mine',
    'command kubectl create configmap mine -n a',
  ])('mark commands that wrote, with their first words: %s', (line) => {
    const model = recorded([{ key: '/registry/configmaps/a/mine', value: {}, line }]);
    const action = { by: 'terminal', line: 'kubectl get pods' } as const;
    foldEvent(model, { at: 99, source: 'laptop/terminal', seq: 99, kind: 'cause', id: 'reads', action });
    expect(flagsOf(model.history)).toEqual([
      { at: 0, kind: 'command', text: 'create configmap mine', brief: 'create' },
    ]);
  });

  it('never cover each other, and faults keep their words', () => {
    const flag = (at: number, kind: Flag['kind']): Flag => ({ at, kind, text: kind });
    const flags = [
      flag(0, 'notice'),
      flag(20, 'command'),
      flag(500, 'fault'),
      flag(530, 'notice'),
      flag(700, 'notice'),
    ];
    expect(placeFlags(flags, 1_000).map(({ at, room }) => [at, room])).toEqual([
      [0, 0],
      [20, 480],
      [500, 200],
      [700, 300],
    ]);
  });
});

describe('what components have seen', () => {
  const pod = (name: string, nodeName: string): Write => ({
    key: `/registry/pods/default/${name}`,
    value: { metadata: { name }, spec: { nodeName, containers: [] } },
  });
  const { world } = recorded(
    [pod('a', 'worker-1'), pod('b', 'worker-2'), { key: '/registry/pods/default/c' }],
    [
      ['cp-1/scheduler', 'pods', 5],
      ['cp-2/scheduler', 'pods', 2],
      ['worker-1/kubelet', 'pods', 1],
    ],
  );
  const behind = (host: string, program: string) =>
    beliefRows(world, host, program).map((row) => [row.now, row.behind]);

  it('is never ahead of "now", and a deletion counts as news', () => {
    expect(behind('cp-1', 'scheduler')).toEqual([[5, 0]]);
    expect(behind('cp-2', 'scheduler')).toEqual([[3, 1]]);
  });

  it('lists the stale kinds first, and the well-known ones before the rest', () => {
    const seen = ['csidrivers.storage.k8s.io', 'nodes', 'pods'].map((kind) => ['cp-1/scheduler', kind, 0] as const);
    const rows = beliefRows(recorded([pod('a', 'worker-1')], seen).world, 'cp-1', 'scheduler');
    expect(rows.map(({ resource }) => resource)).toEqual(['pods', 'nodes', 'csidrivers.storage.k8s.io']);
  });

  it('a kubelet hears only of its own pods', () => {
    expect(behind('worker-1', 'kubelet')).toEqual([[1, 0]]);
    const other = world.objects.get('/registry/pods/default/b');
    if (other === undefined) throw new Error('no pod');
    expect(watchersOf(world, other).map(({ component }) => component)).toEqual(['cp-1/scheduler', 'cp-2/scheduler']);
  });
});
