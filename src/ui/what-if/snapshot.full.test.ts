import { expect, it } from 'vitest';
import { Cluster, DEFAULT_EPOCH } from '../../cluster/cluster.ts';
import { parseTopology } from '../../cluster/topology.ts';
import { drainCommand } from '../../contracts/drain-command.ts';
import { snapshotWith, withSettledStart } from '../../course/experiment/snapshot-what-if.ts';
import { differenceText } from '../../explain/aftermath/difference.ts';
import { must } from '../../lib/assert.ts';
import type { Json, JsonObject } from '../../lib/json.ts';
import { aftermathOf } from '../../observe/aftermath/index.ts';
import { PREFIX } from '../../observe/store/stored.ts';
import { SECOND } from '../../sim/env.ts';
import type { Recording } from '../../sim/session.ts';
import { readSnapshot } from '../../snapshot/read.ts';
import { inputs } from '../session/inputs.ts';
import { createModel, foldEvent } from '../stores/trace-store.ts';
import { readManifest } from './manifest-text.ts';
import { withPreset } from './settings.ts';
import { subjectOf } from './subject.ts';

const READY = [{ type: 'Ready', status: 'True' }];
const labels = { app: 'web' };
const selector = { matchLabels: labels };
const spec = { containers: [{ name: 'web', image: 'web', resources: { requests: { cpu: '3' } } }] };
const owned = (name: string, kind: string, owner: string) => ({
  ...{ name, labels },
  ownerReferences: [{ apiVersion: 'apps/v1', kind, name: owner, controller: true }],
});
const replicated = { replicas: 2, selector, template: { metadata: { labels }, spec } };

/** Two nodes, each of which has room for one Pod of web. */
const listWith = (...more: object[]): object[] => [
  ...['a', 'b'].flatMap((name) => [
    {
      ...{ apiVersion: 'v1', kind: 'Node', metadata: { name, labels: { 'kubernetes.io/hostname': name } } },
      status: { allocatable: { cpu: '4', memory: '8Gi', pods: '20' }, conditions: READY },
    },
    {
      ...{ apiVersion: 'v1', kind: 'Pod', metadata: owned(`web-1-${name}`, 'ReplicaSet', 'web-1') },
      ...{ spec: { ...spec, nodeName: name }, status: { phase: 'Running', conditions: READY } },
    },
  ]),
  { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web' }, spec: replicated },
  { apiVersion: 'apps/v1', kind: 'ReplicaSet', metadata: owned('web-1', 'Deployment', 'web'), spec: replicated },
  ...more,
];

async function play({ topology, inputs, until }: Recording) {
  const model = createModel();
  const cluster = new Cluster({
    ...{ topology: parseTopology(topology), inputs },
    onTrace: (events) => events.forEach((event) => foldEvent(model, event)),
  });
  await cluster.runUntilTime(until);
  return { world: model.world, aftermath: must(aftermathOf({ ...model, epoch: DEFAULT_EPOCH })) };
}

/** Drains node a, and returns a function that compares this with a What if. */
async function drained(minAvailable: number) {
  const budget = { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata: { name: 'guard' } };
  const items = listWith({ ...budget, spec: { selector, minAvailable } });
  const topology = await readSnapshot({ 'all.json': JSON.stringify({ apiVersion: 'v1', kind: 'List', items }) });
  const drain = { ...inputs.line(1, drainCommand('a')), at: 3 * SECOND };
  const recording = withSettledStart({ topology, inputs: [drain], until: 30 * SECOND } as unknown as Recording);
  const own = await play(recording);
  const subject = (key: string) => subjectOf(own.world, topology, key);
  const whatIf = async (key: string, phrase: string): Promise<string> => {
    const { workload, manifest, settings } = subject(key);
    const preset = must(
      settings('web')
        .flatMap(({ presets }) => presets)
        .find((each) => each.phrase === phrase),
    );
    const changed = await play(snapshotWith(recording, workload, [manifest, withPreset(manifest, preset)]));
    return differenceText(own.aftermath, changed.aftermath);
  };
  return { subject, whatIf };
}

const WEB = `${PREFIX.deployments}default/web`;

it('finds room with one more node or smaller requests, but not with more replicas', async () => {
  const { whatIf } = await drained(0);
  expect(await whatIf(`${PREFIX.nodes}a`, 'one more node like a')).toBe('B is better for web.');
  expect(await whatIf(WEB, 'a CPU request of 1500m')).toBe('B is better for web.');
  expect(await whatIf(WEB, '3 replicas')).toBe('B is worse for web.');
});

it('counts a change that leaves no Ready Pod before the fault as worse', async () => {
  const { whatIf } = await drained(0);
  expect(await whatIf(WEB, 'a CPU request of 6000m')).toContain('B is worse for web.');
});

it('does not call two runs alike if one has no verdict', () => {
  const judged = { disruptions: [], settled: true, waits: [], workloads: [], drains: [] };
  expect(differenceText(judged, { ...judged, withheld: 'forgotten' })).toBe(
    "Without verdicts, the runs can't be compared.",
  );
});

it('unblocks a drain with another budget, and checks edited YAML as the API server would', async () => {
  const { subject, whatIf } = await drained(2);
  const text = await whatIf(`${PREFIX.poddisruptionbudgets}default/guard`, 'a budget of maxUnavailable 1');
  expect(text).toBe('The drain only finishes in B. B is worse for web.');

  const { manifest, mistakeIn } = subject(WEB);
  const read = (replicas: Json) =>
    readManifest(
      JSON.stringify({ ...manifest, spec: { ...(manifest['spec'] as JsonObject), replicas } }),
      manifest,
      mistakeIn,
    );
  expect(read(4)).toHaveProperty('manifest');
  for (const replicas of [-1, 'many']) expect(read(replicas)).toEqual({ mistake: expect.stringContaining('replicas') });
});
