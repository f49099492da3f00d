import { beforeAll, expect, it } from 'vitest';
import { Cluster } from '../../../cluster/cluster.ts';
import { machinesOf } from '../../../cluster/machines.ts';
import { parseTopology } from '../../../cluster/topology.ts';
import { MINUTE, SECOND } from '../../../sim/env.ts';
import { createModel, foldEvent } from '../../stores/trace-store.ts';
import { answerOfGatewayApi } from '../explanations/answers/gateway.ts';
import { pathOf } from '../explanations/request-path.ts';
import { GATEWAYS, ROUTES } from '../selectors/gateways.ts';
import { actionsOf } from './actions.ts';
import { appsOf } from './apps.ts';
import { travelsOf } from './calls.ts';

/** One cluster, to which things happen one after another. */
const topology = parseTopology({ controlPlanes: 1, workers: 1, cloud: true });
const machines = machinesOf(topology).hosts;
const model = createModel();
const { world, history } = model;
const cluster = new Cluster({ topology, onTrace: (events) => events.forEach((event) => foldEvent(model, event)) });
const [GATEWAY, ROUTE] = [`${GATEWAYS}default/public`, `${ROUTES}default/shop`];

const apps = () => appsOf(world, history, machines, { namespaces: {}, believer: undefined });
const problemsOf = (key: string) =>
  apps().cards.flatMap(({ id, lines }) => (id === key ? lines.flatMap(({ text, bad }) => (bad ? text : [])) : []));
const lastVisit = (status: number) =>
  pathOf(world, history, history.answers.items.findLast((one) => one.status === status)?.cause ?? '');

async function type(seconds: number, ...lines: readonly string[]): Promise<void> {
  for (const line of lines) expect(await cluster.type(line, 2 * MINUTE)).not.toMatch(/error/i);
  await cluster.runFor(seconds * SECOND);
}

const patch = (object: string, spec: object) => `kubectl patch ${object} --type=merge -p '${JSON.stringify({ spec })}'`;

beforeAll(async () => {
  await cluster.boot();
  await type(0, 'kubectl apply -f gateway-api.yaml', 'kubectl apply -f examples/canary.yaml');
  await type(10, 'kubectl wait gateway/public --for=condition=Programmed --timeout=100s');
  const send = actionsOf(world, machines, { kind: 'object', key: GATEWAY })?.buttons[0];
  await type(6, ...(send?.commands ?? []));
});

it('leads each visit through the Gateway and its route to the Service whose pod answers', () => {
  const { rows } = apps();
  const ways = travelsOf(world, history, apps(), world.now - 6 * SECOND).map(({ way, pod }) => {
    const row = rows.find(({ lines }) => lines.some(({ pods }) => pods.some(({ uid }) => uid === pod)));
    return [...way.slice(1).map((id) => id.replace(/.*\//, '')), row?.name].join(' ');
  });
  expect(new Set(ways)).toEqual(new Set(['public shop shop-v1 shop-v1', 'public shop shop-v2 shop-v2']));
  expect(lastVisit(200)?.says).toMatch(/^It was answered by shop-v1-/);
  expect(lastVisit(200)?.steps.map(({ does }) => does)).toContain(
    'chose rule 1 of the HTTPRoute shop, and the Service shop-v1',
  );
});

it('tells the errors of the Gateway from those of a pod', async () => {
  const failing = {
    containers: [
      { name: 'shop', image: 'hashicorp/http-echo:1.0.0', args: ['-listen=:80', '-text=x', '-status-code=503'] },
    ],
  };
  await type(12, patch('deployment/shop-v2', { template: { spec: failing } }));
  expect(lastVisit(503)?.says).toMatch(/^It reached shop-v2-.*, and the program there answered with the error 503/);
  await type(6, patch('service/shop-v2', { ports: [{ port: 80, targetPort: 81 }] }));
  expect(lastVisit(502)?.says).toMatch(/^The Gateway public answered 502: the endpoint \S+:81 of the Service shop-v2/);
  await type(6, 'kubectl delete service shop-v2');
  expect(lastVisit(500)?.says).toBe('The Gateway public answered 500: the Service shop-v2 does not exist.');
});

it('says why a route or a Gateway serves nothing', async () => {
  await type(2, patch('httproute/shop', { parentRefs: [{ name: 'public', sectionName: 'web' }] }));
  expect(problemsOf(ROUTE)[0]).toBe('Not accepted: The Gateway public has no listener web');
  expect(lastVisit(404)).toMatchObject({
    bad: true,
    says: expect.stringContaining('no HTTPRoute matches shop.example/'),
  });
  await type(1, patch('httproute/shop', { parentRefs: [{ name: 'private' }] }));
  expect(problemsOf(ROUTE)).toEqual(['The Gateway private does not exist']);
  await type(1, patch('gateway/public', { gatewayClassName: 'nginx' }));
  expect(answerOfGatewayApi(world, GATEWAY)).toMatchObject({
    bad: true,
    says: 'The GatewayClass nginx does not exist.',
  });
});
