import { describe, expect, test } from 'vitest';
import { controllerReference } from '../../../api/owner-references.ts';
import type {
  ControllerRevision,
  DaemonSet,
  KubeObject,
  Node,
  PersistentVolumeClaim,
  Pod,
  PodTemplateSpec,
  ReplicationController,
  StatefulSet,
} from '../../../api/types.gen.ts';
import type { Plan, Write } from '../../../client/controller/controller.ts';
import { newRevision, revisionHash } from '../../../client/controller/revisions.ts';
import { formatTime } from '../../../lib/time.ts';
import { SECOND } from '../../../sim/env.ts';
import { affectedByRevision, reconcileDaemonSet } from './daemonset-controller.ts';
import { NOW, request, told } from './reconcile.testing.ts';
import { reconcileReplicationController } from './replicationcontroller-controller.ts';
import { reconcileStatefulSet } from './statefulset-controller.ts';

const HASH = 'controller-revision-hash';

function template(image: string): PodTemplateSpec {
  return { metadata: { labels: { app: 'x' } }, spec: { containers: [{ name: 'c', image }] } };
}

/** All writes of a plan, also those that follow successful ones. */
function flat(plan: Plan<unknown>): readonly Write[] {
  const all = (write: Write): readonly Write[] =>
    write.do === 'all' ? write.writes.flatMap(all) : [write, ...(write.do === 'create' ? after(write) : [])];
  const after = (write: Write & { readonly do: 'create' }): readonly Write[] =>
    write.done?.(write.object).flatMap(all) ?? [];
  return plan.writes.flatMap(all);
}

function created(plan: Plan<unknown>): readonly KubeObject[] {
  return flat(plan).flatMap((write) => (write.do === 'create' ? [write.object] : []));
}

function deleted(plan: Plan<unknown>): readonly string[] {
  return flat(plan).flatMap((write) => (write.do === 'delete' ? [write.name] : []));
}

function node(name: string, more: Partial<Node['spec']> = {}): Node {
  return { apiVersion: 'v1', kind: 'Node', metadata: { name }, spec: more };
}

interface PodOptions {
  readonly ready?: boolean;
  readonly phase?: string;
  readonly node?: string;
  readonly deleting?: boolean;
  readonly age?: number;
}

function pod(owner: KubeObject, name: string, hash: string, options: PodOptions = {}): Pod {
  const { ready = true, phase = 'Running', deleting = false, age = 100 } = options;
  const since = formatTime(NOW - age * SECOND);
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name,
      namespace: 'default',
      uid: `uid-${name}`,
      labels: { app: 'x', [HASH]: hash, 'statefulset.kubernetes.io/pod-name': name },
      creationTimestamp: since,
      ownerReferences: [controllerReference(owner)],
      ...(deleting ? { deletionTimestamp: formatTime(NOW) } : {}),
    },
    spec: { containers: [], ...(options.node === undefined ? {} : { nodeName: options.node }) },
    status: { phase, conditions: [{ type: 'Ready', status: ready ? 'True' : 'False', lastTransitionTime: since }] },
  };
}

describe('daemonset-controller', () => {
  const daemonSet = (rollingUpdate: object = { maxUnavailable: 1, maxSurge: 0 }, more: object = {}): DaemonSet => ({
    apiVersion: 'apps/v1',
    kind: 'DaemonSet',
    metadata: { name: 'ds', namespace: 'default', uid: 'uid-ds', generation: 1 },
    spec: {
      selector: { matchLabels: { app: 'x' } },
      template: template('new'),
      revisionHistoryLimit: 1,
      updateStrategy: { type: 'RollingUpdate', rollingUpdate },
      ...more,
    },
  });
  const ds = daemonSet();
  const revision = (hash: string, image: string, number: number): ControllerRevision =>
    newRevision({ ...ds, spec: { template: template(image) } }, hash, HASH, number);
  const history = [revision('old', 'old', 1), revision('new', 'new', 2)];
  const nodes = [node('n1'), node('n2'), node('n3')];

  test('wakes for every change of a revision but a new copy', () => {
    const [first, copy, other] = [revision('a', 'new', 1), revision('b', 'new', 2), revision('c', 'old', 3)];
    const { cache } = request(ds, [first, copy, other]);
    expect(affectedByRevision(copy, undefined, cache)).toEqual([]);
    expect(affectedByRevision(other, undefined, cache)).toEqual(['default/ds']);
    expect(affectedByRevision(copy, copy, cache)).toEqual(['default/ds']);
    expect(affectedByRevision(undefined, copy, cache)).toEqual(['default/ds']);
  });

  test('records its template before it creates pods', () => {
    expect(told(reconcileDaemonSet(request(ds, nodes)))).toEqual([
      expect.stringMatching(/^create ControllerRevision ds-/),
    ]);
  });

  test('creates one pod for each eligible node, which only this node can run', () => {
    const taint = (effect: string) => ({ taints: [{ key: 'k', effect }] });
    const cordoned = node('n2', { taints: [{ key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' }] });
    const plan = reconcileDaemonSet(
      request(ds, [...history, node('n1'), cordoned, node('n3', taint('NoSchedule')), node('n4', taint('NoExecute'))]),
    );
    const pods = created(plan) as readonly Pod[];
    const target = (name: string) => [{ matchFields: [{ key: 'metadata.name', operator: 'In', values: [name] }] }];
    expect(
      pods.map(
        ({ spec }) => spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms,
      ),
    ).toEqual([target('n1'), target('n2')]);
    expect(pods[0]?.metadata.labels).toEqual({ app: 'x', [HASH]: 'new' });
    expect(pods[0]?.spec.tolerations).toHaveLength(6);
  });

  test('removes pods only from nodes with a NoExecute taint', () => {
    const tainted = (name: string, effect: string) => node(name, { taints: [{ key: 'k', effect }] });
    const pods = ['n1', 'n2'].map((name) => pod(ds, `on-${name}`, 'new', { node: name }));
    const plan = reconcileDaemonSet(
      request(ds, [...history, ...pods, tainted('n1', 'NoSchedule'), tainted('n2', 'NoExecute')]),
    );
    expect(deleted(plan)).toEqual(['on-n2']);
  });

  test('replaces failed pods at once, and then after 1, 2, 4 … seconds', () => {
    const failed = pod(ds, 'a', 'new', { node: 'n1', phase: 'Failed' });
    const objects = [...history, node('n1'), failed];
    const first = reconcileDaemonSet(request(ds, objects, { uptime: 100 * SECOND }));
    expect(told(first)).toEqual([
      'event FailedDaemonPod: Found failed daemon pod default/a on node n1, will try to kill it',
      'delete Pod a',
    ]);
    const memory = first.memory ?? expect.fail();
    const second = reconcileDaemonSet(request(ds, objects, { uptime: 100.4 * SECOND, memory }));
    expect(deleted(second)).toEqual([]);
    expect(second.again).toBe(0.6 * SECOND);
    const third = reconcileDaemonSet(request(ds, objects, { uptime: 101 * SECOND, memory }));
    expect(deleted(third)).toEqual(['a']);
    const fourth = reconcileDaemonSet(request(ds, objects, { uptime: 102 * SECOND, memory: third.memory }));
    expect(fourth.again).toBe(SECOND);
  });

  test.each([
    ['maxUnavailable 1', { maxUnavailable: 1 }, ['old', 'old', 'old'], ['p1']],
    ['maxUnavailable 50 % of three, rounded up', { maxUnavailable: '50%' }, ['old', 'old', 'old'], ['p1', 'p2']],
    ['an unavailable new pod', { maxUnavailable: 1 }, ['new!', 'old', 'old'], []],
    ['an unavailable old pod', { maxUnavailable: 1 }, ['new!', 'old!', 'old'], ['p2']],
    ['an available new pod', { maxUnavailable: 1 }, ['new', 'old', 'old'], ['p2']],
  ])('updates with %s', (_title, rolling, states, expected) => {
    const set = daemonSet(rolling);
    const pods = states.map((state, i) =>
      pod(set, `p${i + 1}`, state.slice(0, 3), { node: `n${i + 1}`, ready: !state.endsWith('!') }),
    );
    expect(deleted(reconcileDaemonSet(request(set, [...history, ...nodes, ...pods])))).toEqual(expected);
  });

  test('with maxSurge, starts a new pod beside the old one and then deletes the old one', () => {
    const set = daemonSet({ maxUnavailable: 0, maxSurge: 1 });
    const old = nodes.map(({ metadata }, i) => pod(set, `p${i + 1}`, 'old', { node: metadata.name }));
    const first = reconcileDaemonSet(request(set, [...history, ...nodes, ...old]));
    expect([created(first).length, deleted(first)]).toEqual([1, []]);
    const starting = pod(set, 'q1', 'new', { node: 'n1', ready: false, age: 1 });
    const second = reconcileDaemonSet(request(set, [...history, ...nodes, ...old, starting]));
    expect([created(second), deleted(second)]).toEqual([[], []]);
    const started = pod(set, 'q1', 'new', { node: 'n1', age: 1 });
    expect(deleted(reconcileDaemonSet(request(set, [...history, ...nodes, ...old, started])))).toEqual(['p1']);
  });

  test('OnDelete replaces only deleted pods', () => {
    const set = daemonSet(undefined, { updateStrategy: { type: 'OnDelete' } });
    const pods = [pod(set, 'p1', 'old', { node: 'n1' }), pod(set, 'p2', 'old', { node: 'n2' })];
    const plan = reconcileDaemonSet(request(set, [...history, ...nodes, ...pods]));
    expect([created(plan).length, deleted(plan)]).toEqual([1, []]);
  });

  test('deletes revisions beyond the history limit that no pod uses', () => {
    const pods = nodes.map(({ metadata }) => pod(ds, `on-${metadata.name}`, 'new', { node: metadata.name }));
    const revisions = [revision('a', 'a', 1), revision('b', 'b', 2), revision('new', 'new', 3)];
    expect(deleted(reconcileDaemonSet(request(ds, [...revisions, ...nodes, ...pods])))).toEqual(['ds-a']);
  });

  test('counts pods in its status', () => {
    const pods = [
      pod(ds, 'a', 'new', { node: 'n1' }),
      pod(ds, 'b', 'new', { node: 'n2', ready: false }),
      pod(ds, 'c', 'new', { node: 'n3' }),
    ];
    const tainted = node('n3', { taints: [{ key: 'k', effect: 'NoSchedule' }] });
    const plan = reconcileDaemonSet(request(ds, [...history, node('n1'), node('n2'), tainted, ...pods]));
    expect(plan.writes).toMatchObject([
      {
        object: {
          status: {
            currentNumberScheduled: 2,
            desiredNumberScheduled: 2,
            numberMisscheduled: 1,
            numberReady: 1,
            updatedNumberScheduled: 2,
            numberAvailable: 1,
            numberUnavailable: 1,
            observedGeneration: 1,
          },
        },
      },
    ]);
  });
});

describe('statefulset-controller', () => {
  const statefulSet = (spec: Partial<StatefulSet['spec']> = {}): StatefulSet => ({
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name: 'db', namespace: 'default', uid: 'uid-db', generation: 1 },
    spec: {
      replicas: 3,
      serviceName: 'db',
      selector: { matchLabels: { app: 'x' } },
      template: template('new'),
      updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: 0 } },
      ...spec,
    },
    status: { replicas: 0, currentRevision: 'db-old' },
  });
  const revision = (hash: string, image: string, number: number): ControllerRevision =>
    newRevision({ ...statefulSet(), spec: { template: template(image) } }, hash, 'hash', number);
  const history = [revision('old', 'old', 1), revision('new', 'new', 2)];
  const run = (set: StatefulSet, ...pods: readonly KubeObject[]): Plan =>
    reconcileStatefulSet(request(set, [...history, ...pods]));
  const member = (ordinal: number, hash: string, options: PodOptions = {}): Pod =>
    pod(statefulSet(), `db-${ordinal}`, `db-${hash}`, options);

  test('names a revision with the hash that a real cluster computes', () => {
    const recorded: PodTemplateSpec = {
      metadata: { labels: { app: 'db' } },
      spec: {
        containers: [
          {
            name: 'c',
            image: 'nginx:1.25',
            resources: {},
            terminationMessagePath: '/dev/termination-log',
            terminationMessagePolicy: 'File',
            imagePullPolicy: 'IfNotPresent',
          },
        ],
        restartPolicy: 'Always',
        terminationGracePeriodSeconds: 1,
        dnsPolicy: 'ClusterFirst',
        securityContext: {},
        schedulerName: 'default-scheduler',
      },
    };
    expect(revisionHash(recorded, 0)).toBe('f75c44c7d');
  });

  test('creates the next pod only when all before it are available', () => {
    const [first] = created(run(statefulSet())) as readonly Pod[];
    expect(first).toMatchObject({
      metadata: {
        name: 'db-0',
        labels: {
          'apps.kubernetes.io/pod-index': '0',
          'statefulset.kubernetes.io/pod-name': 'db-0',
          [HASH]: 'db-new',
        },
      },
      spec: { hostname: 'db-0', subdomain: 'db' },
    });
    const names = (...pods: readonly Pod[]): readonly string[] =>
      created(run(statefulSet(), ...pods)).map(({ metadata }) => metadata.name);
    expect(names()).toEqual(['db-0']);
    expect(names(member(0, 'new', { ready: false }))).toEqual([]);
    expect(names(member(0, 'new', { deleting: true }))).toEqual([]);
    expect(names(member(0, 'new'))).toEqual(['db-1']);
  });

  test('Parallel creates all pods at once, from the first ordinal', () => {
    const set = statefulSet({ podManagementPolicy: 'Parallel', ordinals: { start: 5 } });
    expect(created(run(set)).map(({ metadata }) => metadata.name)).toEqual(['db-5', 'db-6', 'db-7']);
  });

  test('deletes the highest ordinal first and waits until it is gone', () => {
    const set = statefulSet({ replicas: 1 });
    const pods = [member(0, 'new'), member(1, 'new')];
    expect(deleted(run(set, ...pods, member(2, 'new')))).toEqual(['db-2']);
    expect(deleted(run(set, ...pods, member(2, 'new', { deleting: true })))).toEqual([]);
    expect(deleted(run(set, ...pods))).toEqual(['db-1']);
  });

  test.each([
    ['one pod after another', {}, ['new', 'old', 'old'], ['db-2']],
    ['not below the partition', { partition: 2 }, ['old', 'old', 'new'], []],
    ['two pods with maxUnavailable 2', { maxUnavailable: 2 }, ['old', 'old', 'old'], ['db-2', 'db-1']],
  ])('updates %s', (_title, rollingUpdate, hashes, expected) => {
    const set = statefulSet({ updateStrategy: { type: 'RollingUpdate', rollingUpdate } });
    expect(deleted(run(set, ...hashes.map((hash, i) => member(i, hash))))).toEqual(expected);
  });

  test('Parallel updates the next pod although a pod below it is not ready', () => {
    const set = statefulSet({ podManagementPolicy: 'Parallel' });
    const below = member(0, 'old', { ready: false });
    expect(deleted(run(set, below, member(1, 'old'), member(2, 'new')))).toEqual(['db-1']);
    expect(deleted(run(set, below, member(1, 'old'), member(2, 'new', { ready: false })))).toEqual([]);
  });

  test('recreates a pod below the partition from the old template', () => {
    const set = statefulSet({ updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: 2 } } });
    const [recreated] = created(run(set, member(0, 'old'), member(2, 'new'))) as readonly Pod[];
    expect(recreated?.metadata.labels?.[HASH]).toBe('db-old');
    expect(recreated?.spec.containers[0]?.image).toBe('old');
  });

  test('a rollback gives the old revision the highest number', () => {
    const [write] = run(statefulSet({ template: template('old') })).writes;
    expect(write).toMatchObject({ do: 'update', object: { metadata: { name: 'db-old' }, revision: 3 } });
  });

  const data: PersistentVolumeClaim = {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: 'data' },
    spec: { accessModes: ['ReadWriteOnce'] },
  };

  test('creates the claims of a pod before the pod', () => {
    const plan = run(statefulSet({ volumeClaimTemplates: [data] }));
    expect(created(plan).map(({ kind, metadata }) => `${kind} ${metadata.name}`)).toEqual([
      'PersistentVolumeClaim data-db-0',
      'Pod db-0',
    ]);
    expect(flat(plan)).toContainEqual(
      expect.objectContaining({ message: 'Create Claim data-db-0 Pod db-0 in StatefulSet db success' }),
    );
    expect(created(plan)[1]).toMatchObject({
      spec: { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data-db-0' } }] },
    });
  });

  test.each([
    ['Retain', 'Retain', [undefined, undefined]],
    ['Delete', 'Retain', ['StatefulSet', 'StatefulSet']],
    ['Retain', 'Delete', [undefined, 'Pod']],
    ['Delete', 'Delete', ['StatefulSet', 'Pod']],
  ])('whenDeleted %s and whenScaled %s decide the owner of a claim', (whenDeleted, whenScaled, owners) => {
    const set = statefulSet({
      replicas: 1,
      volumeClaimTemplates: [data],
      persistentVolumeClaimRetentionPolicy: { whenDeleted, whenScaled },
    });
    const claims = [0, 1].map((i) => ({ ...data, metadata: { name: `data-db-${i}`, namespace: 'default' } }));
    const volumes = (i: number) => [{ name: 'data', persistentVolumeClaim: { claimName: `data-db-${i}` } }];
    const pods = [0, 1].map((i) => ({ ...member(i, 'new'), spec: { containers: [], volumes: volumes(i) } }));
    const plan = run(set, ...pods, ...claims);
    const ownerOf = (name: string): string | undefined =>
      plan.writes.flatMap((write) =>
        write.do === 'update' && write.object.metadata.name === name ? [write.object] : [],
      )[0]?.metadata.ownerReferences?.[0]?.kind;
    expect([ownerOf('data-db-0'), ownerOf('data-db-1')]).toEqual(owners);
  });
});

test('a ReplicationController replaces its pods and reports them', () => {
  const rc: ReplicationController = {
    apiVersion: 'v1',
    kind: 'ReplicationController',
    metadata: { name: 'rc', namespace: 'default', uid: 'uid-rc', generation: 1 },
    spec: { replicas: 2, selector: { app: 'x' }, template: template('new') },
    status: { replicas: 0 },
  };
  const plan = reconcileReplicationController(request(rc, [pod(rc, 'a', '')]));
  expect(created(plan)[0]?.metadata.ownerReferences).toMatchObject([
    { apiVersion: 'v1', kind: 'ReplicationController' },
  ]);
  expect(plan.writes.at(-1)).toMatchObject({ object: { spec: { selector: { app: 'x' } } } });
  expect(plan.writes.at(-1)).toHaveProperty('object.status', {
    replicas: 1,
    fullyLabeledReplicas: 1,
    readyReplicas: 1,
    availableReplicas: 1,
    observedGeneration: 1,
  });
});
