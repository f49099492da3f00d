import { beforeAll, expect, it } from 'vitest';
import { Cluster, DEFAULT_EPOCH } from '../../cluster/cluster.ts';
import { machinesOf } from '../../cluster/machines.ts';
import { parseTopology } from '../../cluster/topology.ts';
import { MINUTE, SECOND } from '../../sim/env.ts';
import { createModel, foldEvent } from '../stores/trace-store.ts';
import { explain } from '../../explain/questions/index.ts';
import { pathOf } from '../../explain/request-path.ts';
import { GATEWAYS, ROUTES } from '../../observe/selectors/gateways.ts';
import { freshAt, headlineOf } from '../../explain/headline/index.ts';
import { actionsOf } from '../selectors/command-lines.ts';
import { appsOf } from './apps.ts';
import { travelsOf } from './travels.ts';

/** One cluster, to which things happen one after another. */
const topology = parseTopology({ controlPlanes: 1, workers: 1, controlPlaneNodes: false, cloud: true });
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
const stateOf = (key: string) => explain({ world, history, epoch: DEFAULT_EPOCH }, { kind: 'object', key }, 'state');
const story = () => headlineOf({ world, history, now: cluster.now, epoch: DEFAULT_EPOCH, fresh: freshAt(1) });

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
  expect(lastVisit(200)?.says).toMatch(/^It was served by shop-v1-/);
  expect(lastVisit(200)?.steps.map(({ does }) => does)).toContain(
    'matched rule 1 of HTTPRoute shop and chose Service shop-v1',
  );
});

it('tells the errors of the Gateway from those of a pod', async () => {
  const failing = {
    containers: [
      { name: 'shop', image: 'hashicorp/http-echo:1.0.0', args: ['-listen=:80', '-text=x', '-status-code=503'] },
    ],
  };
  await type(12, patch('deployment/shop-v2', { template: { spec: failing } }));
  expect(lastVisit(503)?.says).toMatch(/^It reached shop-v2-.*, but the app returned error 503/);
  await type(6, patch('service/shop-v2', { ports: [{ port: 80, targetPort: 81 }] }));
  expect(lastVisit(502)?.says).toMatch(/^Gateway public returned 502: the endpoint \S+:81 of the Service shop-v2/);
  expect(story().says).toBe('HTTPRoute shop sends requests to Service shop-v2, which is not responding.');
  await type(6, 'kubectl delete service shop-v2');
  expect(lastVisit(500)?.says).toBe('Gateway public returned 500: the Service shop-v2 does not exist.');
});

it('knows the node ports of a Gateway, and curl takes an address for each name', async () => {
  const port = await cluster.type('kubectl -n gateway-system get svc -o jsonpath={.items[0].spec.ports[0].nodePort}');
  const host = `shop.example:${port.trim()}`;
  const resolve = `--resolve ${host}:10.0.0.21`;
  await type(0, patch('httproute/shop', { rules: [{ backendRefs: [{ name: 'shop-v1', port: 80 }] }] }), 'sleep 1');
  const curl = `curl -s --resolve ${host}:10.0.0.11 ${resolve} --resolve other.example:80:10.0.0.11 -w %{remote_ip} ${host}`;
  expect(await cluster.type(curl)).toMatch(/^shop v1\n10.0.0.21/);
  await type(1, `visit ${resolve} http://${host}/ every 1s`);
  expect(apps().wayOf(`http://${host}/`).at(-1)).toBe(GATEWAY);
  await type(0, `visit stop http://${host}/`);
});

it('ends a request that a route leads back to its Gateway', async () => {
  const name = await cluster.type('kubectl -n gateway-system get svc -o jsonpath={.items[0].metadata.name}');
  const loop = {
    apiVersion: 'gateway.networking.k8s.io/v1',
    kind: 'HTTPRoute',
    metadata: { name: 'loop', namespace: 'gateway-system' },
    spec: {
      parentRefs: [{ name: 'public', namespace: 'default' }],
      hostnames: ['loop.example'],
      rules: [{ backendRefs: [{ name: name.trim(), port: 80 }], timeouts: { request: '200ms' } }],
    },
  };
  const listener = { name: 'http', protocol: 'HTTP', port: 80, allowedRoutes: { namespaces: { from: 'All' } } };
  await type(
    1,
    patch('gateway/public', { listeners: [listener] }),
    `echo '${JSON.stringify(loop)}' | kubectl apply -f -`,
  );
  const answer = await cluster.type('curl -si -H Host:loop.example 203.0.113.100');
  await type(0, 'kubectl -n gateway-system delete httproute loop');
  expect(answer).toMatch(/^HTTP\/1.1 508 [^]*loop/);
});

it('does not trust the status of a Gateway whose controller is gone', async () => {
  await type(8, 'kubectl -n gateway-system scale deployment gateway-controller --replicas=0');
  const [problems, answer] = [problemsOf(GATEWAY), stateOf(GATEWAY)];
  await type(10, 'kubectl -n gateway-system scale deployment gateway-controller --replicas=1');
  expect(problems).toEqual(['Its controller has no Ready Pods']);
  expect(answer).toMatchObject({ bad: true, says: 'Its controller has no Ready Pods.' });
  expect(stateOf(GATEWAY)).toMatchObject({ bad: false, says: 'It accepts requests at 203.0.113.100.' });
  await type(1, 'fault power-off worker-1');
  const whileOff = stateOf(GATEWAY);
  await type(60, 'fault power-on worker-1');
  expect(whileOff).toMatchObject({ bad: true, says: expect.stringContaining("1 of them can't respond") });
});

it('says why a route or a Gateway serves nothing', async () => {
  await type(2, patch('httproute/shop', { parentRefs: [{ name: 'public', sectionName: 'web' }] }));
  expect(problemsOf(ROUTE)[0]).toBe('Not accepted: The Gateway public has no listener web');
  expect(lastVisit(404)).toMatchObject({
    bad: true,
    says: expect.stringContaining('no HTTPRoute matches shop.example/'),
  });
  await type(1, patch('httproute/shop', { parentRefs: [{ name: 'private' }] }));
  expect(problemsOf(ROUTE)).toEqual(['Gateway private does not exist']);
  await type(1, patch('gateway/public', { gatewayClassName: 'nginx' }));
  expect(stateOf(GATEWAY)).toMatchObject({ bad: true, says: 'GatewayClass nginx does not exist.' });
  await type(1, 'kubectl delete gatewayclass kubarium');
  expect(stateOf(GATEWAY)?.details?.[0]).toContain('kubectl -n gateway-system rollout restart');
});
