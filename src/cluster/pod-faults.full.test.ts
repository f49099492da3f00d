import { afterEach, beforeAll, expect, test } from 'vitest';
import { sceneOf } from '../explain/faults/aim.ts';
import { podSpec, Watched, workload } from '../explain/headline/watched.testing.ts';
import { SECOND } from '../sim/env.ts';
import { describeFault } from '../faults/index.ts';
import { Cluster } from './cluster.ts';

const TOPOLOGY = { controlPlanes: 1, workers: 2, controlPlaneNodes: false } as const;

let run: Watched;
const type = (line: string) => run.cluster.type(line);
const wait = (seconds: number) => run.cluster.runFor(seconds * SECOND);

const check = (command: string) => run.cluster.kernel.faults.check(command);

async function fault(command: string) {
  check(command);
  run.cluster.fault(command);
  await wait(0.01);
}

/** The status and the whole seconds of a request from a client's Pod. */
async function call(client: string, url: string) {
  const output = await type(
    `kubectl exec deploy/${client} -- curl -sk -m 5 -o /dev/null -w '=%{http_code} %{time_total}' ${url}`,
  );
  const [, status, seconds] = /=(\d+) (\d+)/.exec(output) ?? [];
  return `${status} in ${seconds}s`;
}

const ready = (name: string) => type(`kubectl get deploy ${name} -o jsonpath='{.status.readyReplicas}'`);
const active = () => [...run.model.world.faults.values()];
const FAST = '200 in 0s';
const TIMEOUT = '000 in 5s';

beforeAll(async () => {
  run = await Watched.boot(TOPOLOGY);
  const probe = { httpGet: { port: 80 }, periodSeconds: 1 };
  const api = podSpec({ readinessProbe: probe, resources: { limits: { memory: '64Mi' } } });
  await run.apply(
    workload('Deployment', 'api', api, { replicas: 2 }),
    workload('Deployment', 'web', podSpec({})),
    workload('Deployment', 'other', podSpec({})),
    workload('Deployment', 'redis', podSpec({ image: 'redis:7' })),
    workload('Deployment', 'php', podSpec({ image: 'registry.k8s.io/hpa-example' })),
  );
  await run.type(
    'kubectl expose deploy api --port 80',
    'kubectl expose deploy api --port 80 --name api-too',
    'kubectl expose deploy other --port 80',
    'kubectl expose deploy php --port 80',
    'kubectl expose deploy redis --port 6379',
    'kubectl wait deploy --all --for=condition=Available --timeout=90s',
    'sleep 3',
  );
});

afterEach(async () => {
  await fault('heal all');
  await type('kubectl rollout status deploy/api');
  await wait(3);
  expect(await call('web', 'api')).toBe(FAST);
});

test("a fault on an arrow spares other callers, other Services and the kubelet's probes", async () => {
  await fault('partition deploy/web -> svc/api');
  expect(await call('web', 'api')).toBe(TIMEOUT);
  expect([await call('other', 'api'), await call('web', 'other'), await call('web', 'api-too')]).toEqual([
    FAST,
    FAST,
    FAST,
  ]);
  expect(await ready('api')).toContain('2');
});

test("a slow Service delays every caller and follows its new Pods, but not the Pods' own calls", async () => {
  await fault('latency 1s svc/api');
  await run.type('kubectl rollout restart deploy/api', 'kubectl rollout status deploy/api', 'sleep 3');
  // The SYN and the request are each delayed once.
  expect([await call('web', 'api'), await call('other', 'api')]).toEqual(['200 in 2s', '200 in 2s']);
  expect(await call('api', 'other')).toBe(FAST);
});

test('a cut workload fails its probes and leaves the endpoints, even on the same node', async () => {
  await fault('partition -l app in (api, none)');
  await wait(6);
  expect(await type('kubectl get pods -l app=api')).toMatch(/0\/1[^]*0\/1/);
  expect(await call('web', 'other')).toBe(FAST);
});

test('lost packets slow some requests down', async () => {
  await fault('loss 40% deploy/web -> deploy/api');
  const results = new Set<string>();
  for (let i = 0; i < 12; i++) results.add(await call('web', 'api'));
  expect(results).toContain(FAST);
  expect(results.size).toBeGreaterThan(1);
});

test('a share of HTTP requests gets the status, and the application never sees them', async () => {
  await fault('http-error 503 30% svc/other');
  const statuses = await type(
    `kubectl exec deploy/web -- sh -c 'for i in $(seq 200); do curl -s -o /dev/null -w "%{http_code} " other/?counted; done'`,
  );
  const errors = statuses.match(/503/g)?.length ?? 0;
  expect(errors).toBeGreaterThan(40);
  expect(errors).toBeLessThan(80);
  expect((await type('kubectl logs deploy/other')).match(/counted/g)).toHaveLength(200 - errors);
});

test('TLS and other protocols pass an HTTP fault untouched', async () => {
  await fault('http-error 500 svc/redis');
  await fault('http-error 500 svc/kubernetes');
  await run.type('kubectl exec deploy/redis -- redis-cli -h redis set /basket tea');
  expect(await type('kubectl exec deploy/redis -- redis-cli -h redis GET /basket')).toMatch(/^tea\s*$/m);
  expect(await call('web', 'https://kubernetes/version')).toBe(FAST);
});

test("DNS errors hit only the target's lookups, or only one name", async () => {
  await fault('dns-error deploy/web');
  expect([await call('web', 'api'), await call('other', 'api')]).toEqual(['000 in 0s', FAST]);
  await fault('resize dns-error timeout');
  expect(await call('web', 'api')).toMatch(/^000 in [1-9]/);
  await fault('heal all');
  await fault('dns-error svc/other');
  expect([await call('web', 'other'), await call('web', 'api')]).toEqual(['000 in 0s', FAST]);
});

test('a leak grows until the limit acts, and starts again after the restart', async () => {
  await fault('memory-leak 10Mi/s deploy/api');
  await wait(4);
  expect(await type('kubectl get pods -l app=api')).not.toContain('OOMKilled');
  await wait(30);
  const reasons = "'{range .items[*].status.containerStatuses[*]}{.lastState.terminated.reason} {.restartCount},{end}'";
  expect(await type(`kubectl get pods -l app=api -o jsonpath=${reasons}`)).toMatch(/(OOMKilled [2-9],){2}/);
  await fault('heal all');
  await run.type('kubectl rollout restart deploy/api');
});

test('a paused workload pauses its new Pods too, but a single Pod takes its fault with it', async () => {
  await fault('pause deploy/other');
  await run.type('kubectl delete pod -l app=other', 'sleep 5');
  expect(await call('web', 'other')).toMatch(/^000/);
  await fault('heal all');
  await wait(2);
  expect(await call('web', 'other')).toBe(FAST);

  const [pod] = /pod\/other-[\w-]+/.exec(await type('kubectl get pods -l app=other -o name')) ?? [];
  for (const name of ['pause', 'partition', 'memory-leak 1Ki/s', 'slow 2x']) await fault(`${name} ${pod}`);
  expect(active()).toHaveLength(4);
  await run.type(`kubectl delete ${pod}`, 'sleep 5');
  expect(active()).toEqual([]);
  expect(await call('web', 'other')).toBe(FAST);
});

test('Slow CPU stretches the work of a request', async () => {
  expect(await call('web', 'php')).toBe(FAST);
  await fault('slow deploy/php 60x');
  expect(await call('web', 'php')).toBe('200 in 2s');
});

test('kill ends every container of a workload, and no others', async () => {
  const restarts = () =>
    type("kubectl get pods -o jsonpath='{range .items[*]}{.metadata.labels.app}={..restartCount} {end}'");
  await fault('kill deploy/api');
  await wait(5);
  expect(await restarts()).toContain('api=1 api=1 other=0 php=0 redis=0 web=0');
});

test('a fault heals itself after its duration, which a resize keeps', async () => {
  await fault('latency 1s svc/api for 20s');
  await fault('pause worker-2/kubelet for 2s');
  const [{ id, healsAt = 0, at } = { id: '', at: 0 }] = active();
  expect(healsAt - at).toBe(20 * SECOND);
  await fault(`resize ${id} 2s`);
  expect(await call('web', 'api')).toBe('200 in 4s');
  expect(active()).toMatchObject([{ id, healsAt, size: '2s', text: 'Service api is 2s slower' }]);
  await run.cluster.runFor(healsAt - run.cluster.now - SECOND);
  expect(active()).toHaveLength(1);
  await wait(2);
  expect(active()).toEqual([]);
});

test('a resize with a duration sets a new deadline', async () => {
  await fault('latency 1s svc/api for 1h');
  await fault('resize latency 2s for 3s');
  expect(active()).toMatchObject([{ command: 'latency 2s svc/api for 3s' }]);
  await wait(3);
  expect(active()).toEqual([]);
});

test('a replay in one stretch has the same hash', async () => {
  const { kernel, now } = run.cluster;
  const replay = new Cluster({ topology: TOPOLOGY, inputs: kernel.inputs });
  await replay.runUntilTime(now);
  expect(replay.hash()).toBe(run.cluster.hash());
});

test('a leak without a limit grows until the kubelet evicts the Pod', async () => {
  await fault('memory-leak 980Mi/s deploy/redis');
  await wait(7.5);
  // The kubelet only looks every ten seconds, so the OOM killer would beat it to a fast leak.
  await fault('resize memory-leak 5Mi/s');
  await wait(75);
  expect(await type('kubectl get events --field-selector reason=Evicted')).toContain('low on resource: memory');
});

const REJECTED: readonly (readonly [command: string, message: string | RegExp])[] = [
  [
    'latency 1s deploy/apj',
    'Deployment "apj" not found in namespace "default"; expected one of: api, other, php, redis, web',
  ],
  ['kill deploy/coredns', 'Deployment "coredns" not found in namespace "default"; did you mean -n kube-system?'],
  ['kill sts/db', 'StatefulSet "db" not found in namespace "default", which has no StatefulSets'],
  ['pause -l app=none', 'no Pod in namespace "default" matches the selector "app=none"'],
  ['pause -l app in', /^invalid selector "app in": /],
  ['pause deploy/api -n', 'flag needs an argument: -n'],
  ['http-error 503 130% svc/api', 'the share must be between 0.0001% and 100%, not "130%"'],
  ['http-error 200 svc/api', 'the status must be between 400 and 599, not "200"'],
  ['http-error 503 api', /^"api" is not a target/],
  ['memory-leak 5Mi deploy/api', /^the rate must be a size per second/],
  ['partition deploy/web | worker-1', "worker-1 is a machine, and a fault can't mix machines with Pods"],
  ['partition ds/kube-proxy -n kube-system', /^kube-proxy uses its node's network/],
  ['power-off deploy/web', /^power-off acts on machines, not on Pods/],
  ['kill deploy/web -> svc/api', /^this fault acts on Pods, not on the calls/],
  ['kill deploy/web for 5s', 'kill is over at once, so it takes no duration'],
  ['pause deploy/web for ever', /^the time after "for" must be a duration/],
  ['dns-error deploy/web -> deploy/api', /^only Services have DNS names/],
];

test('the kernel and the page reject the same commands', () => {
  for (const [command, message] of REJECTED) {
    expect.soft(() => check(command), command).toThrow(message);
    expect.soft(() => describeFault(command, sceneOf(run.model.world)), command).toThrow(message);
  }
});
