// The status line and Why? during faults on Pods. The faults take turns on one shop, which calls payments and Redis.
import { afterEach, beforeAll, expect, it } from 'vitest';
import { DEFAULT_EPOCH } from '../cluster/cluster.ts';
import { must } from '../lib/assert.ts';
import { hitsOfFault } from '../observe/model/fault-hits.ts';
import { SECOND } from '../sim/env.ts';
import { trafficOn } from '../ui/inspector/traffic.ts';
import { causeOf } from './headline/headline.ts';
import { freshAt, headlineOf } from './headline/index.ts';
import { Watched } from './headline/watched.testing.ts';
import { asked, podsOfApp } from './questions/asked.testing.ts';

const CHECKOUT = 'http://203.0.113.100/checkout';
let run: Watched;

const wait = (seconds: number) => run.cluster.runFor(seconds * SECOND);
const inject = (command: string) => run.cluster.type(`fault ${command}`);
const blamed = (about: string): string | undefined => asked(run, about).origin?.command;
const patchShop = (container: object) =>
  run.type(
    `kubectl patch deployment shop -p '${JSON.stringify({ spec: { template: { spec: { containers: [{ name: 'shop', ...container }] } } } })}'`,
    'kubectl rollout status deployment/shop',
  );

/** Waits for the status line, which must name the fault as its Why? does. */
async function expectCause(command: string, text: RegExp, seconds?: number): Promise<void> {
  await inject(command);
  const { origin, subject, bad } = await run.until(text, seconds);
  expect([bad, origin?.command, asked(run, must(subject)).origin?.command]).toEqual([true, command, command]);
}

beforeAll(async () => {
  run = await Watched.boot({ controlPlanes: 1, workers: 2, controlPlaneNodes: false, cloud: true });
  await run.type(
    'docker push storefront/images/shop-1.1.yaml; docker push storefront/images/payments-1.0.yaml',
    'kubectl apply -f storefront/checkout.yaml',
    'kubectl run client --image=nginx',
  );
  await run.until(/^All is well. Load balancer .* 3 Pods/, 90);
});

afterEach(async () => {
  await inject('heal all');
  await wait(3);
});

it('explains a load of the browser without any visitors, until the fault is resized', async () => {
  await inject('latency 3s svc/payments');
  await run.type(`open ${CHECKOUT}`);
  await run.until(
    /^Requests to \/checkout are failing with 503, although every Pod is Ready. shop gives up on payments after 2 s.$/,
  );
  expect(['service payments', 'deployment shop'].map(blamed)).toEqual(Array(2).fill('latency 3s svc/payments'));
  expect(asked(run, 'deployment redis').bad).toBe(false);
  const { clients, servers } = hitsOfFault(run.model.history, '1');
  expect(podsOfApp(run, 'shop').map(({ metadata }) => metadata?.uid)).toContain(clients[0]);
  expect(podsOfApp(run, 'payments').map(({ metadata }) => metadata?.uid)).toContain(servers[0]);

  await inject('resize 1 4s');
  expect(run.headline.bad).toBe(false);
  await run.type(`open ${CHECKOUT}`);
  const headline = await run.until(/gives up/);
  // A proof leaves out the command that injected the fault.
  expect(headline.origin?.command).toBe('latency 3s svc/payments');
  expect(causeOf(headline)).toContain('latency 4s');
});

it('raises no alarm about a harmless fault, and never blames it for another failure', async () => {
  await run.type(`visit ${CHECKOUT} every 1s`);
  await inject('latency 100ms deploy/shop -> svc/payments');
  await wait(15);
  expect(run.headline).toMatchObject({ topic: 'fault', bad: false });
  const moment = { ...run.model, now: run.cluster.now, epoch: DEFAULT_EPOCH, fresh: freshAt(1) };
  expect(headlineOf({ ...moment, hidesDiagnosis: true }).topic).toBe('calm');
  await inject('slow deploy/redis 2x');
  await expectCause('partition svc/redis', /shop gives up on redis after 1 s/);
  await wait(5);
  expect(trafficOn(run.model.history, run.cluster.now, 'worker-1', 'worker-2').lost).toBe(0);
  await inject('heal partition');
  await run.type('kubectl scale deployment redis --replicas=0');
  await wait(6);
  expect(run.headline.origin?.command).toBe('kubectl scale deployment redis --replicas=0');
  await run.type('kubectl scale deployment redis --replicas=1', 'kubectl rollout status deployment/redis');
});

it.each([
  ['latency 800ms svc/payments', /are slow.* Packets between shop and payments are delayed by 800 ms/],
  ['http-error 503 30% svc/payments', /^Some requests .* A fault answers requests from shop to payments with 503/],
  ['http-error 429 100% svc/shop', /failing with 429.* A fault answers requests to shop with 429/],
  ['dns-error deploy/shop -> svc/payments', /shop can't resolve payments/],
  ['latency 4s svc/shop', /getting no response.* Packets to shop are delayed by 4 s/],
  ['slow deploy/redis 1000x', /because redis is slowed down/],
])('names %s', (command, text) => expectCause(command, text));

it('says that a paused container is silent rather than that it returned an error', async () => {
  const { spec, status } = must(podsOfApp(run, 'redis')[0]);
  const id = status?.containerStatuses?.[0]?.containerID?.replace(/.*\//, '');
  await expectCause(
    `pause ${spec?.nodeName}/${id}`,
    /shop gives up on redis after 1 s, because Pod redis-\S+ is paused/,
  );
});

it('leads from a Service without endpoints back to a kill, even after the containers have restarted', async () => {
  await run.until(/^All is well/);
  await inject('kill deploy/shop');
  const named = new Set<string | undefined>();
  for (let second = 0; second < 8; second++) {
    await wait(1);
    if (run.headline.bad) named.add(run.headline.origin?.command);
  }
  expect([...named]).toEqual(['kill deploy/shop']);
  await wait(15);
});

it('names the chaos monkey, whose command a proof leaves out', async () => {
  const command = 'monkey deploy/redis only pause seed 1';
  await expectCause(command, /shop gives up on redis/);
  expect(causeOf(run.headline)).toMatch(/^Cause: the chaos monkey \(redis-\S+ is paused, at /);
});

it('leads from a probe that checks a dependency back to the fault', async () => {
  await patchShop({ readinessProbe: { httpGet: { path: '/checkout', port: 80 }, periodSeconds: 2 } });
  await wait(15);
  await expectCause(
    'latency 2s svc/payments',
    /3 shop Pods are running but not Ready. The readiness probe depends on payments/,
  );
  expect(['service shop', 'deployment shop'].map(blamed)).toEqual(Array(2).fill('latency 2s svc/payments'));
});

it.each([
  ['latency 3s pod/client -> svc/payments', /couldn't connect/],
  ['dns-error pod/client', /couldn't resolve the name payments/],
])('explains a command that fails with %s, until the heal', async (command, text) => {
  await run.type('visit stop all');
  await run.until(/^All is well/, 90);
  await inject(command);
  await run.cluster.type('kubectl exec client -- curl -m 2 payments');
  expect((await run.until(text)).origin?.command).toBe(command);
  await inject('heal all');
  expect(run.text).not.toMatch(text);
});

it('leads from an OOM kill back to the leak', async () => {
  await run.type('kubectl set resources deployment payments --limits=memory=200Mi');
  await run.type('kubectl rollout status deployment/payments');
  await inject('memory-leak 50Mi/s deploy/payments');
  await wait(15);
  const { details, origin } = asked(run, 'deployment payments');
  expect(origin?.command).toBe('memory-leak 50Mi/s deploy/payments');
  expect(details).toContain('It has a memory leak.');
});

it('leads from an autoscaler back to Slow CPU', async () => {
  await run.type(
    'kubectl set resources deployment redis --requests=cpu=10m',
    'kubectl rollout status deployment/redis',
  );
  await run.type('kubectl autoscale deployment redis --cpu=80% --max=2', 'visit http://203.0.113.100/ every 200ms');
  await inject('slow deploy/redis 100x');
  await wait(45);
  const { details, origin } = asked(run, 'horizontalpodautoscaler redis');
  expect(origin?.command).toBe('slow deploy/redis 100x');
  expect(details).toContain('Slow CPU makes the same work take more CPU time.');
});

it('leads from an eviction and from memory pressure back to the leak', async () => {
  await run.type('visit stop all');
  // The leak slows down near the end, so that the kubelet acts before the OOM killer does.
  await inject('memory-leak 1000Mi/s pod/client');
  await wait(7);
  await inject(`resize ${[...run.model.world.faults.keys()].join()} 5Mi/s`);
  expect((await run.until(/MemoryPressure/, 120)).origin?.command).toBe('memory-leak 1000Mi/s pod/client');
  await wait(2);
  expect(asked(run, 'pod client')).toMatchObject({ bad: true, origin: { command: 'memory-leak 1000Mi/s pod/client' } });
});
