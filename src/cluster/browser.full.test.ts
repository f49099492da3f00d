import { beforeAll, describe, expect, it } from 'vitest';
import type { BrowserInput } from '../api/browser.ts';
import { must } from '../lib/assert.ts';
import type { LoadEndNote } from '../contracts/notes/browser.ts';
import { SECOND } from '../sim/env.ts';
import { Cluster } from './cluster.ts';

const loads: LoadEndNote[] = [];
const cluster = new Cluster({
  topology: { controlPlanes: 1, workers: 2, controlPlaneNodes: false, cloud: true },
  onTrace(events) {
    for (const event of events)
      if (event.kind === 'note' && event.note.type === 'browser.loaded') loads.push(event.note);
  },
});

const send = (input: BrowserInput): unknown =>
  cluster.input({
    kind: 'text',
    process: 'laptop/terminal',
    text: JSON.stringify({ session: 0, kind: 'browser', input }),
  });

async function load(input: BrowserInput): Promise<LoadEndNote['result']> {
  const before = loads.length;
  send(input);
  await cluster.runUntil(() => loads.length > before, 60 * SECOND);
  return must(loads[before]).result;
}

/** What 15 loads of Every second show: a Pod's name or a failure. */
async function outcomesOfRepeats(): Promise<readonly string[]> {
  const before = loads.length;
  send({ do: 'repeat', on: true });
  await cluster.runUntil(() => loads.length >= before + 15, 120 * SECOND);
  send({ do: 'repeat', on: false });
  const outcomes = loads.slice(before).map(({ result }) => {
    if (result.kind === 'text') return /served by (\S+)/.exec(result.text)?.[1] ?? result.text;
    return result.kind === 'failure' ? result.reason : result.kind;
  });
  return [...new Set(outcomes)];
}

const SERVED = /^200 OK from .*\nRequest served by echo-/m;
const ANNOTATION = '--annotation nginx.ingress.kubernetes.io';
const addressOf = (service: string): string =>
  `$(kubectl get service ${service} -o jsonpath={.status.loadBalancer.ingress[0].ip})`;

describe("the laptop's browser in a cluster", { timeout: 120_000 }, () => {
  beforeAll(async () => {
    await cluster.boot();
    await cluster.save(
      'gateway.yaml',
      `apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: public}
spec: {gatewayClassName: kubarium, listeners: [{name: https, protocol: HTTPS, port: 443, tls: {certificateRefs: [{name: echo}]}}]}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: echo}
spec: {parentRefs: [{name: public}], rules: [{backendRefs: [{name: echo, port: 8080}]}]}
`,
    );
    for (const line of [
      'kubectl create deployment echo --image=kicbase/echo-server:1.0 --replicas=2',
      'kubectl expose deployment echo --type=LoadBalancer --port=8080',
      'minikube addons enable ingress; kubectl apply -f gateway-api.yaml',
      'htpasswd -cb auth ada secret; kubectl create secret generic auth --from-file=auth',
      // Like those of minikube's guides, these Ingresses name no class.
      `kubectl create ingress sticky --rule='sticky.test/*=echo:8080' ${ANNOTATION}/affinity=cookie`,
      `kubectl create ingress staff --rule='staff.test/*=echo:8080' ${ANNOTATION}/auth-type=basic ${ANNOTATION}/auth-secret=auth`,
      'openssl req -x509 -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256 -keyout tls.key -out tls.crt -subj /CN=echo.test',
      'kubectl create secret tls echo --cert=tls.crt --key=tls.key; sleep 3; kubectl apply -f gateway.yaml',
      'kubectl wait gateway/public --for=condition=Programmed --timeout=100s; sleep 15',
    ])
      await cluster.type(line);
  }, 120_000);

  it('opens a node port and a load balancer, and each load is balanced anew', async () => {
    const output = await cluster.type('minikube service echo');
    expect(output).toContain('Opening service default/echo in default browser...');
    expect(output).toMatch(SERVED);
    expect(await cluster.type(`open ${addressOf('echo')}:8080`)).toMatch(SERVED);
    expect(await outcomesOfRepeats()).toEqual([expect.stringMatching(/^echo-/), expect.stringMatching(/^echo-/)]);
    expect(cluster.view.visits).toEqual([]);
  });

  it('uses a port-forward in the foreground or background, also under .localhost', async () => {
    await cluster.type('kubectl port-forward service/echo 7080:8080 & sleep 1');
    expect(await cluster.type('open http://shop.localhost:7080')).toMatch(SERVED);
    expect(await cluster.type('curl -s shop.localhost:7080')).toContain('Host: shop.localhost:7080');
    const line = { session: 2, kind: 'line', text: 'kubectl port-forward service/echo 7081:8080' };
    cluster.input({ kind: 'text', process: 'laptop/terminal', text: JSON.stringify(line) });
    await cluster.runFor(SECOND);
    expect(await load({ do: 'open', url: 'localhost:7081' })).toMatchObject({ status: 200 });
  });

  it("finds an Ingress through /etc/hosts, and keeps ingress-nginx's sticky cookie", async () => {
    expect(await load({ do: 'open', url: 'sticky.test' })).toEqual({ kind: 'failure', reason: 'unknown-name' });
    await cluster.type('echo "$(minikube ip) Sticky.test" | sudo tee -a /etc/hosts');
    expect(await cluster.type('xdg-open http://sticky.test')).toMatch(SERVED);
    expect(await outcomesOfRepeats()).toEqual([expect.stringMatching(/^echo-/)]);
  });

  it("passes an Ingress's certificate warning and password", async () => {
    await cluster.type(`sudo sh -c "echo '$(minikube ip) staff.test' >> /etc/hosts"`);
    expect(await cluster.type('open https://staff.test')).toContain(
      'Fake Certificate" comes from an unknown authority',
    );
    expect(await load({ do: 'trust' })).toMatchObject({ kind: 'login' });
    expect(await load({ do: 'login', user: 'ada', password: 'secret' })).toMatchObject({ status: 200 });
  });

  it("sees a Gateway's certificate through its load balancer", async () => {
    const output = await cluster.type(
      'open https://$(kubectl get gateway public -o jsonpath={.status.addresses[0].value})',
    );
    expect(output).toContain('the certificate of "echo.test"');
    expect(await load({ do: 'trust' })).toMatchObject({ status: 200 });
  });

  it('fails some loads during a power cut', async () => {
    await cluster.type('minikube service echo');
    cluster.fault('power-off worker-2');
    expect((await outcomesOfRepeats()).toSorted()).toEqual(['connect-timeout', expect.stringMatching(/^echo-/)]);
  });
});
