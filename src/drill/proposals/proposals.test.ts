import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { stringify } from 'yaml';
import { at } from '../../cli/kubectl/object.ts';
import { bareObject, deploymentWith, yamlStream } from '../application/manifests.testing.ts';
import { readApplication } from '../application/read.ts';
import type { WorkloadFact } from '../causes/finding.ts';
import type { DrillFiles, FailureName } from '../result.ts';
import { proposalsFor } from './proposals.ts';

/** Each workload gets the finding. `git apply` must lead to the proposal's files. */
async function propose(given: DrillFiles | object[], failure: FailureName, fact: WorkloadFact, pods = 1) {
  const files = Array.isArray(given) ? { 'app.yaml': yamlStream(...given) } : given;
  const application = await readApplication({ files });
  const findings = application.workloads.map((workload) => ({ ...fact, workload, pods }));
  const [proposal] = proposalsFor(failure, [...findings, ...findings], application);
  if (proposal === undefined) return undefined;
  const cwd = mkdtempSync(join(tmpdir(), 'proposal-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    writeFileSync(join(cwd, path), text);
  }
  execFileSync('git', ['-c', 'core.autocrlf=false', 'apply'], { cwd, input: proposal.diff, stdio: 'pipe' });
  for (const [path, text] of Object.entries(proposal.files)) expect(readFileSync(join(cwd, path), 'utf8')).toBe(text);
  const { objects } = await readApplication({ files: { ...files, ...proposal.files } });
  const spec = (kind = 'Deployment') => at(objects.find((object) => object.kind === kind)?.object, 'spec');
  return { ...proposal, objects, spec, pod: at(spec(), 'template', 'spec') };
}

const EVICTED = { kind: 'evicted' } as const;
const CRASHED = { kind: 'crashed' } as const;
const SELECTOR = { matchLabels: { app: 'shop' } };
const SLEEP = { lifecycle: { preStop: { sleep: { seconds: 5 } } } };
const shop = (container = {}, pod = {}, spec = {}) =>
  deploymentWith('shop', { ports: [{ containerPort: 80 }], ...container }, pod, spec);
const budget = (spec: object) =>
  bareObject('policy/v1', 'PodDisruptionBudget', 'keep', { spec: { selector: SELECTOR, ...spec } });
const plainAndPatched = (text: string): DrillFiles[] => [
  { 'app.yaml': text },
  { 'app.yaml': text, 'kustomization.yaml': 'resources: [app.yaml]\npatches: []' },
];
const OTHER = bareObject('v1', 'ConfigMap', 'shop');
const LIST = { apiVersion: 'v1', kind: 'List', items: [OTHER, shop()] };

/** The proposal adds the lines with a plus. */
const MARKED = `# The shop
apiVersion: apps/v1
kind: Deployment
metadata: {name: "shop",   namespace: store}
spec:
+    replicas: 2
    # Never change it.
    selector: {matchLabels: {app: 'yes'}}
    template:
        metadata: {labels: {app: 'yes'}}
        spec:
            containers:
            - name: app # the only one
              image: registry.example.com/shop:1
              ports: [{containerPort: 80}]
              args:
              - |
                # no comment
+              readinessProbe:
+                  tcpSocket:
+                      port: 80
+                  periodSeconds: 5
+              lifecycle:
+                  preStop:
+                      sleep:
+                          seconds: 5

            # For the proxy
            dnsPolicy: Default
+---
+apiVersion: policy/v1
+kind: PodDisruptionBudget
+metadata:
+    name: shop
+    namespace: store
+spec:
+    maxUnavailable: 1
+    selector:
+        matchLabels:
+            app: "yes"
--- # the end
`;

describe("the user's text", () => {
  it.each(['\n', '\r\n'])('keeps comments, quotes, indentation and the line end %j', async (end) => {
    const files = { 'my café/app.yaml': MARKED.replace(/^\+.*\n/gm, '').replaceAll('\n', end) };
    const proposal = await propose(files, 'drain', EVICTED);
    expect(proposal?.files).toEqual({ 'my café/app.yaml': MARKED.replace(/^\+/gm, '').replaceAll('\n', end) });
    expect(proposal?.title).toBe('more replicas, a PodDisruptionBudget, a readiness probe and a preStop sleep');
  });

  const plain = yamlStream(shop());
  const overlay = (text: string) => ({
    'base/app.yaml': plain,
    'base/kustomization.yaml': 'resources: [app.yaml]\nnameSuffix: -a\nnamespace: store\n',
    'prod/kustomization.yaml': `resources:\n- ../base\n${text}`,
  });
  const withField = (line: string) => plain.replace('        name: app\n', `$&        ${line}\n`);
  it.each<[string, string | DrillFiles]>([
    ['several documents', `---\n${yamlStream(OTHER, shop(), bareObject('v1', 'Secret', 'shop'))}`],
    ['no last line break', plain.trimEnd()],
    ['a byte order mark', `\uFEFF${plain}`],
    ['a List', yamlStream(LIST)],
    [
      'a DeploymentList',
      stringify({ apiVersion: 'apps/v1', kind: 'DeploymentList', items: [{ ...shop(), kind: undefined }] }),
    ],
    ['flow style', stringify(shop(), { collectionStyle: 'flow' })],
    ['an empty field', withField('lifecycle: # later')],
    ['an empty map', withField('lifecycle: {}')],
    ['a merge key', withField('<<: {lifecycle: {preStop: {sleep: {seconds: 1}}}}')],
    ['an alias', withField('resources: &none {}\n        lifecycle: *none')],
    ['a stream of JSON', `${JSON.stringify(shop())}\n${JSON.stringify(OTHER)}\n`],
    ['JSON', { 'app.json': JSON.stringify(shop(), null, '\t') }],
    ['a List in JSON', { 'app.json': JSON.stringify(LIST) }],
    ['an array in JSON', { 'app.json': JSON.stringify(LIST.items, null, 2) }],
    ['a kustomization', { 'app.yaml': plain, 'kustomization.yaml': 'resources: [./app.yaml]\nnamePrefix: my-\n' }],
    ['an overlay', overlay('namePrefix: prod-\nnamespace: prod\ncommonLabels: {stage: prod}')],
    ['an overlay with counts', overlay('replicas: [{name: shop-a, count: 1}]\npatches: []\n')],
    [
      'an overlay with a patch',
      overlay(
        `patches: [{target: {kind: Deployment}, patch: '[{"op": "add", "path": "/spec/replicas", "value": 1}]'}]\n`,
      ),
    ],
  ])('may have %s', async (_, given) => {
    const proposal = await propose(typeof given === 'string' ? { 'app.yaml': given } : given, 'drain', EVICTED);
    expect(proposal?.spec()).toMatchObject({ replicas: 2 });
    expect(proposal?.pod).toMatchObject({ containers: [{ ...SLEEP, readinessProbe: { tcpSocket: { port: 80 } } }] });
    expect(proposal?.spec('PodDisruptionBudget')).toEqual({
      maxUnavailable: 1,
      selector: at(proposal?.spec(), 'selector'),
    });
    expect(new Set(proposal?.objects.map(({ namespace, name }) => `${namespace}/${name}`)).size).toBe(1);
    expect(proposal?.diff).not.toMatch(/^--- a\/(base|kustomization)/m);
    expect(() => void JSON.parse(proposal?.files['app.json'] ?? '0')).not.toThrow();
  });

  it('stays if the edit would reach another field through an anchor', async () => {
    const files = { 'app.yaml': plain.replace('\nspec:\n', '$&  replicas: &one 1\n  revisionHistoryLimit: *one\n') };
    expect(await propose(files, 'crash', CRASHED)).toBeUndefined();
  });
});

describe('a proposal', () => {
  it("raises an autoscaler's range instead of the replicas", async () => {
    const spec = { scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'shop' }, maxReplicas: 3 };
    const objects = [shop(), bareObject('autoscaling/v2', 'HorizontalPodAutoscaler', 'scale', { spec })];
    const proposal = await propose(objects, 'crash', CRASHED);
    expect(proposal?.spec('HorizontalPodAutoscaler')).toEqual({ ...spec, minReplicas: 2 });
    expect(proposal?.spec()).not.toHaveProperty('replicas');
    const rush = await propose(objects, 'rush', {
      kind: 'overload',
      shortage: 'busy',
      needed: 5,
      probe: undefined,
      autoscaler: undefined,
    });
    expect(rush?.spec('HorizontalPodAutoscaler')).toMatchObject({ minReplicas: 5, maxReplicas: 5 });
  });

  it.each([
    [{ image: 'bitnami/postgresql:17' }, {}, 'it seems to store data'],
    [{ ports: [{ containerPort: 3306 }] }, {}, 'it seems to store data'],
    [
      {},
      { volumes: [{ name: 'a', persistentVolumeClaim: { claimName: 'a' } }] },
      'its volume attaches to only one node',
    ],
  ])('adds no pod with %j %j, and says so', async (container, pod, reason) => {
    const data = deploymentWith('data', container, pod, { strategy: { type: 'Recreate' } });
    const proposal = await propose([data, shop(), deploymentWith('cart')], 'crash', CRASHED);
    expect(proposal?.objects.map(({ object }) => at(object, 'spec', 'replicas'))).toEqual([undefined, 2, 2]);
    expect(proposal?.caution).toContain(`data: not changed, because ${reason}`);
    expect(await propose([data], 'rollout', { kind: 'replaced' })).toBeUndefined();
  });

  it('warns of more replicas of a StatefulSet', async () => {
    const proposal = await propose([{ ...shop(), kind: 'StatefulSet' }], 'rollout', { kind: 'replaced' });
    expect(proposal?.caution).toContain('shop: it is a StatefulSet');
  });

  it.each([{ minAvailable: 2 }, { minAvailable: '60%' }, { maxUnavailable: 0 }])(
    'loosens the budget %j',
    async (spec) => {
      for (const all of plainAndPatched(yamlStream(shop({}, {}, { replicas: 2 }), budget(spec)))) {
        const proposal = await propose(all, 'drain', { kind: 'budget', budgets: ['keep'] }, 2);
        expect(proposal?.spec('PodDisruptionBudget')).toEqual({ selector: SELECTOR, maxUnavailable: 1 });
        expect(proposal?.caution).toContain('will be able to evict');
      }
    },
  );

  it('keeps a budget that a second replica satisfies', async () => {
    const proposal = await propose([shop(), budget({ minAvailable: 1 })], 'drain', {
      kind: 'budget',
      budgets: ['keep'],
    });
    expect(proposal?.title).toBe('more replicas, a readiness probe and a preStop sleep');
  });

  it('makes room for the sleep in the grace period', async () => {
    const stop = (container: object, seconds?: number) =>
      propose([shop(container, seconds ? { terminationGracePeriodSeconds: seconds } : {})], 'rollout', {
        kind: 'early-stop',
      });
    expect((await stop({}, 10))?.pod).toMatchObject({ terminationGracePeriodSeconds: 15, containers: [SLEEP] });
    expect((await stop({}))?.pod).not.toHaveProperty('terminationGracePeriodSeconds');
  });

  const exec = (...command: string[]) => ({ exec: { command } });
  it.each([
    [exec('sleep 10'), { sleep: { seconds: 10 } }],
    [exec('sh', '-c', 'sleep 1'), { sleep: { seconds: 5 } }],
    [exec('sh', '-c', 'nginx -s quit; sleep 10'), exec('sh', '-c', 'sleep 5; nginx -s quit; sleep 10')],
    [exec('bash', '-ec', '# Stop\nkill 1'), exec('bash', '-ec', 'sleep 5\n# Stop\nkill 1')],
    [exec('/app/stop', 'a b'), exec('sh', '-c', "sleep 5; /app/stop 'a b'")],
    [{ httpGet: { port: 80 } }, undefined],
  ])('makes the hook %j wait first', async (preStop, changed) => {
    for (const files of plainAndPatched(yamlStream(shop({ lifecycle: { preStop } })))) {
      const proposal = await propose(files, 'rollout', { kind: 'early-stop' });
      expect(at(proposal?.pod, 'containers', 0, 'lifecycle', 'preStop')).toEqual(changed);
    }
  });

  it('only lengthens the grace period for a hook that was cut short', async () => {
    const objects = [shop({ lifecycle: { preStop: exec('/drain') } }, { terminationGracePeriodSeconds: 1 })];
    expect((await propose(objects, 'rollout', { kind: 'early-stop', hook: 'cut-short' }))?.title).toBe(
      'a longer grace period',
    );
  });

  it('removes an affinity between replicas, but keeps its comments', async () => {
    const terms = [{ topologyKey: 'kubernetes.io/hostname', labelSelector: SELECTOR }];
    const object = shop({}, { affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: terms } } });
    const block = yamlStream(object).replace('podAffinity:', '$& # Faster');
    for (const files of [...plainAndPatched(block), { 'app.json': JSON.stringify(object) }]) {
      const proposal = await propose(files, 'machine', { kind: 'power', place: 'machine', lost: 1, pinned: true });
      expect(Object.keys(proposal?.pod ?? {})).toEqual(['containers']);
      expect(proposal?.files['app.yaml'] ?? block).toContain('# Faster');
    }
  });

  it("adds no budget for another workload's Pods", async () => {
    const labels = { app: 'shop', role: 'mailer' };
    const template = { metadata: { labels }, spec: { containers: [{ name: 'app', image: 'mailer' }] } };
    const selector = { matchLabels: labels };
    const mailer = deploymentWith('mailer', {}, {}, { selector, template });
    const proposal = await propose([shop(), mailer, budget({ selector, maxUnavailable: 1 })], 'drain', EVICTED);
    expect(at(proposal?.spec('PodDisruptionBudget'), 'selector')).toEqual({
      ...SELECTOR,
      matchExpressions: [{ key: 'role', operator: 'DoesNotExist' }],
    });
  });

  it("corrects a budget that has the workload's name but selects nothing", async () => {
    const mistyped = {
      ...budget({ selector: { matchLabels: { app: 'shpo' } }, minAvailable: 1 }),
      metadata: { name: 'shop-pdb' },
    };
    expect((await propose([shop(), mistyped], 'drain', EVICTED))?.spec('PodDisruptionBudget')).toEqual({
      selector: SELECTOR,
      minAvailable: 1,
    });
  });

  it('cautions about any second replica, and names a sign of a singleton', async () => {
    const proposal = await propose(
      [shop(), deploymentWith('tasks', { command: ['celery', 'beat'] })],
      'crash',
      CRASHED,
    );
    expect(proposal?.caution).toMatch(/^shop: it has run as a single Pod.* tasks: "beat" suggests a singleton/);
  });

  it("raises KEDA's minimum", async () => {
    const spec = { scaleTargetRef: { name: 'shop' } };
    const proposal = await propose(
      [shop(), bareObject('keda.sh/v1alpha1', 'ScaledObject', 'shop', { spec })],
      'crash',
      CRASHED,
    );
    expect(proposal?.spec('ScaledObject')).toEqual({ ...spec, minReplicaCount: 2 });
  });

  it('edits an Argo Rollout as it is written', async () => {
    const rollout = {
      ...shop({}, {}, { replicas: 2, strategy: { canary: {} } }),
      apiVersion: 'argoproj.io/v1alpha1',
      kind: 'Rollout',
    };
    const proposal = await propose([rollout], 'rollout', { kind: 'not-created' }, 2);
    expect(at(proposal?.objects[0]?.object, 'spec', 'strategy')).toEqual({
      canary: { maxSurge: 0, maxUnavailable: 1 },
    });
  });

  it('spreads by preference first, and warns of a strict rule', async () => {
    const power = { kind: 'power', place: 'zone', lost: 2, pinned: false } as const;
    const first = await propose([shop({}, {}, { replicas: 2 })], 'zone', power, 2);
    const zones = { topologyKey: 'topology.kubernetes.io/zone', labelSelector: SELECTOR };
    expect(at(first?.pod, 'topologySpreadConstraints', 0)).toMatchObject({
      ...zones,
      whenUnsatisfiable: 'ScheduleAnyway',
    });
    const second = await propose(first?.files ?? {}, 'zone', power, 2);
    expect(at(second?.pod, 'topologySpreadConstraints', 0)).toMatchObject({
      ...zones,
      whenUnsatisfiable: 'DoNotSchedule',
    });
    expect(second?.caution).toContain('will stay Pending');
    expect(await propose([shop()], 'zone', { ...power, pinned: true }, 2)).toBeUndefined();
  });

  it.each([
    [{ type: 'Recreate' }, { type: 'RollingUpdate' }],
    [{ rollingUpdate: { maxSurge: 0, maxUnavailable: '100%' } }, { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }],
  ])('changes the strategy %j', async (strategy, changed) => {
    const proposal = await propose([shop({}, {}, { strategy })], 'bad-rollout', { kind: 'replaced' });
    expect(at(proposal?.spec(), 'strategy')).toEqual(changed);
    expect(proposal?.title).toBe('rolling updates and a readiness probe');
  });
});
