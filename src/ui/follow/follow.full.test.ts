import { beforeAll, expect, it } from 'vitest';
import { Cluster } from '../../cluster/cluster.ts';
import { SECOND } from '../../sim/env.ts';
import { createModel, foldEvent } from '../stores/trace-store.ts';
import { chainOfCommand } from './follow.ts';
import type { FollowStep } from '../../observe/model/follow-step.ts';

const model = createModel();
const cluster = new Cluster({
  topology: { controlPlanes: 3, workers: 1 },
  onTrace: (events) => events.forEach((event) => foldEvent(model, event)),
});
const lastId = (): string | undefined => model.history.chains.list.at(-1)?.id;

async function follow(line: string, seconds = 0.1): Promise<readonly FollowStep[]> {
  await cluster.type(line);
  await cluster.runFor(seconds * SECOND);
  return chainOfCommand(model, lastId()).steps;
}

const parts = (steps: readonly FollowStep[]): string => steps.map(({ part }) => part).join(', ');
const text = (steps: readonly FollowStep[]): string =>
  steps.map(({ says, bad }) => (bad === true ? `! ${says}` : says)).join('\n');
const WRITE = 'kubectl, API server, etcd';
const START = 'scheduler, kubelet, runtime, runtime, kubelet';

beforeAll(async () => {
  expect(await cluster.boot()).toBe(true);
  await cluster.runFor(2 * SECOND);
}, 120_000);

it('says that there is no command yet', () => {
  expect(chainOfCommand(model, lastId())).toEqual({
    steps: [],
    reason: expect.stringContaining('not run a command yet'),
  });
});

it('follows a new Deployment to one running pod, along machines of the cluster', async () => {
  const steps = await follow('kubectl create deployment web --image=nginx --replicas=2', 4);
  expect(parts(steps)).toBe(`${WRITE}, controller, controller, ${START}`);
  expect(text(steps)).toMatch(/\([23] of 3\) has the change on disk: Deployment web now exists/);
  expect(text(steps)).toMatch(
    /watch event from the API server, and creates Pod (web-\S+) and 1 more\.\n.* binds \1 to worker-1[^]*starts container nginx in \1\./,
  );
  const arrows = steps.flatMap((step) => step.arrows ?? []);
  expect(arrows.filter(({ from, to }) => ![from, to].every(({ host }) => model.world.machines.has(host)))).toEqual([]);
  const controller = [
    'kube-apiserver watch event kube-controller-manager',
    'kube-controller-manager write kube-apiserver',
  ];
  expect(
    arrows.map(({ from, to, label = '>' }) => `${from.program ?? from.host} ${label} ${to.program ?? to.host}`),
  ).toEqual([
    'laptop > balancer',
    'balancer > kube-apiserver',
    'kube-apiserver write etcd',
    ...controller,
    ...controller,
    'kube-apiserver watch event kube-scheduler',
    'kube-scheduler write kube-apiserver',
    'kube-apiserver watch event kubelet',
    'kubelet CRI containerd',
    'registry image containerd',
    'kubelet write kube-apiserver',
  ]);
  // The scheduler and the kubelet keep one connection, so each watches the API server that it writes to.
  for (const program of ['kube-scheduler', 'kubelet'])
    expect(arrows.find(({ to }) => to.program === program)?.from).toEqual(
      arrows.findLast(({ from }) => from.program === program)?.to,
    );
  expect(
    [...(model.history.chains.list.at(-1)?.watches.values() ?? [])].filter((servers) => servers.length > 1),
  ).toEqual([]);
  expect(steps.map(({ inside }) => inside?.view).join(' ')).toBe(
    'apiserver apiserver etcd controllers controllers scheduler node node node node',
  );
});

it('follows a change of replicas, a deletion and a new image', async () => {
  const scaled = await follow('kubectl scale deployment web --replicas=1', 3);
  expect(parts(scaled)).toBe(`${WRITE}, controller, controller, kubelet, runtime, kubelet`);
  expect(text(scaled)).toMatch(/Deployment web changes \(replicas 2 → 1\)[^]*deletes Pod (\S+)\.\n.*stop \1\./);
  const deleted = text(await follow('kubectl delete pod -l app=web', 3));
  const [, old, fresh] = /Pod (\S+) is marked for deletion[^]*creates Pod (\S+)\./.exec(deleted) ?? [];
  expect(deleted).toContain(`asks the runtime to stop ${old ?? ''}.`);
  expect(deleted).toContain(`starts container nginx in ${fresh ?? ''}.`);
  const rolled = await follow('kubectl set image deployment/web nginx=nginx:1.27', 6);
  expect(parts(rolled)).toBe(
    `${WRITE}, controller, controller, ${START}, controller, controller, kubelet, runtime, kubelet`,
  );
  expect(text(await follow('kubectl set image deployment/web nginx=nginxx', 2))).toContain(
    '! The runtime on worker-1 cannot pull',
  );
});

it('keeps the chains of two commands apart', async () => {
  await cluster.type('kubectl run one --image=nginx');
  const first = lastId();
  const second = text(
    await follow(`kubectl run two --image=nginx --overrides='{"spec":{"nodeSelector":{"a":"b"}}}'`, 2),
  );
  expect(second).toMatch(/Pod two now exists\.\n! The scheduler on cp-\d finds no node for two: .*\.$/);
  expect(text(chainOfCommand(model, first).steps)).toContain('starts container one in one.');
});

it('says what happened to a read and to commands that failed', async () => {
  expect(text(await follow('kubectl get pods'))).toMatch(
    /^kubectl sends GET \/api\/v1\/namespaces\/default\/pods to .*\n.*a read changes nothing\.\nkubectl prints the response\.$/,
  );
  expect(text(await follow('kubectl get pod nope'))).toMatch(
    /\n! .* returns 404: .*\n! kubectl prints “Error from server \(NotFound\)/,
  );
  expect(text(await follow('kubectl create deployment web --image=nginx'))).toMatch(
    /\n! .* returns 409: .*\n! .*already exists”$/,
  );
  expect(text(await follow('kubectl create configmap c --dry-run=server'))).toContain(
    'returns 201, and nothing changes in etcd.',
  );
  expect(text(await follow('kubectl frob'))).toMatch(
    /^! No request from this command reached the API server: .*unknown command/,
  );
});

it('names only the members that have the write, and a write without a majority', async () => {
  const [leader = '', ...followers] = [...model.world.members.values()]
    .sort((a, b) => Number(b.role === 'leader') - Number(a.role === 'leader'))
    .map(({ host }) => host);
  cluster.fault(`power-off ${followers[0] ?? ''}`);
  await cluster.runFor(12 * SECOND);
  const commit = (await follow('kubectl create configmap two')).find(({ part }) => part === 'etcd');
  expect(commit?.says).toContain('a majority (2 of 3)');
  expect(commit?.lines).toEqual([[leader, followers[1]]]);
  cluster.fault(`pause ${followers[1] ?? ''}/etcd`);
  const stuck = text(await follow('kubectl create configmap none --request-timeout=2s'));
  expect(stuck).toContain('\n! etcd has not committed the change');
}, 60_000);

it('says that the records of an old command are gone', () => {
  const gone = { steps: [], reason: expect.stringContaining('history is no longer stored') };
  expect(chainOfCommand(model, 'forgotten')).toEqual(gone);
  const journal = { segments: [{ start: model.world, most: 1, events: [], bytes: 0 }] };
  expect(chainOfCommand({ ...model, journal }, lastId())).toEqual(gone);
  const { list, byCause } = model.history.chains;
  expect([...byCause.values()].filter((command) => !list.includes(command))).toEqual([]);
});
