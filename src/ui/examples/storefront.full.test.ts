import { beforeAll, expect, it } from 'vitest';
import { Cluster } from '../../cluster/cluster.ts';
import { machinesOf } from '../../cluster/machines.ts';
import { parseTopology } from '../../cluster/topology.ts';
import { must } from '../../lib/assert.ts';
import { podsInApi } from '../../observe/model/pods.ts';
import { browserOf } from '../../observe/selectors/browser.ts';
import { MINUTE, SECOND } from '../../sim/env.ts';
import { createModel, foldEvent } from '../stores/trace-store.ts';
import { addressesOfVisits, exampleNamed, ROLL_OUT, setUpCommands } from './examples.ts';

/** The examples take turns on one cluster. */
const topology = parseTopology({ controlPlanes: 1, workers: 2, controlPlaneNodes: false, cloud: true });
const model = createModel();
const scene = { world: model.world, machines: machinesOf(topology).hosts };
const cluster = new Cluster({ topology, onTrace: (events) => events.forEach((event) => foldEvent(model, event)) });
const type = (line: string) => cluster.type(line, 2 * MINUTE);

beforeAll(() => cluster.boot());

async function setUp(name: string) {
  const example = must(exampleNamed(name));
  await type('kubectl delete deployments --all --cascade=foreground');
  for (const line of setUpCommands(example)) expect(await type(line)).not.toMatch(/error|docker:|simulate/i);
  await type('kubectl wait deployments --all --for=condition=Available --timeout=90s');
  await cluster.runFor(10 * SECOND);
  const { url } = must(addressesOfVisits(scene, must(example.visits))[0]);
  async function step(label: string, seconds: number): Promise<void> {
    for (const line of must(example.steps.find((each) => each.label === label)).commands(scene)) await type(line);
    await cluster.runFor(seconds * SECOND);
  }
  return { url, step };
}

/** The headings of one load a second. A failed load gives its error instead. */
async function watch(url: string, seconds: number): Promise<string[]> {
  const headings: string[] = [];
  for (let i = 0; i < seconds; i++) {
    const output = await type(`curl -sSf ${url}`);
    headings.push(/<h1>(.*)<\/h1>/.exec(output)?.[1] ?? output);
    await cluster.runFor(SECOND);
  }
  return headings;
}

it('the opening names its Pod, sells, and shows both versions during a rollout that fails no request', async () => {
  const { url } = await setUp('opening');
  expect(await type(`curl -s ${url}`)).toMatch(
    /The Shop 1\.0<\/h1>.*Basket: 0\..*came from <b>shop-\w+-\w{5}<[^\n]*\n?$/s,
  );
  const bought = await type(`curl -si -d item=Tea ${url}buy`);
  const seller = must(/location: \/\?note=Tea\+added\+by\+([\w-]+)\./i.exec(bought)?.[1]);
  expect(await type(`kubectl exec ${seller} -- curl -s localhost`)).toContain('Basket: 1.');

  await type(ROLL_OUT);
  const headings: string[] = [];
  let secondsWithBoth = 0;
  for (let second = 0; second < 30; second++) {
    headings.push(...(await watch(url, 1)));
    const serving = podsInApi(model.world).filter(
      ({ namespace, shape }) => namespace === 'default' && shape === 'running',
    );
    if (new Set(serving.map(({ revision }) => revision)).size === 2) secondsWithBoth++;
  }
  expect(new Set(headings)).toEqual(new Set(['The Shop 1.0', 'The Shop 2.0']));
  expect(secondsWithBoth).toBeGreaterThanOrEqual(10);
  expect(secondsWithBoth).toBeLessThanOrEqual(20);
  // A power cut is only as visible after the rollout if each worker still has its share.
  expect((await type('kubectl get pods -o wide')).match(/worker-1/g)).toHaveLength(3);
});

it('the readiness probe keeps the broken version from visitors', async () => {
  const { url, step } = await setUp('rolling-update');
  await step('Roll out broken 3.0', 15);
  expect(new Set(await watch(url, 8))).toEqual(new Set(['The Shop 1.0']));
  const broken = must(/^(\S+) +0\/1 +Running/m.exec(await type('kubectl get pods'))?.[1]);
  expect(await type(`kubectl exec ${broken} -- curl -si localhost`)).toMatch(/^HTTP\S+ 500.*The Shop 3\.0/s);
});

it('the checkout needs payments, and the basket outlives the shop’s Pods but not that of Redis', async () => {
  const { url, step } = await setUp('checkout');
  await type(`curl -s -d item=Tea ${url}buy; curl -s -d item=Cocoa ${url}buy`);
  expect(await type(`curl -s ${url}checkout`)).toMatch(/Basket: 2<.*Payment approved by payments-/s);

  await step('Stop payments', 5);
  expect(browserOf(model).address).toBe(`${url}checkout`);
  expect(await type(`curl -si ${url}checkout`)).toMatch(/^HTTP\S+ 503.*can't take payments/s);
  expect(await type('kubectl logs -l app=shop')).toContain('checkout failed: payments:80: connection refused');

  await step('Restart the shop', 20);
  expect(await type(`curl -s ${url}`)).toContain('Basket: 2 ');
  await step('Delete Redis', 15);
  expect(await type(`curl -s ${url}`)).toContain('Basket: 0 ');
});
