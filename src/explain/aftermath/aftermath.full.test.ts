import { beforeAll, describe, expect, test } from 'vitest';
import { DrillRun } from '../../drill/drill-run.ts';
import { aftermathOf } from '../../observe/aftermath/index.ts';
import type { Aftermath } from '../../observe/aftermath/types.ts';
import { MINUTE, SECOND } from '../../sim/env.ts';
import { budgetText, drainText, figuresText, reasonsText } from './reasons.ts';
import { aftermathHeadline } from './summary.ts';

const ZONE = 'topology.kubernetes.io/zone';
const TOLERATIONS = [{ key: 'node.kubernetes.io/unreachable', operator: 'Exists', effect: 'NoExecute' }];
const SOON = { tolerations: TOLERATIONS.map((toleration) => ({ ...toleration, tolerationSeconds: 20 })) };

const podSpec = (cpu = '10m', more = {}) => ({
  containers: [{ name: 'app', image: 'nginx', resources: { requests: { cpu } } }],
  ...SOON,
  ...more,
});

function workload(kind: string, name: string, replicas: number | undefined, spec: object = podSpec()): object {
  const labels = { app: name };
  const own = kind === 'Job' ? { backoffLimit: replicas } : { replicas, selector: { matchLabels: labels } };
  const template = { metadata: { labels }, spec };
  return { apiVersion: kind === 'Job' ? 'batch/v1' : 'apps/v1', kind, metadata: { name }, spec: { ...own, template } };
}

const pod = (name: string, metadata = {}) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, ...metadata },
  spec: podSpec(),
});

async function apply(run: DrillRun, items: readonly object[]): Promise<void> {
  await run.save('/tmp/list.json', JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  await run.must('kubectl apply -f /tmp/list.json');
  await run.runFor(8 * SECOND);
}

async function start(zones: readonly string[], cloud = false): Promise<DrillRun> {
  const allocatable = { cpu: '4', memory: '16Gi', pods: '50' };
  const machines = zones.map((zone, i) => ({
    name: `n${i + 1}`,
    zone,
    labels: { [ZONE]: zone },
    taints: [],
    allocatable,
  }));
  const topology = {
    controlPlanes: 1,
    controlPlaneNodes: false,
    nodes: 'light',
    cloud,
    machines,
    workers: zones.length,
  } as const;
  const run = new DrillRun(topology, 1);
  await run.boot();
  return run;
}

function current(run: Pick<DrillRun, 'model'>): Aftermath {
  const aftermath = aftermathOf(run.model);
  if (aftermath === undefined) throw new Error('No fault has hit a node.');
  return aftermath;
}

async function settle(run: DrillRun): Promise<Aftermath> {
  do await run.runFor(2 * SECOND);
  while (!current(run).settled && run.now < 40 * MINUTE);
  expect(current(run).waits).toEqual([]);
  return current(run);
}

/** The rows of the namespace `default` as the panel has them, with every duration as M:SS. */
const rowsOf = ({ workloads }: Aftermath): Record<string, string> =>
  Object.fromEntries(
    workloads
      .filter(({ namespace }) => namespace === 'default')
      .map((one) => [
        one.name,
        [one.verdict, figuresText(one), reasonsText(one)]
          .filter(Boolean)
          .join(' | ')
          .replace(/\d+:\d\d/, 'M:SS'),
      ]),
  );

describe('a cluster with one node in each of three zones', () => {
  let run: DrillRun;
  const volume = { accessModes: ['ReadWriteOnce'], storageClassName: '' };
  const inZoneB = {
    required: { nodeSelectorTerms: [{ matchExpressions: [{ key: ZONE, operator: 'In', values: ['b'] }] }] },
  };
  const size = { storage: '1Gi' };
  const operator = { apiVersion: 'example.com/v1', kind: 'Cluster', name: 'kafka', uid: '1', controller: true };

  beforeAll(async () => {
    run = await start(['a', 'b', 'c']);
    await run.must('kubectl create priorityclass high --value=1000; kubectl create priorityclass low --value=-5');
    await run.must('kubectl cordon n1 n3');
    await apply(run, [
      {
        apiVersion: 'v1',
        kind: 'PersistentVolume',
        metadata: { name: 'data' },
        spec: { ...volume, capacity: size, hostPath: { path: '/data' }, nodeAffinity: inZoneB },
      },
      {
        apiVersion: 'v1',
        kind: 'PersistentVolumeClaim',
        metadata: { name: 'data' },
        spec: { ...volume, volumeName: 'data', resources: { requests: size } },
      },
      workload(
        'StatefulSet',
        'db',
        1,
        podSpec('10m', { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] }),
      ),
      workload('Deployment', 'cart', 2),
      workload('Deployment', 'sticky', 1, podSpec('10m', { tolerations: TOLERATIONS })),
      workload('Deployment', 'vip', 1, podSpec('1', { priorityClassName: 'high' })),
      workload('DaemonSet', 'local', undefined, podSpec('10m', { nodeSelector: { [ZONE]: 'b' } })),
      workload('Job', 'fragile', 0, podSpec('10m', { restartPolicy: 'Never' })),
      workload('Job', 'patient', 6, podSpec('10m', { restartPolicy: 'Never' })),
      pod('bare'),
      pod('kafka-0', { ownerReferences: [operator] }),
    ]);
    await run.must('kubectl uncordon n1 n3');
    const spread = (app: string) => ({
      affinity: {
        podAntiAffinity: {
          requiredDuringSchedulingIgnoredDuringExecution: [
            { topologyKey: ZONE, labelSelector: { matchLabels: { app } } },
          ],
        },
      },
    });
    await apply(run, [
      workload('Deployment', 'big', 3, podSpec('2500m')),
      workload('Deployment', 'apart', 3, podSpec('10m', spread('apart'))),
      workload('StatefulSet', 'queue', 3, podSpec('10m', spread('queue'))),
      workload('DaemonSet', 'agent', undefined),
      workload('Deployment', 'idle', 0),
      workload('Deployment', 'huge', 1, podSpec('64')),
      workload('Deployment', 'custom', 1, podSpec('10m', { schedulerName: 'volcano' })),
    ]);
    await apply(run, [workload('Deployment', 'filler', 2, podSpec('1', { priorityClassName: 'low' }))]);
  }, 60_000);

  test('has no aftermath before a fault', () => expect(aftermathOf(run.model)).toBeUndefined());

  test('counts a Pod as down from the moment of the cut, and claims no outcome yet', async () => {
    run.fault('zone-outage b');
    await run.runFor(20 * SECOND);
    const aftermath = current(run);
    expect(aftermath.workloads.find(({ name }) => name === 'cart')).toMatchObject({ ready: 0, readyBefore: 2 });
    expect(aftermath.settled).toBe(false);
    expect(aftermathHeadline(aftermath, run.now)).toMatchObject({
      says: 'b is without power.',
      more: expect.stringMatching(/^The control plane will mark 1 node NotReady in about 0:\d\d\.$/) as string,
    });
  });

  test('sorts the workloads once it has settled, and then nothing changes', async () => {
    const aftermath = await settle(run);
    expect(rowsOf(aftermath)).toMatchInlineSnapshot(`
      {
        "agent": "kept",
        "apart": "no-room | 1 of 3 Pods Pending | The remaining nodes would violate Pod affinity or anti-affinity rules.",
        "bare": "down | It has no controller, so nothing recreates it, even after a heal.",
        "big": "no-room | 1 of 3 Pods Pending | No remaining node has 2500m CPU free.",
        "cart": "recovered | no Ready Pod for M:SS | Both replicas ran on n2.",
        "custom": "not-judged | It uses another scheduler, which isn't simulated.",
        "db": "down | Its volume is in b. The StatefulSet won't replace db-0 while its node is unreachable.",
        "filler": "no-room | 1 of 2 Pods Pending | No remaining node has 1 CPU free. It was preempted for a Pod with a higher priority.",
        "fragile": "down | The Job has failed, and won't be retried even after a heal.",
        "huge": "not-judged | It had no Ready Pod before the fault.",
        "idle": "not-judged | It is scaled to zero.",
        "kafka": "not-judged | An operator or another controller that isn't simulated manages its Pods.",
        "local": "not-judged | This DaemonSet only serves the lost nodes.",
        "patient": "recovered | no Ready Pod for M:SS | Its only replica ran on n2.",
        "queue": "short | 2 of 3 Pods Ready | The StatefulSet won't replace queue-2 while its node is unreachable.",
        "sticky": "down | It tolerates unreachable nodes, so it is never evicted.",
        "vip": "recovered | no Ready Pod for M:SS | Its only replica ran on n2.",
      }
    `);
    expect(aftermathHeadline(aftermath, run.now).says).toMatchInlineSnapshot(
      `"4 workloads are down, and 3 Pods fit nowhere."`,
    );
    expect(aftermathHeadline(aftermath, run.now).more).toMatch(/^\d other workloads? kept a Ready Pod\.$/);
    expect(JSON.parse(JSON.stringify(aftermath))).toStrictEqual(aftermath);
    await run.runFor(MINUTE);
    expect(rowsOf(current(run))).toEqual(rowsOf(aftermath));
  }, 60_000);

  test("doesn't say that nothing went down if only an operator's Pod did", () => {
    const aftermath = current(run);
    const workloads = aftermath.workloads.filter(({ verdict }) => verdict === 'kept' || verdict === 'not-judged');
    expect(aftermathHeadline({ ...aftermath, workloads }, run.now).says).toBe(
      "The simulation can't tell whether default/kafka would recover.",
    );
  });

  test('says what a heal brought back', async () => {
    run.fault('power-on n2');
    expect(rowsOf(await settle(run))).toMatchInlineSnapshot(`
      {
        "agent": "kept",
        "apart": "kept | It lost 1 of 3 Pods for a while.",
        "bare": "down | It has no controller, so nothing recreates it, even after a heal.",
        "big": "kept | It lost 1 of 3 Pods for a while.",
        "cart": "recovered | no Ready Pod for M:SS | Both replicas ran on n2.",
        "custom": "not-judged | It uses another scheduler, which isn't simulated.",
        "db": "recovered | no Ready Pod for M:SS | Its only replica ran on n2.",
        "filler": "kept | It was preempted for a Pod with a higher priority.",
        "fragile": "down | The Job has failed, and won't be retried even after a heal.",
        "huge": "not-judged | It had no Ready Pod before the fault.",
        "idle": "not-judged | It is scaled to zero.",
        "kafka": "not-judged | An operator or another controller that isn't simulated manages its Pods.",
        "local": "not-judged | This DaemonSet only serves the lost nodes.",
        "patient": "recovered | no Ready Pod for M:SS | Its only replica ran on n2.",
        "queue": "kept | It lost 1 of 3 Pods for a while.",
        "sticky": "recovered | no Ready Pod for M:SS | Its only replica ran on n2.",
        "vip": "recovered | no Ready Pod for M:SS | Its only replica ran on n2.",
      }
    `);
  }, 60_000);

  test('judges nothing once the history has dropped Pods that the fault may have hit', () => {
    const at = current(run).disruptions[0]?.at ?? NaN;
    const after = (podsForgottenUntil: number) =>
      current({ model: { ...run.model, history: { ...run.model.history, podsForgottenUntil } } });
    expect(after(at - 1)).toEqual(current(run));
    expect(rowsOf(after(at))['cart']).toBe('not-judged | The page no longer remembers all Pods since the fault.');
    expect(aftermathHeadline(after(at), run.now).more).toContain('can no longer judge it');
  });

  test('starts afresh with a drain, which names the budget that blocks it', async () => {
    await run.must('kubectl create pdb big --selector=app=big --min-available=3');
    await run.runFor(2 * SECOND);
    await run.type('kubectl drain n1');
    expect((await settle(run)).drains).toMatchObject([{ node: 'n1', state: 'stopped', budgets: [] }]);
    await run.type('kubectl drain n1 --ignore-daemonsets --delete-emptydir-data', 30 * SECOND);
    const aftermath = await settle(run);
    expect(aftermath.disruptions).toMatchObject([{ kind: 'drain', nodes: ['n1'] }]);
    expect(aftermath.drains.flatMap((drain) => [drainText(drain), ...drain.budgets.map(budgetText)]))
      .toMatchInlineSnapshot(`
        [
          "PodDisruptionBudget default/big blocks the drain of n1.",
          "It requires 3 Ready Pods and has 3, so it allows no eviction.",
        ]
      `);
    expect(rowsOf(aftermath)).toMatchInlineSnapshot(`
      {
        "agent": "kept",
        "apart": "no-room | 1 of 3 Pods Pending | The remaining nodes would violate Pod affinity or anti-affinity rules.",
        "big": "kept",
        "cart": "kept",
        "custom": "not-judged | It uses another scheduler, which isn't simulated.",
        "db": "kept",
        "filler": "no-room | 1 of 2 Pods Pending | No remaining node has 1 CPU free. It was preempted for a Pod with a higher priority.",
        "huge": "not-judged | It had no Ready Pod before the fault.",
        "idle": "not-judged | It is scaled to zero.",
        "local": "kept",
        "patient": "kept",
        "queue": "no-room | 1 of 3 Pods Pending | The remaining nodes would violate Pod affinity or anti-affinity rules.",
        "sticky": "kept",
        "vip": "recovered | no Ready Pod for M:SS | Its only replica ran on n1.",
      }
    `);
  }, 60_000);

  test('gives a drain no verdict if the snapshot has no budgets', () => {
    const aftermath = aftermathOf(run.model, { hasBudgets: false });
    expect(new Set(aftermath?.workloads.map(({ verdict }) => verdict))).toEqual(new Set(['not-judged']));
    expect(aftermath && aftermathHeadline(aftermath, run.now)).toMatchObject({
      bad: false,
      says: expect.stringContaining('no verdict') as string,
    });
  });
});

test('knows that a controller manager without leader election works @sweep', async () => {
  const run = new DrillRun({ controlPlanes: 1, workers: 2 }, 1);
  await run.boot();
  await run.must(
    'ssh cp-1 "sudo sed -i s/leader-elect=true/leader-elect=false/ /etc/kubernetes/manifests/kube-controller-manager.yaml"',
  );
  await run.runFor(MINUTE);
  await run.must('kubectl cordon worker-2');
  await apply(run, [workload('Deployment', 'web', 1)]);
  await run.must('kubectl uncordon worker-2');
  run.fault('power-off worker-1');
  expect(rowsOf(await settle(run))).toEqual({
    web: 'recovered | no Ready Pod for M:SS | Its only replica ran on worker-1.',
  });
}, 60_000);

test('waits for the eviction rate limit, and knows when a zone is too broken for evictions @sweep', async () => {
  const run = await start(['a', 'a', 'a', 'a', 'b']);
  await run.must('kubectl cordon n4 n5');
  await apply(run, [workload('Deployment', 'web', 3)]);
  await run.must('kubectl uncordon n4 n5');
  for (const node of ['n1', 'n2', 'n3']) run.fault(`partition ${node}`);
  expect(rowsOf(await settle(run))).toMatchInlineSnapshot(`
    {
      "web": "down | So many nodes are unreachable that Kubernetes has stopped evicting.",
    }
  `);
  run.fault('power-off n4');
  await run.until(() => current(run).waits.some(({ kind }) => kind === 'taint'), 2 * MINUTE);
  expect(rowsOf(await settle(run))).toMatchInlineSnapshot(`
    {
      "web": "recovered | no Ready Pod for M:SS | All 3 replicas ran in a.",
    }
  `);
  expect(current(run).disruptions).toHaveLength(4);
}, 60_000);

test('a disk stays on a lost node until its Pod is deleted by force, and then for six minutes @sweep', async () => {
  const run = await start(['central-1a', 'central-1a'], true);
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }];
  await run.must('kubectl cordon n2');
  await apply(run, [
    { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'data' }, spec: claim },
    workload('Deployment', 'db', 1, podSpec('10m', { volumes })),
  ]);
  await run.must('kubectl wait --for=condition=Available deployment/db --timeout=90s; kubectl uncordon n2');
  run.fault('power-off n1');
  expect(rowsOf(await settle(run))).toEqual({ db: 'down | Its volume is still attached to n1.' });
  await run.must('kubectl delete pods --field-selector spec.nodeName=n1 --force');
  await run.runFor(5 * MINUTE);
  expect(current(run).waits).toEqual([{ kind: 'detach', count: 1 }]);
  expect(rowsOf(await settle(run))).toEqual({ db: 'recovered | no Ready Pod for M:SS | Its only replica ran on n1.' });
}, 120_000);
