// The browser's loads on one cluster: which Pod answered, and why a load failed.
import { beforeAll, describe, expect, it } from 'vitest';
import type { BrowserInput } from '../api/browser.ts';
import type { PageLoad } from '../observe/model/page-loads.ts';
import { browserOf } from '../observe/selectors/browser.ts';
import { SECOND } from '../sim/env.ts';
import { inputs } from '../ui/session/inputs.ts';
import { Watched } from './headline/watched.testing.ts';
import { asked, podsOfApp, rowTexts } from './questions/asked.testing.ts';
import type { Explanation } from './questions/index.ts';

let run: Watched;
let [balancer, ingress, gateway] = ['', '', ''];

const field = async (object: string, path: string): Promise<string> =>
  (await run.cluster.type(`kubectl get ${object} -o jsonpath='{${path}}'`)).replace(/\[\d].*/s, '').trim();
const wait = (seconds: number) => run.cluster.runFor(seconds * SECOND);
const podName = (app: string): string => podsOfApp(run, app)[0]?.metadata?.name ?? expect.fail(`no Pod of ${app}`);

async function load(what: string | BrowserInput): Promise<PageLoad> {
  const before = browserOf(run.model).last;
  run.cluster.input(inputs.browser(typeof what === 'string' ? { do: 'open', url: what } : what));
  for (let i = 0; i < 400 && browserOf(run.model).last === before; i++) await wait(0.1);
  const { last } = browserOf(run.model);
  return last !== undefined && last !== before ? last : expect.fail('the load never ended');
}

function why({ request }: PageLoad): Explanation {
  const answer = asked(run, { kind: 'request', id: request });
  expect([answer.says, ...(answer.details ?? []), ...rowTexts(answer)].join()).not.toMatch(/visitor|terminal/);
  return answer;
}

const FRONT = `image: registry.example.com/front:1
ports: [80]
dependencies:
  web: {url: "http://web/"}
routes:
  /: {text: "front \${call:web}"}
  /broken: {status: 500, text: Oops}
`;

const GATEWAY = `apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: public}
spec:
  gatewayClassName: kubarium
  listeners: [{name: http, protocol: HTTP, port: 80}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: web}
spec:
  parentRefs: [{name: public}]
  hostnames: [route.example]
  rules: [{backendRefs: [{name: web, port: 80}]}]
`;

beforeAll(async () => {
  run = await Watched.boot({ controlPlanes: 1, workers: 2, cloud: true });
  await run.cluster.save('front.yaml', FRONT);
  await run.cluster.save('gateway.yaml', GATEWAY);
  await run.type(
    'docker push front.yaml',
    'kubectl apply -f ingress-nginx-cloud.yaml -f gateway-api.yaml',
    'kubectl create deployment web --image=nginx',
    'kubectl expose deployment web --port=80 --type=LoadBalancer',
    // Its name must not make it count as an ingress controller.
    'kubectl create deployment ingress-demo --image=registry.example.com/front:1',
    'kubectl create service nodeport ingress-demo --tcp=80:80 --node-port=30080',
    'kubectl create service nodeport empty --tcp=80:80 --node-port=30081',
  );
  await wait(40);
  await run.type(
    'kubectl apply -f gateway.yaml',
    "kubectl create ingress web --class=nginx --rule='web.example/=web:80,tls=web-tls' --rule='app.example/*=ingress-demo:80' --rule='empty.example/*=empty:80'",
  );
  await wait(65);
  balancer = await field('service/web', '.status.loadBalancer.ingress[0].ip');
  ingress = await field('ingress/web', '.status.loadBalancer.ingress[0].ip');
  gateway = await field('gateway/public', '.status.addresses[0].value');
}, 120_000);

describe('a name that the laptop lacks', () => {
  it('gets the hosts entry for an Ingress or an HTTPRoute', async () => {
    const command = (answer: Explanation): string => answer.details?.[0]?.replace(/^.*?: /, '') ?? '';
    const [first, second] = [why(await load('app.example')), why(await load('route.example'))];
    expect(first.says).toBe("Ingress web has a rule for app.example, but that doesn't create a DNS record.");
    expect(command(second)).toBe(`echo '${gateway} route.example' | sudo tee -a /etc/hosts`);
    await run.type(command(first), command(second));
    await run.type(`echo '${ingress} web.example empty.example' | sudo tee -a /etc/hosts`);
  });

  it.each([
    ['web.default.svc', 'web.default.svc is the name of Service web, which only Pods can resolve.'],
    ['nowhere.example', 'Neither /etc/hosts nor DNS has an address for nowhere.example.'],
    ['localhost:8080', 'Nothing on your laptop is listening on port 8080.'],
  ])('%s', async (url, says) => {
    expect(why(await load(url))).toMatchObject({ says, bad: true, origin: undefined });
  });
});

describe('the Pod that answered', () => {
  it.each([
    ['a load balancer', () => balancer, 'web'],
    ['a node port, although it calls another Service', () => '10.0.0.21:30080', 'ingress-demo'],
    ['an Ingress', () => 'app.example', 'ingress-demo'],
    ['an Ingress for the second time', () => 'app.example', 'ingress-demo'],
    ['a Gateway', () => 'route.example', 'web'],
  ])('is found behind %s', async (_, url, app) => {
    const loaded = await load(url());
    expect(loaded).toMatchObject({ status: 200, pod: { name: podName(app), revision: 1, isProxy: false } });
    expect(why(loaded)).toMatchObject({ bad: false, says: expect.stringContaining(`served by ${podName(app)}`) });
  });

  it.each([
    [() => ingress, 404, 'ingress-nginx-controller', 'no Ingress has a rule for'],
    [() => 'empty.example', 503, 'ingress-nginx-controller', 'routes to Service empty'],
    [() => gateway, 404, 'gateway-controller', 'Gateway public returned 404'],
    [() => 'app.example/missing', 404, 'ingress-demo', 'the app returned error 404'],
    [() => 'app.example/broken', 500, 'ingress-demo', 'the app returned error 500'],
  ])('is the one that made the error (%#)', async (url, status, owner, says) => {
    const loaded = await load(url());
    expect(loaded).toMatchObject({ status, pod: { owner, isProxy: owner !== 'ingress-demo' } });
    expect(why(loaded)).toMatchObject({ bad: true, says: expect.stringContaining(says) });
  });

  it("is absent if the server isn't a Pod of the cluster", async () => {
    const loaded = await load('https://kubernetes.io');
    expect(why(loaded).says).toBe('It was served by a server on the internet.');
    expect(loaded.pod).toBeUndefined();
  });

  it('is found behind kubectl port-forward', async () => {
    await run.type(
      'kubectl port-forward service/ingress-demo 8080:80 &',
      'kubectl port-forward deployment/web 8081:81 &',
    );
    await wait(1);
    const loaded = await load('localhost:8080');
    expect(loaded.pod?.name).toBe(podName('ingress-demo'));
    expect(why(loaded).steps.map(({ says }) => says.who)).toContain('kubectl port-forward');
    expect(why(await load('localhost:8081')).says).toContain('nothing is listening on its port 81');
  });
});

describe('a failed load', () => {
  it("names an address that is the cluster's own", async () => {
    expect(why(await load(await field('service/web', '.spec.clusterIP'))).says).toContain('is the IP of Service web');
    const ip = await field(`pod/${podName('web')}`, '.status.podIP');
    expect(why(await load(ip)).says).toContain(`is the IP of Pod ${podName('web')}`);
  });

  it('names a Service without endpoints', async () => {
    expect(why(await load('10.0.0.21:30081')).says).toContain('Service default/empty:80-80 has no ready endpoints');
  });

  it('says what is wrong with a certificate', async () => {
    expect(why(await load('https://web.example')).details?.[0]).toBe(
      "The Ingress names Secret web-tls, which doesn't exist.",
    );
    await run.type(
      'openssl req -x509 -newkey rsa:2048 -nodes -keyout tls.key -out tls.crt -subj /CN=web.example -addext subjectAltName=DNS:web.example',
      'kubectl create secret tls web-tls --key=tls.key --cert=tls.crt',
    );
    await wait(5);
    expect(why(await load('https://web.example')).says).toBe(
      "The certificate is self-signed, so your browser doesn't trust it.",
    );
    expect((await load({ do: 'trust' })).pod?.name).toBe(podName('web'));
  });

  it('names a forwarded Pod that is gone', async () => {
    const name = podName('ingress-demo');
    await run.type(`kubectl delete pod ${name} --grace-period=1`);
    expect(why(await load('localhost:8080')).says).toBe(
      `kubectl port-forward couldn't reach Pod ${name}, which no longer exists.`,
    );
  });

  it('blames a wrong targetPort', async () => {
    const patch = (port: number) =>
      `kubectl patch service web -p '{"spec":{"ports":[{"port":80,"targetPort":${port}}]}}'`;
    await run.type(patch(81));
    await wait(3);
    const node = `10.0.0.21:${await field('service/web', '.spec.ports[0].nodePort')}`;
    expect(why(await load(node))).toMatchObject({
      says: expect.stringContaining('port 81'),
      origin: { command: patch(81) },
    });
    expect(why(await load('https://web.example'))).toMatchObject({
      says: expect.stringContaining('502'),
      details: expect.arrayContaining([expect.stringMatching(/listening on .*:81/), 'The Pod listens on port 80.']),
    });
    await run.type(patch(80));
    await wait(15);
  });

  it('blames a NetworkPolicy', async () => {
    const spec = { podSelector: { matchLabels: { app: 'ingress-demo' } }, policyTypes: ['Ingress'] };
    await run.apply({ apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'deny' }, spec });
    await wait(3);
    const node = podsOfApp(run, 'ingress-demo')[0]?.spec?.nodeName === 'worker-1' ? '10.0.0.22' : '10.0.0.21';
    expect(why(await load(`${node}:30080`)).says).toContain('NetworkPolicy deny isolates');
  });

  it('blames the power cut of a node whose Pod is still an endpoint', async () => {
    const node = podsOfApp(run, 'web')[0]?.spec?.nodeName;
    await run.type(`fault power-off ${node}`);
    const loaded = await load(balancer);
    expect(loaded.pod).toBeUndefined();
    expect(why(loaded)).toMatchObject({
      says: expect.stringContaining(`${node} is down`),
      origin: { text: `you powered off ${node}` },
    });
  });

  it("never counts among the visitors' requests", () => {
    const { world, history } = run.model;
    expect(history.pageLoads.items.length).toBeGreaterThan(20);
    expect([world.visits.size, history.visits.size, history.answers.items.length]).toEqual([0, 0, 0]);
  });
});
