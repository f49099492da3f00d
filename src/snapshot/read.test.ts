import { describe, expect, it } from 'vitest';
import { at } from '../cli/kubectl/object.ts';
import { parseTopology } from '../cluster/topology.ts';
import { OTHER_SCHEDULER } from '../contracts/snapshot.ts';
import { must } from '../lib/assert.ts';
import { emitYaml } from '../lib/yaml/index.ts';
import { AWKWARD_CLUSTER, CANARY, listOf, node, object, ownedBy, pod, workload } from './dump.testing.ts';
import { MAX_NODES, MAX_PODS } from './input.ts';
import { readSnapshot, SnapshotError } from './read.ts';
import { summarize, summaryText } from './summary.ts';

const NODE = node('a', 'east-1');
const DUMP = listOf(...AWKWARD_CLUSTER);

async function read(...texts: readonly string[]) {
  const { machines = [], ...topology } = parseTopology(
    await readSnapshot(Object.fromEntries(texts.map((text, i) => [`${i}.json`, text]))),
  );
  const snapshot = must(topology.snapshot);
  const find = (kind: string, name: string) =>
    snapshot.objects.find((each) => each['kind'] === kind && at(each, 'metadata', 'name') === name);
  return { ...snapshot, machines, find, summary: summaryText(summarize(machines, snapshot)) };
}

async function problemOf(text: string): Promise<string> {
  const error = await readSnapshot({ 'cluster.json': text }).catch((thrown: unknown) => thrown);
  expect(error).toBeInstanceOf(SnapshotError);
  return (error as Error).message;
}

describe('formats', () => {
  const typedLists = AWKWARD_CLUSTER.map(({ apiVersion, kind, ...item }) =>
    JSON.stringify({ kind: `${kind as string}List`, apiVersion, items: [item] }, null, 4),
  );
  const log = `==== START logs for container a of pod b/c ====\n{"kind":"Node"}\n{ "${CANARY}==== END logs for container a of pod b/c ====`;
  const padded = [...AWKWARD_CLUSTER, ...Array<object>(9).fill(object('v1', 'Secret', 'x', { data: 'x'.repeat(1e6) }))];

  it.each<[string, Record<string, string>]>([
    ['a YAML List', { a: emitYaml(JSON.parse(DUMP)) }],
    ['a YAML List above the size of one document', { a: emitYaml(JSON.parse(listOf(...padded))) }],
    ['YAML documents', { a: AWKWARD_CLUSTER.map((each) => emitYaml(each)).join('---\n') }],
    ['an array', { a: JSON.stringify(AWKWARD_CLUSTER) }],
    [
      'a byte order mark, CRLF and a warning',
      { a: `\ufeffWarning: v1 is deprecated\n${DUMP}`.replaceAll('\n', '\r\n') },
    ],
    ['cluster-info dump', { a: typedLists.join(`\n${log}\n`) }],
    ['a folder with logs', { 'dump/all.json': DUMP, 'dump/shop/web/logs.txt': listOf(node('z', 'z')) }],
    ['the same objects twice', { 'a.json': DUMP, 'b.txt': DUMP }],
  ])('reads %s', async (_, files) => {
    expect(await readSnapshot(files)).toEqual(await readSnapshot({ a: DUMP }));
  });

  it.each([
    ['', 'no Kubernetes objects'],
    ['NAME   STATUS\nnode-1 Ready', 'no Kubernetes objects'],
    [listOf(pod('p', {}, {})), 'no Nodes'],
    [DUMP.slice(0, -100), 'cluster.json ends in the middle'],
    [`{"password": ${CANARY}}`, "isn't valid JSON"],
    [`kind: List\nitems: *${CANARY}`, 'neither valid JSON nor valid YAML'],
    [listOf(node('Not a name', 'z')), 'invalid metadata.name'],
    [listOf(...Array<object>(MAX_NODES + 1).fill({ kind: 'Node' })), 'at most 500 Nodes'],
    [listOf(NODE, ...Array<object>(MAX_PODS + 1).fill({ kind: 'Pod' })), 'at most 10,000 Pods'],
  ])('names the cause of bad input %#', async (text, cause) => {
    const problem = await problemOf(text);
    expect(problem).toContain(cause);
    expect(problem).not.toContain(CANARY);
  });
});

describe('allowed fields', () => {
  it('lets no secret into the result, not even through a note about an invalid object or file', async () => {
    const invalid = [
      pod('bad-time', { creationTimestamp: CANARY }, {}),
      pod('bad-policy', {}, { restartPolicy: CANARY }),
      pod('bad-shape', { labels: { app: { CANARY } } }, {}),
    ];
    const result = await read(listOf(...AWKWARD_CLUSTER, ...invalid), `{ ${CANARY} }`);
    expect(JSON.stringify(result)).not.toContain(CANARY);
    expect(result.summary).toContain('Pod objects with an invalid spec.restartPolicy: shop/bad-policy.');
    expect(result.summary).toContain("Files that aren't valid JSON or YAML: 1.json.");
  });

  it('keeps what the scheduler and a drain need', async () => {
    const term = { topologyKey: 'zone', labelSelector: { matchLabels: { app: 'p' } }, namespaces: ['shop'] };
    const expression = { key: 'gpu', operator: 'In', values: ['yes'] };
    const resources = { requests: { cpu: '1' }, limits: { cpu: '2' } };
    const spec = {
      nodeName: 'a',
      initContainers: [{ name: 'proxy', image: 'proxy', restartPolicy: 'Always', resources }],
      containers: [{ name: 'app', image: 'app', resources, ports: [{ containerPort: 80, hostPort: 8080 }] }],
      overhead: { cpu: '250m' },
      runtimeClassName: 'kata',
      nodeSelector: { pool: 'web' },
      tolerations: [{ key: 'gpu', operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 60 }],
      affinity: {
        nodeAffinity: {
          requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions: [expression] }] },
        },
        podAntiAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 5, podAffinityTerm: term }] },
      },
      topologySpreadConstraints: [
        { maxSkew: 1, topologyKey: 'zone', whenUnsatisfiable: 'DoNotSchedule', minDomains: 3 },
      ],
      volumes: [{ name: 'cache', emptyDir: {} }],
    };
    const { find } = await read(listOf(NODE, pod('p', {}, spec), pod('secrets-only', {}, { nodeName: 'a' })));
    expect(find('Pod', 'p')).toMatchObject({ spec });
    expect(at(find('Pod', 'secrets-only'), 'spec', 'volumes')).toBeUndefined();
    expect(find('RuntimeClass', 'kata')).toMatchObject({ overhead: { podFixed: spec.overhead } });
  });
});

describe('what is inferred', () => {
  it("describes each Node's machine, and cordons one that was down", async () => {
    const taint = { key: 'gpu', value: 'yes', effect: 'NoSchedule' };
    const taints = [taint, { key: 'node.kubernetes.io/unreachable', effect: 'NoExecute' }];
    const { machines, find } = await read(listOf(node('a', 'east-1', { taints }, 'Unknown')));
    expect(machines).toMatchObject([{ name: 'a', zone: 'east-1', taints: [taint], allocatable: { cpu: '4' } }]);
    expect(find('Node', 'a')).toMatchObject({ spec: { unschedulable: true } });
  });

  it('rebuilds a StatefulSet and its zonal disk from its Pod', async () => {
    const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data-db-0' } }];
    const metadata = { labels: { app: 'db' }, ...ownedBy('StatefulSet', 'db') };
    const { find, summary } = await read(listOf(NODE, pod('db-0', metadata, { nodeName: 'a', volumes })));
    expect(find('StatefulSet', 'db')).toMatchObject({
      spec: { volumeClaimTemplates: [{ metadata: { name: 'data' } }] },
    });
    const volume = at(find('PersistentVolumeClaim', 'data-db-0'), 'spec', 'volumeName') as string;
    expect(JSON.stringify(at(find('PersistentVolume', volume), 'spec', 'nodeAffinity'))).toContain('east-1');
    expect(summary).toContain("assumed to be a disk in their Pod's zone: shop/data-db-0.");
  });

  it("doesn't take an operator's StatefulSet for one of Kubernetes", async () => {
    const theirs = { ...workload('StatefulSet', 'db', { app: 'db' }, {}), apiVersion: 'apps.kruise.io/v1beta1' };
    expect((await read(listOf(NODE, theirs))).find('StatefulSet', 'db')).toBeUndefined();
  });

  it('trusts the budgets only if the files show all of them', async () => {
    const budget = (spec: object) => ({ ...object('policy/v1beta1', 'PodDisruptionBudget', 'b'), spec });
    const none = JSON.stringify({ kind: 'PodDisruptionBudgetList', apiVersion: 'policy/v1', items: [] });
    expect((await read(listOf(NODE))).hasBudgets).toBe(false);
    expect((await read(listOf(NODE), none)).hasBudgets).toBe(true);
    expect((await read(listOf(NODE, budget({}), budget({ minAvailable: -1 })))).hasBudgets).toBe(false);
    const { hasBudgets, find } = await read(listOf(NODE, budget({ minAvailable: 1, selector: {} })));
    expect(hasBudgets).toBe(true);
    expect(at(find('PodDisruptionBudget', 'b'), 'spec')).toEqual({ minAvailable: 1 });
  });

  it('summarizes a cluster', async () => {
    expect((await read(DUMP)).summary).toMatchInlineSnapshot(`
      "Loaded 2 Nodes in 2 zones, 11 Pods, 1 Deployment, 1 StatefulSet, 1 DaemonSet, 1 PodDisruptionBudget and 2 PersistentVolumes.

      Already unhealthy:
      - Pods that weren't Ready, and stay so until they are replaced: shop/web-c3-z.
      - Deployments in the middle of a rollout: shop/web.
      - Unfinished updates, which don't continue here: DaemonSet shop/agent.

      Missing from the snapshot:
      - Controllers that were rebuilt from their Pods: ReplicaSet shop/lost-9.
      - PriorityClasses that were rebuilt from their Pods: high.
      - The snapshot may not cover all namespaces. If Pods are missing, nodes have more room here than in reality. Take it with -A.

      Not simulated:
      - This simulates scheduling, not your programs. Nothing runs in the Pods, so every new Pod becomes Ready, and no node is added or replaced.
      - CronJobs start no new Jobs: shop/report.
      - These controllers don't run, so nothing replaces their Pods: PodSet shop/kafka and Job shop/report-1.
      - The cluster runs Kubernetes 1.24, but the simulation behaves like 1.35.

      Skipped:
      - Kinds that aren't loaded: Secret and ConfigMap.
      - Pods that had finished: shop/finished.
      - Objects that were being deleted: Pod shop/leaving.
      "
    `);
  });
});

it("marks the Pods of another scheduler, because their workloads can't be judged", async () => {
  const { find } = await read(listOf(NODE, pod('p', {}, { nodeName: 'a', schedulerName: 'volcano' })));
  expect(at(find('Pod', 'p'), 'metadata', 'annotations')).toEqual({ [OTHER_SCHEDULER]: 'true' });
});
