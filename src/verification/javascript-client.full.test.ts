// Users' JavaScript as a server, a webhook and a client of one small cluster.
import { beforeAll, expect, it } from 'vitest';
import { Cluster } from '../cluster/cluster.ts';
import { parseTopology } from '../cluster/topology.ts';
import { encodeBase64 } from '../lib/base64.ts';
import { MINUTE, SECOND } from '../sim/env.ts';

const cluster = new Cluster({ topology: parseTopology({ controlPlanes: 1, workers: 1 }) });
const type = (line: string): Promise<string> => cluster.type(line, 3 * MINUTE);
const piped = (text: string): string => `echo ${encodeBase64(new TextEncoder().encode(text))} | base64 -d`;
const save = (path: string, text: string): Promise<string> => type(`${piped(text)} > ${path}`);

const PRELUDE = `const kube = require('kubarium:client');
const log = (...values) => console.log(...values.map((one) => (typeof one === 'string' ? one : JSON.stringify(one))));
const sleep = (seconds) => new Promise((resolve) => setTimeout(resolve, seconds * 1000));
const map = (name, data) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, labels: { test: name[0] } }, data });`;

/** Runs the body of an async function in a pod. */
async function run(body: string, pod = 'box'): Promise<string[]> {
  const output = await type(`${piped(`${PRELUDE}(async () => {${body}})()`)} | kubectl exec -i ${pod} -- node`);
  return output.trimEnd().split('\n');
}

beforeAll(async () => {
  await cluster.boot();
  await type('kubectl create rolebinding box --clusterrole=admin --serviceaccount=default:default');
  await type('kubectl run box --image=node:22-alpine -- sleep 100000');
  await type('kubectl wait --for=condition=Ready pod/box --timeout=2m');
});

it('reads and writes objects, and its errors carry the Status', async () => {
  expect(
    await run(`
    const failure = (error) => log(error.name, error.code, error.reason, error.status?.kind, error.message);
    const owner = await kube.create(map('a1', { a: '1' }));
    await kube.create(map('a1')).catch(failure);
    log((await kube.apply(map('a2', { b: '2' }), { owner })).metadata.ownerReferences[0].name);
    log((await kube.patch('configmaps', 'a1', { data: { c: '3' } })).data);
    await kube.update(owner).catch((error) => log(error.reason));
    log((await kube.list('ConfigMap', { labelSelector: 'test=a' })).map(({ kind, metadata }) => kind + metadata.name));
    log(await kube.delete('ConfigMap', 'a1'), await kube.delete('ConfigMap', 'a1'));
    await sleep(2);
    log(await kube.get('ConfigMap', 'a2') ?? 'collected', await kube.get('deployments.apps', 'x?y') ?? 'missing');
    await kube.list('Node').catch((error) => log(error.code, error.reason));
    await kube.list('Nothing').catch(failure);
    await kube.apply({ kind: 'Pod', metadata: {} }).catch((error) => log(error.message));
    await fetch('http://nowhere').catch((error) => log(error.cause.code));`),
  ).toEqual([
    'KubernetesError 409 AlreadyExists Status configmaps "a1" already exists',
    'a1',
    '{"a":"1","c":"3"}',
    'Conflict',
    '["ConfigMapa1","ConfigMapa2"]',
    'true false',
    'collected missing',
    '403 Forbidden',
    `KubernetesError 404 undefined Status the server doesn't have a resource type "Nothing"`,
    "The object's apiVersion must be a string that is not empty. Received undefined",
    'ENOTFOUND',
  ]);
});

it('calls a failed handler again, and gives a busy one the newest state', async () => {
  expect(
    await run(`
    let calls = 0;
    await kube.create(map('b', { n: '0' }));
    const watch = kube.watch('ConfigMap', { labelSelector: 'test=b' }, async (type, { data }) => {
      log(type, data.n);
      if (calls++ < 2) await kube.create(map('b'));
      if (calls === 3) for (const n of '123') await kube.apply(map('b', { n }));
    });
    await sleep(5);
    await kube.delete('ConfigMap', 'b');
    await sleep(1);
    watch.stop();`),
  ).toEqual([
    'ADDED 0',
    'The handler for ConfigMap b failed, and runs again in 1 s: configmaps "b" already exists',
    'ADDED 0',
    'The handler for ConfigMap b failed, and runs again in 2 s: configmaps "b" already exists',
    'ADDED 0',
    'MODIFIED 3',
    'DELETED 3',
  ]);
});

it('needs a service account, and reads its token for each request', async () => {
  const overrides = '{"spec":{"automountServiceAccountToken":false}}';
  await type(`kubectl run bare --image=node:22-alpine --overrides='${overrides}' -- sleep 1000`);
  await type('kubectl wait --for=condition=Ready pod/bare');
  const folder = '/var/run/secrets/kubernetes.io/serviceaccount';
  const [token, authority] = [
    await type('kubectl create token default'),
    await type(`kubectl exec box -- cat ${folder}/ca.crt`),
  ];
  const body = `
    const fs = require('fs');
    const attempt = () => kube.list('Secret').then(log, (error) => log(error.code));
    await attempt();
    fs.mkdirSync('${folder}', { recursive: true });
    fs.writeFileSync('${folder}/ca.crt', ${JSON.stringify(authority)});
    for (const token of ['old', '${token.trim()}']) fs.writeFileSync('${folder}/token', token), await attempt();`;
  expect(await run(body, 'bare')).toEqual(['ENOENT', '401', '[]']);
});

it('gives its Leases back at SIGTERM, unless the program has a listener', async () => {
  const terminate = `await kube.lead('one'); await kube.lead('two'); process.kill(process.pid, 'SIGTERM');`;
  const holders = (): Promise<string> => type('kubectl get leases one two -o jsonpath={..holderIdentity}');
  await run(`process.once('SIGTERM', () => sleep(1).then(() => process.exit())); ${terminate}`);
  expect(await holders()).toBe('box box');
  expect(await run(terminate)).toHaveLength(2);
  expect((await holders()).trim()).toBe('');
});

it('serves an Express program from docker build behind a Service', async () => {
  await type('mkdir app');
  await save('app/package.json', '{"scripts":{"start":"node index.js"},"dependencies":{"express":"^4.18.2"}}');
  await save('app/Dockerfile', 'FROM node:22\nWORKDIR /app\nCOPY . .\nRUN npm install\nCMD ["npm", "start"]\n');
  await save(
    'app/index.js',
    `require('express')().get('/', (req, res) => res.send('Hello from ' + require('os').hostname())).listen(3000);
     require('http').createServer((req, res) => res.writeHead(200).end('Hello World!')).listen(8080);`,
  );
  await type('docker build -t hello:1 app && minikube image load hello:1');
  await type('kubectl run hello --image=hello:1 && kubectl wait --for=condition=Ready pod/hello --timeout=2m');
  await type('kubectl expose pod hello --port=80 --target-port=3000');
  await type('kubectl expose pod hello --name=plain --port=80 --target-port=8080');
  await cluster.runFor(3 * SECOND);
  expect(await type('kubectl exec box -- wget -qO- hello')).toContain('Hello from hello');
  expect(await run(`log(await (await fetch('http://plain')).text())`)).toEqual(['Hello World!']);
});

it('answers the API server as an admission webhook', async () => {
  const names = '-subj /CN=hook -addext subjectAltName=DNS:hook.default.svc';
  await type(`openssl req -x509 -newkey rsa:2048 -nodes -keyout tls.key -out tls.crt -days 30 ${names}`);
  await type('kubectl cp tls.key box:/tmp/tls.key && kubectl cp tls.crt box:/tmp/tls.crt');
  await type('kubectl expose pod box --name=hook --port=443');
  await type('kubectl create clusterrole hooks --verb=create --resource=validatingwebhookconfigurations');
  await type('kubectl create clusterrolebinding hooks --clusterrole=hooks --serviceaccount=default:default');
  expect(
    await run(`
    const [key, cert] = ['key', 'crt'].map((end) => require('fs').readFileSync('/tmp/tls.' + end));
    const app = require('express')().use(require('express').json()).post('/', ({ body }, res) => {
      const response = { uid: body.request.uid, allowed: body.request.name !== 'hx', status: { message: 'no x' } };
      res.json({ apiVersion: body.apiVersion, kind: body.kind, response });
    });
    require('https').createServer({ key, cert }, app).listen(443);
    await kube.create({
      apiVersion: 'admissionregistration.k8s.io/v1', kind: 'ValidatingWebhookConfiguration', metadata: { name: 'hook' },
      webhooks: [{
        name: 'names.example.com', sideEffects: 'None', admissionReviewVersions: ['v1'], objectSelector: { matchLabels: { test: 'h' } },
        clientConfig: { service: { namespace: 'default', name: 'hook' }, caBundle: cert.toString('base64') },
        rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['configmaps'] }],
      }],
    });
    await sleep(3);
    for (const name of ['hy', 'hx']) log(await kube.create(map(name)).then(() => 'created', (error) => error.message));
    process.exit();`),
  ).toEqual(['created', 'admission webhook "names.example.com" denied the request: no x']);
});

it('ends a leader that cannot renew, and its watch survives a new API server', async () => {
  await save(
    'watcher.js',
    `${PRELUDE} kube.watch('ConfigMap', { labelSelector: 'test=w' }, (type, { metadata }) => log(type, metadata.name));`,
  );
  await save('leader.js', `${PRELUDE} kube.lead('lock');`);
  await type('kubectl cp watcher.js box:/tmp/watcher.js && kubectl cp leader.js box:/tmp/leader.js');
  await type(`kubectl exec box -- sh -c 'node /tmp/watcher.js >/tmp/w 2>/dev/null &'`);
  await type(`kubectl exec box -- sh -c '(node /tmp/leader.js; echo ended $?) >/tmp/l 2>&1 &'`);
  await run(`await kube.create(map('w1')); await sleep(2);`);
  expect(await type('kubectl get lease lock')).toContain('box');
  await type('fault partition worker-1 | cp-1');
  await cluster.runFor(50 * SECOND);
  // The watch has lost its connection. The next API server does not know the versions before these writes, so it answers with 410.
  await type('kubectl delete configmap w1 && kubectl create configmap w2 && kubectl label configmap w2 test=w');
  await type('fault kill cp-1/kube-apiserver');
  await cluster.runFor(15 * SECOND);
  await type('fault heal all');
  await cluster.runFor(60 * SECOND);
  expect(await type('kubectl exec box -- cat /tmp/w')).toBe('ADDED w1\nDELETED w1\nADDED w2\n');
  expect(await type('kubectl exec box -- cat /tmp/l')).toMatch(
    /leads now[^]*could not renew the Lease lock.*\nended 1\n/,
  );
});
