import { beforeAll, expect, test } from 'vitest';
import { isAnswered } from '../../api/visitors.ts';
import { pathOf } from '../../explain/request-path.ts';
import { SECOND } from '../../sim/env.ts';
import { readApplication } from '../application/read.ts';
import { startApplication } from '../application/start.ts';
import { DrillRun } from '../drill-run.ts';
import { prepareEntrance } from './entrance.ts';
import { openEntries, type OpenEntries } from './entries.ts';
import { visitLines } from './lines.ts';

const object =
  (apiVersion: string, kind: string) =>
  (name: string, spec: object, annotations = {}) => ({
    apiVersion,
    kind,
    metadata: { name, annotations },
    spec,
  });
const ingress = object('networking.k8s.io/v1', 'Ingress');
const route = object('gateway.networking.k8s.io/v1', 'HTTPRoute');
const service = (name: string, spec = {}) =>
  object('v1', 'Service')(name, { selector: { app: 'web' }, ports: [{ port: 80 }], ...spec });
const deployment = (app: string, image: string, containerPort: number) =>
  object('apps/v1', 'Deployment')(app, {
    selector: { matchLabels: { app } },
    template: {
      metadata: { labels: { app } },
      spec: { nodeName: 'worker-1', containers: [{ name: app, image, ports: [{ name: 'main', containerPort }] }] },
    },
  });
const backend = (name = 'web') => ({ service: { name, port: { number: 80 } } });
const rules = (host: string, path = '/', name?: string) => [
  { host, http: { paths: [{ path, pathType: 'ImplementationSpecific', backend: backend(name) }] } },
];
const nginx = (name: string, value: string) => ({ [`nginx.ingress.kubernetes.io/${name}`]: value });
const backendRefs = [{ name: 'web', port: 80 }];

const OBJECTS = [
  deployment('web', 'nginx', 80),
  deployment('cache', 'redis', 6379),
  service('web', { sessionAffinity: 'ClientIP' }),
  service('cache', { selector: { app: 'cache' }, ports: [{ port: 6379 }] }),
  service('headless', { clusterIP: 'None', ports: [{ port: 8080, targetPort: 'main' }] }),
  service('plain', { ports: [{ port: 443, targetPort: 80 }] }),
  service('peers', { clusterIP: 'None', publishNotReadyAddresses: true }),
  service('ports', {
    ports: [
      { name: 'closed', port: 81 },
      { name: 'udp', port: 53, protocol: 'UDP' },
    ],
  }),
  service('alias', { type: 'ExternalName', externalName: 'example.com' }),
  service('typo', { selector: { app: 'wbe' } }),
  service('near', { internalTrafficPolicy: 'Local' }),
  service('outer', { type: 'LoadBalancer', externalTrafficPolicy: 'Local', loadBalancerSourceRanges: ['10.9.0.0/16'] }),
  object('networking.k8s.io/v1', 'NetworkPolicy')('deny', { podSelector: {} }),
  ingress('tls', { tls: [{ hosts: ['*.a.test'], secretName: 'missing' }], rules: rules('*.a.test') }),
  ingress('alb', { ingressClassName: 'alb', rules: rules('b.test', '/*') }),
  ingress('pattern', { rules: rules('c.test', '/api(/|$)(.*)') }, nginx('rewrite-target', '/$2')),
  ingress('login', { rules: rules('d.test', "/it's;x") }, nginx('auth-url', 'http://login.test/')),
  ingress('moved', { rules: rules('e.test') }, nginx('permanent-redirect', 'https://example.com/')),
  ingress('root', { rules: rules('j.test') }, nginx('app-root', '/app')),
  ingress('digits', { rules: rules('k.test', '/v[0-9]+') }, nginx('use-regex', 'true')),
  ingress('lost', { rules: rules('f.test', '/', 'missing') }),
  route('alone', {
    parentRefs: [{ namespace: 'infra', name: 'shared', sectionName: 'https' }],
    hostnames: ['g.test'],
    rules: [{ backendRefs }, { backendRefs, matches: [{ method: 'POST' }] }],
  }),
  object('gateway.networking.k8s.io/v1', 'Gateway')('own', {
    gatewayClassName: 'istio',
    listeners: [
      { name: 'tls', port: 443, protocol: 'HTTPS', hostname: 'h.test', tls: { certificateRefs: [{ name: 'x' }] } },
    ],
  }),
  route('own', { parentRefs: [{ name: 'own' }], rules: [{ backendRefs }] }),
  route('refused', { parentRefs: [{ name: 'own' }], hostnames: ['i.test'], rules: [{ backendRefs }] }),
];

const run = new DrillRun({ controlPlanes: 1, controlPlaneNodes: false, cloud: true, workers: 3 }, 1);
let open: OpenEntries;

beforeAll(async () => {
  const files = {
    'app.yaml': OBJECTS.map((one) => JSON.stringify(one)).join('\n---\n'),
    'drill.yaml': 'format: kubarium-drill/1\nimages: [{ image: redis, run: model }]',
  };
  const application = await readApplication({ files });
  await run.boot();
  await prepareEntrance(run, 'worker-3', application);
  expect(await startApplication(run, application)).toBeUndefined();
  open = await openEntries(run, application);
  for (const line of visitLines(open.entries, 0.5)) await run.must(line);
}, 120_000);

async function visitsAfter(faults: readonly string[], seconds: number) {
  for (const fault of faults) run.fault(fault);
  const from = run.now;
  await run.runFor(seconds * SECOND);
  const visits = run.visits.filter(({ at, took }) => at - took > from);
  expect(new Set(visits.map(({ url }) => url)).size).toBe(open.entries.length);
  return visits;
}

test('each entry gets an address that reaches its pods', () => {
  expect(
    open.entries.map(
      ({ name, url, workloads }) => `${name} ${url} ${workloads.map((workload) => workload.name).join()}`,
    ),
  ).toMatchInlineSnapshot(`
    [
      "Ingress default/tls https://drill.a.test/ web",
      "Ingress default/alb http://b.test/* web",
      "Ingress default/pattern http://c.test/api web",
      "Ingress default/login http://d.test/it's;x web",
      "Ingress default/root http://j.test/drill web",
      "HTTPRoute default/alone rule 1 http://g.test/ web",
      "HTTPRoute default/own http://h.test:443/ web",
      "Service default/web:80 http://web.default.svc/ web",
      "Service default/cache:6379 tcp://cache.default.svc:6379 cache",
      "Service default/headless:8080 http://headless.default.svc/ web",
      "Service default/plain:443 http://plain.default.svc:443/ web",
      "Service default/outer:80 http://outer.default.svc/ web",
      "Service default/outer:80 at its load balancer http://203.0.113.100/ web",
    ]
  `);
});

test('the assumptions name each change and each entry without visits', () => {
  expect(open.assumptions.map(({ text }) => text.replace(/web-\w+-\w+|10\.244[.\d]+/g, 'POD'))).toMatchInlineSnapshot(`
    [
      "Traffic enters through an extra node, worker-3, which also runs cluster DNS and is excluded from all failures.",
      "Session affinity is turned off for Service default/web, because each request represents a different client.",
      "Service default/outer runs without its loadBalancerSourceRanges.",
      "The drill's own ingress-nginx serves Ingress default/tls.",
      "The drill's own ingress-nginx serves Ingress default/alb, overriding its class alb.",
      "The drill's own ingress-nginx serves Ingress default/pattern.",
      "The drill's own ingress-nginx serves Ingress default/login. It ignores auth-url.",
      "The drill's own ingress-nginx serves Ingress default/moved.",
      "The drill's own ingress-nginx serves Ingress default/root.",
      "The drill's own ingress-nginx serves Ingress default/digits.",
      "The drill's own ingress-nginx serves Ingress default/lost.",
      "Gateway infra/shared is replaced with one that uses Kubarium's GatewayClass, without TLS.",
      "Gateway default/own is replaced with one that uses Kubarium's GatewayClass, without TLS.",
      "NetworkPolicies apply to the application's own calls, but not to the drill's visitors.",
      "Service default/cache:6379 does not speak HTTP, so a TCP connection counts as a success.",
      "Ingress default/moved was skipped. It only redirects.",
      "HTTPRoute default/alone rule 2 was skipped. A plain GET request does not match it.",
      "Service default/peers was skipped. It addresses individual Pods, which clients reach through another Service.",
      "Service default/ports:53/UDP was skipped. The drill tests only TCP ports.",
      "Service default/alias was skipped. It is only an alias for example.com.",
      "Service default/near:80 was skipped. With internalTrafficPolicy: Local, it serves only clients on nodes that run its Pods.",
    ]
  `);
  expect(open.unreachable.map(({ name, reason }) => `${name}: ${reason}`.replace(/web-\w+-\w+|10\.244[.\d]+/g, 'POD')))
    .toMatchInlineSnapshot(`
    [
      "Ingress default/lost: The manifests define no Pods for Service default/missing.",
      "HTTPRoute default/refused: Its Gateway rejected it: No listener of the Gateway own has a hostname of this route.",
      "Service default/typo: Its selector matches no Pods.",
      "Ingress default/digits: A request to http://k.test/v/drill returned 404 without reaching any of its Pods.",
      "Service default/ports:81: A request to http://ports.default.svc:81/ failed. Refused: nothing is listening on port 81 of POD. Service ports forwarded it to POD:81. The Pod listens on port 80.",
    ]
  `);
});

test('the way in needs neither the control plane nor another worker', async () => {
  const visits = await visitsAfter(['power-off cp-1', 'power-off worker-2'], 60);
  expect(visits.filter((visit) => !isAnswered(visit))).toEqual([]);
  const plain = visits.findLast(({ connected }) => connected);
  expect(pathOf(run.model.world, run.model.history, plain?.cause ?? '')?.bad).toBe(false);
});

test('Why? finds a dead machine behind each kind of entry', async () => {
  const visits = await visitsAfter(['power-off worker-1'], 13);
  for (const { url } of open.entries) {
    const path = pathOf(run.model.world, run.model.history, visits.find((visit) => visit.url === url)?.cause ?? '');
    expect(path?.reason, url).toMatchObject({ failure: { kind: 'dead-machine', host: 'worker-1' } });
  }
});
