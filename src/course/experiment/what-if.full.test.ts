import { beforeAll, describe, expect, test } from 'vitest';
import { Cluster } from '../../cluster/cluster.ts';
import { parseTopology, topologyJson } from '../../cluster/topology.ts';
import { must } from '../../lib/assert.ts';
import { withValueAt, type Path } from '../../lib/field-path.ts';
import type { Json } from '../../lib/json.ts';
import { RunObserver } from '../../observe/model/observer.ts';
import { podsOf, type PodView } from '../../observe/model/pods.ts';
import { readAs } from '../../observe/store/stored.ts';
import { StoryWriter } from '../../observe/story/writer.ts';
import { actionsOf } from '../../proof/actions.ts';
import { BUILD } from '../../sim/build.ts';
import { SECOND } from '../../sim/env.ts';
import type { Recording } from '../../sim/session.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import { terminalInput } from './lane.ts';
import type { Play, Source } from './play.ts';
import { playOut, setUp } from './runner.ts';
import { experimentText } from './save.ts';
import { holds, verdictOf } from './score.ts';
import { experimentOf } from './source.ts';
import { changedPaths, recordingWith, withEditsEnded } from './what-if.ts';

const EPOCH = 1_800_000_000 * SECOND;
const KEY = '/registry/deployments/team/web';
const WEB = { kind: 'Deployment', namespace: 'team', name: 'web' };
const REPLICAS = ['spec', 'replicas'];
const MANIFEST = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: nginx}]}
`;

const story = new StoryWriter();
const observer = new RunObserver();
let recording: Recording;
let from: number;
let pods: readonly PodView[];

beforeAll(async () => {
  const topology = { controlPlanes: 1, controlPlaneNodes: false, workers: 1 };
  const onTrace = (events: readonly TraceEvent[]): void => {
    for (const event of events) {
      observer.see(event);
      story.see(event);
    }
  };
  const cluster = new Cluster({ seed: 1, epoch: EPOCH, topology, onTrace });
  await cluster.boot();
  await cluster.save('mine.yaml', MANIFEST);
  await cluster.type('kubectl create namespace team');
  await cluster.type('kubectl apply -n team -f mine.yaml');
  await cluster.type('kubectl create service nodeport web --tcp=80 --node-port=30080 -n team');
  await cluster.type('kubectl scale -n team deployment/web --replicas=1');
  await cluster.runFor(8 * SECOND);
  await cluster.type('kubectl get pods -n team');
  await cluster.type('visit http://10.0.0.21:30080/ every 100ms');
  await cluster.runFor(2 * SECOND);
  [from, pods] = [cluster.now, podsOf(observer.world)];
  await cluster.type(`kubectl delete pod -n team ${pods.find(({ owner }) => owner === 'web')?.name} --wait=false`);
  await cluster.runFor(10 * SECOND);
  const { inputs, choices } = cluster.kernel;
  const head = {
    format: 'kubarium/2',
    seed: 1,
    epoch: EPOCH,
    topology: topologyJson(parseTopology(topology)),
  } as const;
  recording = { ...head, build: BUILD, inputs, choices: choices.all(), until: cluster.now, hash: '' };
}, 60_000);

function whatIf(base: Recording, ...values: readonly (readonly [Path, Json])[]): Source {
  const before = { spec: readAs('deployments', observer.world.objects.get(KEY)).spec } as unknown as Json;
  const after = values.reduce((manifest, [path, value]) => withValueAt(manifest, path, value) ?? manifest, before);
  const changed = recordingWith(base, observer.world, WEB, [before, after]);
  const sides = [base, changed].map((own, i) => ({ name: `Side ${i}`, lines: [], recording: own }));
  return { kind: 'runs', question: 'What if web had more?', view: 'machines', score: 'failed', from, sides };
}

async function play(source: Source) {
  const opened: Play = { source, seed: 1, epoch: recording.epoch, moves: [], duration: 0 };
  const stand = await setUp(opened);
  const outcome = await playOut(stand, opened);
  return { ...stand, ...outcome, winners: verdictOf({ score: 'failed' }, outcome.results, true).winners };
}

const PRE_STOP = [
  ['spec', 'template', 'spec', 'containers', { name: 'web' }, 'lifecycle'],
  { preStop: { sleep: { seconds: 5 } } },
] as const;

describe('a What if with more replicas and a preStop hook', () => {
  const sourceOf = (base: Recording): Source => whatIf(base, [REPLICAS, 3], PRE_STOP);
  let played: Awaited<ReturnType<typeof play>>;

  beforeAll(async () => {
    played = await play(sourceOf(recording));
  });

  function saved(base: Recording): string {
    const run = { recording: base, actions: actionsOf(base.inputs), story: story.story() };
    return experimentText(experimentOf(sourceOf(base)), run, pods, played.clusters);
  }

  test('outlasts kubectl scale, and a later command finds its Pod', () => {
    expect(readAs('deployments', played.clusters[1]?.world.objects.get(KEY)).spec?.replicas).toBe(3);
    expect(played.mishaps).toEqual([[], []]);
    expect(played.winners).toEqual([1]);
  });

  test('is saved as a file that has the same winner', async () => {
    const text = saved(recording);
    expect(text).toContain('```file mine.yaml\napiVersion');
    expect(text).toContain('kubectl delete pod -n team {{pod1}} --wait=false\nrun 10s\n');
    expect(text).not.toMatch(/```recording|kubectl get/);

    const again = await play({ kind: 'file', text });
    expect([again.errors, again.winners]).toEqual([[[], []], [1]]);
    expect(again.lockstep.experiment.conclusions.map((conclusion) => holds(conclusion, again.results))).toEqual([true]);
  }, 120_000);

  test('is saved with a recording as its setup if a file has a second version', async () => {
    const edit = { ...terminalInput({ session: 1, kind: 'file', path: 'mine.yaml', text: '' }), at: from - 1 };
    const text = saved({ ...recording, inputs: [...recording.inputs, edit].sort((a, b) => a.at - b.at) });
    expect(text).toMatch(/```action .*```recording/s);
    const again = await play({ kind: 'file', text });
    expect([again.errors, again.winners]).toEqual([[[], []], [1]]);
  }, 120_000);
});

test('a cluster that goes on alone can be scaled, and a second What if overrules the first', async () => {
  const [, first] = experimentOf(whatIf(recording, [REPLICAS, 3])).variants;
  const { inputs, until, ...rest } = withEditsEnded(must(first?.recording));
  const scale = terminalInput({ session: 1, kind: 'line', text: 'kubectl scale -n team deploy/web --replicas=2' });
  const continued = { ...rest, inputs: [...inputs, { ...scale, at: until }], until: until + 2 * SECOND };
  const { clusters } = await play(whatIf(continued, [REPLICAS, 4]));
  expect(clusters.map(({ world }) => readAs('deployments', world.objects.get(KEY)).spec?.replicas)).toEqual([2, 4]);
}, 120_000);

test('items are compared by name, and other lists as a whole', () => {
  const before: Json = { env: [{ name: 'A', value: '1' }, { name: 'B' }], args: ['a', 'b'], same: 1 };
  const after: Json = { env: [{ name: 'B' }, { name: 'A', value: '2' }, { name: 'C' }], args: ['a'], same: 1 };
  expect(changedPaths(before, after)).toEqual([['env', { name: 'A' }, 'value'], ['env', { name: 'C' }], ['args']]);
});
