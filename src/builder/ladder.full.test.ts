// These tests continue one run, in order.
import { beforeAll, expect, it } from 'vitest';
import { seedOf } from '../course/homework/assignment.ts';
import { gradeText } from '../course/homework/csv.ts';
import { lessonHash } from '../course/homework/hand-in.ts';
import { gradeWork } from '../course/homework/replay.ts';
import { startingVersion } from '../course/kubernetes-version.ts';
import { progressOf } from '../course/progress.ts';
import { BUILD } from '../sim/build.ts';
import { MINUTE } from '../sim/env.ts';
import { createRandom } from '../sim/random.ts';
import { faults } from '../verification/fuzz/faults.ts';
import { Builder, DEPLOY, LESSON, LESSON_TEXT, VISIT } from './hand-built.testing.ts';
import { isWorking } from './health.ts';
import { PARTS } from './parts.ts';
import { removeCommands } from './removal.ts';

const assignment = { title: 'Week 1', items: [{ name: 'build-a-cluster', version: startingVersion(LESSON) }] };
const builder = new Builder(seedOf(assignment, 0, 'student', LESSON));
const { cluster, judge } = builder.run;
const FAULT_SEEDS = Array.from({ length: Number(process.env['BUILDER_SEEDS'] ?? 1) }, (_, index) => index + 1);

const untilSymptom = (text: string): Promise<void> =>
  builder.until(() => builder.nextGoal?.note.includes(text) === true);
const goalsMet = (): number => builder.goals.filter(({ mark }) => mark === 'met').length;

/** The lesson's text in release 0.9.0, which had no rounds. */
const RELEASED_HASH = '0a1718e2bb151a05';

async function grade(hash = lessonHash(LESSON_TEXT)): Promise<string> {
  const recording = { ...builder.recording(), build: BUILD };
  const work = { lessonHash: hash, recording, guesses: [], hints: {}, shown: [] };
  return gradeText(await gradeWork({ assignment, index: 0, student: 'student', text: LESSON_TEXT, work }));
}

beforeAll(() => builder.run.prepare());

it('shows that the API server crashes without etcd, and grades the first goals @sweep', async () => {
  expect(builder.nextGoal?.hint).toContain('**API server**');
  await builder.add('kube-apiserver');
  await builder.until('ended kube-apiserver');
  expect(builder.commandsFor('kube-apiserver')).toEqual([]);
  await builder.until('running kube-apiserver');
  expect(isWorking(builder.world, 'kube-apiserver')).toBe(false);
  expect(builder.nextGoal?.hint).toContain('**etcd**');
  expect(await builder.attempt(builder.commandsFor('pod-network'))).toBe(false);
  await builder.add('etcd');
  await untilSymptom(DEPLOY);
  await builder.type(DEPLOY);
  expect(await grade()).toBe('not solved (2 of 13 goals)');
});

it.each([
  ['kube-controller-manager', 2, 'finds 0 of 3'],
  ['kube-scheduler', 3, 'have no events'],
  ['kubelet', 4, 'a taint reserves cp-1'],
  ['pod-network', 5, 'cni plugin not initialized'],
  ['kube-proxy', 6, 'logs `http://10.96.0.80 curl: ('],
  ['dns', 7, 'logs `http://shop curl: ('],
  ['cloud-controller-manager', 8, 'shows no external IP'],
] as const)('without %s, meets %i goals and shows the symptom @sweep', async (part, count, symptom) => {
  await untilSymptom(symptom);
  expect(goalsMet()).toBe(count);
  expect(builder.nextGoal?.mark).toBe('next');
  await builder.add(part);
});

it('fails with two etcd members, recovers, and is solved with three @sweep', async () => {
  await untilSymptom(VISIT);
  await builder.type(VISIT);
  await builder.add('kubelet', 'control-plane');
  await builder.untilGoals(9);
  expect(PARTS.filter(({ name }) => !isWorking(builder.world, name))).toEqual([]);
  await builder.type('fault power-off cp-1');
  const poweredOffAt = cluster.now;
  await builder.until(() => {
    expect(builder.nextGoal).toMatchObject({
      note: expect.stringContaining('heal cp-1'),
      hint: expect.stringContaining('majority'),
    });
    return cluster.now > poweredOffAt + MINUTE;
  });
  await untilSymptom("One of etcd's two members");
  expect(builder.goals[0]?.mark).toBe('missed');
  expect(progressOf(judge)).toEqual({ done: 9, total: 13, unit: 'goal' });
  await builder.type('fault power-on cp-1');
  await builder.untilGoals(9);
  await builder.add('control-plane');
  await builder.type('fault power-off cp-1');
  await builder.until('api-servers = cp-2,cp-3');
  expect(builder.goals.at(-1)?.mark).not.toBe('met');
  await builder.type('kubectl rollout restart deployment shop');
  await builder.untilGoals(10);
  expect(await grade()).toBe('not solved (10 of 13 goals)');
  expect(await grade(RELEASED_HASH)).toBe('solved alone');
});

it.each(['cp-1', 'cp-2', 'cp-3', 'worker-1', 'worker-2'])(
  'publishes a new application without %s @sweep',
  async (machine) => {
    if (!judge.holds(`machines-off has ${machine}`, 0)) cluster.fault(`power-off ${machine}`);
    await builder.until(`not-ready ${machine}`);
    const name = `without-${machine}`;
    await builder.type(
      `kubectl create deployment ${name} --image nginx:1.27`,
      `kubectl expose deployment ${name} --port 80 --type LoadBalancer`,
    );
    const address = `service/${name} .status.loadBalancer.ingress[0].ip`;
    await builder.until(address);
    const url = `http://${String(judge.ask(address, 0))}`;
    await builder.type(`visit ${url} every 1s`);
    await builder.until(`served-visits ${url} >= 3`);
    await builder.type(`visit stop ${url}`, `kubectl delete deployment,service ${name} --wait=false`);
    cluster.fault(`power-on ${machine}`);
    await builder.until('ready-nodes 5 and count api-servers = 3');
  },
);

it('turns a goal red when its part is removed, until the tray puts it back @sweep', async () => {
  await builder.untilGoals(9);
  for (const part of ['dns', 'kube-scheduler', 'cloud-controller-manager'] as const)
    await builder.type(...removeCommands(builder.world, part));
  await builder.until('not running cloud-controller-manager and not containers kube-system/coredns');
  await untilSymptom('have no events');
  expect(builder.goals.flatMap(({ mark }, index) => (mark === 'missed' ? index + 1 : []))).toEqual([4, 8, 10]);
  await builder.type('ssh cp-1 sudo rm /etc/kubernetes/kube-scheduler.yaml');
  await builder.add('dns', 'kube-scheduler', 'cloud-controller-manager');
  await builder.until('count running cloud-controller-manager = 3');
  await builder.untilGoals(9);
});

it.each(FAULT_SEEDS)('keeps the invariants under random faults %i, and recovers @sweep', async (seed) => {
  const end = cluster.now + 3 * MINUTE;
  const inputs = faults(createRandom(seed, 'faults'), cluster.topology, cluster.now, end, 'any');
  for (const input of inputs.toSorted((a, b) => a.at - b.at)) {
    await cluster.runUntilTime(input.at);
    cluster.input(input);
  }
  cluster.fault('heal all');
  await builder.until(
    'ready-nodes 5 and count api-servers = 3 and count etcd-healthy = 3 and elapsed > 15s',
    8 * MINUTE,
  );
  await builder.untilGoals(9, 8 * MINUTE);
  expect(builder.invariants.violations).toEqual([]);
});
