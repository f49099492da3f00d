import { beforeAll, describe, expect, it } from 'vitest';
import { Cluster } from '../../cluster/cluster.ts';
import { machinesOf } from '../../cluster/machines.ts';
import { parseTopology } from '../../cluster/topology.ts';
import { must } from '../../lib/assert.ts';
import type { Call } from '../../observe/model/call-graph.ts';
import { callGraphOf } from '../../observe/selectors/call-graph.ts';
import { callsOfRequest } from '../../observe/selectors/request-calls.ts';
import { MINUTE, SECOND } from '../../sim/env.ts';
import { worldAt } from '../stores/journal.ts';
import { foldPicture, pictureAt, recordsBetween } from '../stores/past.ts';
import { createModel, foldEvent } from '../stores/trace-store.ts';
import { addressesOfVisits, exampleNamed, setUpCommands, visitCommands } from './examples.ts';

/** The examples take turns on one cluster. */
const topology = parseTopology({ controlPlanes: 1, workers: 2, controlPlaneNodes: false, cloud: true });
const model = createModel();
const scene = { world: model.world, machines: machinesOf(topology).hosts };
const cluster = new Cluster({ topology, onTrace: (events) => events.forEach((event) => foldEvent(model, event)) });

beforeAll(() => cluster.boot());

async function run(lines: string, seconds = 0): Promise<void> {
  // The shell takes all that follows `fault` as its arguments.
  for (const line of lines.split(/(?<=heal all); /))
    expect(await cluster.type(line, 3 * MINUTE)).not.toMatch(/^error|usage:/im);
  await cluster.runFor(seconds * SECOND);
}

/** Replaces the previous example, and lets the new one have traffic for so many seconds. */
async function setUp(name: string, seconds: number): Promise<string> {
  const example = must(exampleNamed(name));
  const { visits } = example;
  await run('fault heal all; visit stop all; kubectl delete deployments,netpol,pods --all --now');
  await run('kubectl delete services --field-selector metadata.name!=kubernetes');
  for (const [path, text] of Object.entries((await example.loadFiles?.()) ?? {})) await cluster.save(path, text);
  for (const line of setUpCommands(example)) await run(line);
  await run('kubectl wait deployments --all -A --for=condition=Available --timeout=120s');
  await cluster.runUntil(() => visits === undefined || addressesOfVisits(scene, visits).length > 0, 2 * MINUTE);
  if (visits) await cluster.runFor(20 * SECOND);
  for (const line of visits ? visitCommands(scene, visits) : []) await run(line);
  await cluster.runFor(seconds * SECOND);
  return (visits && addressesOfVisits(scene, visits)[0]?.url) ?? '';
}

/** `shop → redis` */
const nameOf = (id: string): string => id.replace(/\S*\//g, '').replace(' ', ' → ');
const calls = (): Record<string, Call> =>
  Object.fromEntries(callGraphOf(model.world).calls.map((call) => [nameOf(call.id), call]));
const call = (name: string): Call => must(calls()[name]);
const names = (): string[] => Object.keys(calls()).sort();
const troubled = (): string[] => names().filter((name) => call(name).trouble !== undefined);
const partyOf = (name: string) => callGraphOf(model.world).parties.find((party) => party.name === name);
const about = (value: number): unknown => expect.toSatisfy((got: number) => Math.abs(got / value - 1) < 0.1);

/** The calls that one of a call's bad requests passed. */
function passedBy(name: string): string[] {
  const passed = callsOfRequest(model.world, model.history, must(call(name).trouble?.request));
  expect(passed.filter(({ began, ended = Infinity }) => ended < began)).toEqual([]);
  return passed.map(({ id, failed }) => `${nameOf(id)}${failed ? ' failed' : ''}`);
}

/** What a call shows once a second. */
async function watch<T>(name: string, seconds: number, read: (call: Call) => T): Promise<T[]> {
  const seen = new Set<T>();
  for (let second = 0; second < seconds; second++) {
    await cluster.runFor(SECOND);
    seen.add(read(call(name)));
  }
  return [...seen];
}

describe('checkout', () => {
  const ALL = ['shop → payments', 'shop → redis', 'visitors → shop'];
  let url = '';

  it('has three calls with steady figures, and no probes or DNS queries', async () => {
    url = await setUp('checkout', 20);
    expect(names()).toEqual(ALL);
    expect(troubled()).toEqual([]);
    expect(call('shop → redis')).toMatchObject({ rate: about(2), service: '/registry/services/specs/default/redis' });
    expect(call('shop → redis').latency).toBeLessThan(5_000);
    expect(await watch('shop → payments', 20, ({ rate }) => rate)).toEqual([1]);
    expect(await watch('visitors → shop', 10, ({ rate }) => rate)).toEqual([2]);
  });

  it.each(['latency 3s', 'partition'])('times out under %s, which visitors get as a late 503', async (fault) => {
    await run(`fault ${fault} deploy/shop -> svc/payments`, 5);
    expect(call('shop → payments').trouble).toMatchObject({ kind: 'timeout', share: 1, after: about(2 * SECOND) });
    expect(call('visitors → shop').trouble).toMatchObject({ kind: 'status', status: 503, after: about(2 * SECOND) });
    expect(passedBy('visitors → shop')).toEqual(['visitors → shop failed', 'shop → payments failed']);
    await run('fault heal all', 5);
    expect(await watch('shop → payments', 20, ({ trouble }) => trouble)).toEqual([undefined]);
  });

  it('shows the past as it was, by a jump and by a replay', async () => {
    await run('fault http-error 500 50% svc/payments', 15);
    expect(call('shop → payments').trouble).toMatchObject({ kind: 'status', status: 500 });
    const [at, graph] = [model.world.now, callGraphOf(model.world)];
    await run('fault heal all', 20);
    expect(callGraphOf(worldAt(model.journal, at))).toEqual(graph);
    const picture = pictureAt(model, at - 5 * SECOND, 1);
    const records = recordsBetween(model, at - 5 * SECOND, at);
    expect(new Set(records.map(({ source, seq }) => `${source} ${seq}`)).size).toBe(records.length);
    for (const record of records) foldPicture(picture, record);
    expect(callGraphOf({ ...picture.world, now: at })).toEqual(graph);
  });

  it('names a silent Redis, failed lookups and a Service without endpoints', async () => {
    await run('fault pause deploy/redis', 5);
    expect(call('shop → redis').trouble).toMatchObject({ kind: 'timeout', after: about(SECOND) });
    await run('fault heal all; fault dns-error servfail deploy/shop', 8);
    expect(call('shop → redis').trouble).toMatchObject({ kind: 'lookup' });
    await run('fault heal all; kubectl scale deploy/payments --replicas=0', 15);
    expect(call('shop → payments').trouble).toMatchObject({ kind: 'refused', noEndpoints: true });
    expect(names()).toEqual(ALL);
  });

  it('follows a traffic spike, and keeps its calls without traffic and through a rollout', async () => {
    await run(`visit ${url} every 20ms`, 5);
    expect(call('shop → redis').rate).toEqual(about(50));
    await run('visit stop all; kubectl rollout restart deploy/shop', 20);
    expect(ALL.map(call)).toEqual(ALL.map(() => expect.toSatisfy(({ rate, trouble }: Call) => rate === 0 && !trouble)));
  });

  it('counts the laptop’s requests as visitors, also through a port-forward', async () => {
    await run('kubectl port-forward deploy/shop 8080:80 &', 2);
    for (const address of [url, 'localhost:8080']) {
      await run(`curl -s ${address}`, 1);
      expect(call('visitors → shop').rate).toBeGreaterThan(0);
      expect(call('visitors → shop').trouble).toBeUndefined();
      await cluster.runFor(20 * SECOND);
    }
  });

  it('includes other namespaces, the internet, self-calls and names that lead nowhere', async () => {
    const urls = 'example.com shop shop.default nowhere';
    const loop = `while true; do for u in ${urls}; do wget -q -T 1 -O /dev/null http://$u; done; sleep 1; done`;
    await run(`kubectl create namespace far; kubectl run probe -n far --image=busybox:1.37 -- sh -c '${loop}'`, 20);
    await run('kubectl exec deploy/redis -- redis-cli -h redis ping', 1);
    expect(names()).toEqual(expect.arrayContaining(['probe → example.com', 'probe → shop', 'redis → redis']));
    expect(call('redis → redis').trouble).toBeUndefined();
    expect(partyOf('probe')).toMatchObject({ kind: 'workload', namespace: 'far' });
    expect(partyOf('example.com')?.kind).toBe('internet');
    expect(callGraphOf(model.world).parties.flatMap(({ name, isMissing }) => (isMissing ? name : []))).toEqual([
      'nowhere',
    ]);
    expect(call('probe → nowhere').trouble?.kind).toBe('lookup');
    await run('kubectl delete pod probe -n far --now; kubectl delete namespace far; kubectl delete deploy/redis');
    expect(names()).toEqual(['shop → payments', 'visitors → shop']);
  });
});

it('a NetworkPolicy blocks one of two callers', async () => {
  await setUp('network-policy', 10);
  await run('kubectl apply -f examples/policy.yaml', 5);
  expect(names()).toEqual(['frontend → api', 'intruder → api']);
  expect(troubled()).toEqual(['intruder → api']);
  expect(await watch('intruder → api', 10, ({ trouble }) => trouble?.kind)).toEqual(['blocked']);
  expect(passedBy('intruder → api')).toEqual(['intruder → api failed']);
});

it('a Gateway splits its requests between two versions', async () => {
  await setUp('canary', 20);
  expect(partyOf('public')?.kind).toBe('gateway');
  expect(names()).toEqual(['public → shop-v1', 'public → shop-v2', 'visitors → public']);
  expect(names().map((name) => call(name).rate)).toEqual([3.6, 0.4, 4].map(about));
  await run('kubectl scale deploy/shop-v2 --replicas=0', 20);
  expect(call('public → shop-v2').trouble).toMatchObject({ noEndpoints: true, share: 1 });
  expect(await watch('visitors → public', 15, ({ trouble }) => trouble?.status)).toEqual([503]);
  await run('kubectl delete gateway public');
});

it('an Ingress stands for its controller', async () => {
  await setUp('ingress', 10);
  expect(partyOf('sites')?.kind).toBe('ingress');
  expect(troubled()).toEqual([]);
  expect(call('sites → blog').service).toBe('/registry/services/specs/default/blog');
  await run('fault latency 2s svc/blog', 3);
  expect(call('sites → blog').trouble?.kind).toBe('waiting');
  await cluster.runFor(5 * SECOND);
  expect(call('sites → blog').trouble).toMatchObject({ kind: 'slow', after: about(4 * SECOND) });
  await run('fault heal all; kubectl scale deploy/blog --replicas=0', 25);
  expect(troubled()).toEqual(['sites → blog', 'visitors → sites']);
  expect(passedBy('sites → blog')).toEqual(['visitors → sites failed', 'sites → blog failed']);
  await run('kubectl delete ingress sites');
});

it('all eleven services of Online Boutique get traffic, and its steps show who suffers', async () => {
  await setUp('boutique', 5);
  const step = async (label: string, seconds: number): Promise<void> => {
    const { commands } = must(exampleNamed('boutique')?.steps.find((step) => step.label === label));
    await run(commands(scene).join('; '), seconds);
  };
  const called = callGraphOf(model.world).calls.filter(({ rate }) => rate > 0);
  expect(new Set(called.map(({ to }) => to)).size).toBe(11);
  expect(troubled()).toEqual([]);
  await step('Stop the ads', 20);
  expect(troubled()).toEqual(['frontend → adservice']);
  await step('Stop Redis', 10);
  expect(passedBy('checkoutservice → cartservice').map((name) => name.split(' ')[0])).toEqual([
    'visitors',
    'frontend',
    'checkoutservice',
    'cartservice',
  ]);
  await step('Start both', 20);
  expect(await watch('cartservice → redis-cart', 15, ({ trouble }) => trouble)).toEqual([undefined]);
  await step('Slow the catalog', 10);
  expect(call('frontend → productcatalogservice').trouble?.kind).toBe('slow');
});
