// Real clients on one served cluster: @kubernetes/client-node, helm, and kubectl with certificates and tokens.
import { execFile, execFileSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import {
  Attach,
  CoreV1Api,
  Exec,
  KubeConfig,
  Log,
  makeInformer,
  PortForward,
  type V1ConfigMap,
} from '@kubernetes/client-node';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { skipOnWindows } from '../lib/posix.testing.ts';
import { replayRecording } from '../recording/replay.ts';
import { programs } from '../cluster/programs.ts';
import { gatewayPkiOf } from '../cluster/provision.ts';
import { parseRecording } from '../recording/recording.ts';
import { createInThread } from '../sim/placement/in-thread.ts';
import { SECOND } from '../sim/env.ts';
import { Bench, GO_SETTINGS, realKubectl } from './clients.testing.ts';
import { HttpsClient } from './https-client.testing.ts';
import { kubeconfigOf } from './kubeconfig.ts';

let bench: Bench;
beforeAll(async () => {
  bench = await Bench.start('--workers', '1', '--control-planes', '1', '--speed', '4');
}, 240_000);

/** Everything that clients send is an input of the run, so it replays without them. */
afterAll(async () => {
  await bench.serving.close();
  const saved = parseRecording(JSON.stringify(await bench.serving.session.export()));
  await bench.serving.session.stop();
  expect((await replayRecording(saved, createInThread(programs))).hash).toBe(saved.hash);
}, 240_000);

const PODS = '/api/v1/namespaces/default/pods';

describe('a client without kubectl', () => {
  it('without credentials is anonymous: it may ask for the version, and for nothing else', async () => {
    const { anonymous } = bench.client;
    expect((await anonymous.fetch('/version')).status).toBe(200);
    expect(await anonymous.json(PODS)).toMatchObject({
      code: 403,
      message:
        'pods is forbidden: User "system:anonymous" cannot list resource "pods" in API group "" in the namespace "default"',
    });
    const headers = { 'x-remote-user': 'kubernetes-admin', 'x-remote-group': 'system:masters' };
    expect((await anonymous.fetch(PODS, { headers })).status).toBe(403);
  });

  it('with a certificate of another authority, or with an invented token: 401', async () => {
    const foreign = { ...gatewayPkiOf({ secret: '' }, 2, Date.now() * 1_000), ca: String(bench.client.options.ca) };
    const client = new HttpsClient(kubeconfigOf(bench.client.address, foreign));
    expect(await client.json(PODS)).toMatchObject({ kind: 'Status', code: 401, reason: 'Unauthorized' });
    const headers = { authorization: 'Bearer invented' };
    expect((await bench.client.anonymous.fetch(PODS, { headers })).status).toBe(401);
  });
});

describe.skipIf(realKubectl === undefined)('kubectl', () => {
  const run = async (...args: readonly string[]): Promise<string> => {
    const { stdout, stderr } = await bench.kubectl(args);
    return stdout + stderr;
  };
  const whoAmI = async (...flags: readonly string[]): Promise<string> =>
    (await run('auth', 'whoami', '-o', 'jsonpath={.status.userInfo.username}', ...flags)).trim();

  it('is kubernetes-admin, and may act as others', async () => {
    expect(await whoAmI()).toBe('kubernetes-admin');
    expect(await whoAmI('--as', 'jane')).toBe('jane');
    const groups = ['--as-group', 'CN=dev,OU=people', '--as-group', 'ops', '-o', 'jsonpath={.status.userInfo.groups}'];
    expect(await run('auth', 'whoami', '--as', 'jane', ...groups)).toBe(
      '["CN=dev,OU=people","ops","system:authenticated"]',
    );
    expect(await run('get', 'pods', '--as', 'jane')).toContain('User "jane" cannot list resource "pods"');
  });

  it('is the user of a certificate that the cluster has signed', async (context) => {
    skipOnWindows(context, 'openssl');
    const at = (name: string): string => join(bench.folder, name);
    const openssl = (...args: readonly string[]): Buffer => execFileSync('openssl', args, { stdio: 'pipe' });
    openssl('genrsa', '-out', at('jane.key'), '2048');
    openssl('req', '-new', '-key', at('jane.key'), '-subj', '/O=dev/CN=jane', '-out', at('jane.csr'));
    const request = {
      apiVersion: 'certificates.k8s.io/v1',
      kind: 'CertificateSigningRequest',
      metadata: { name: 'jane' },
      spec: {
        request: readFileSync(at('jane.csr')).toString('base64'),
        signerName: 'kubernetes.io/kube-apiserver-client',
        usages: ['client auth'],
      },
    };
    await bench.kubectl(['apply', '-f', '-'], JSON.stringify(request));
    expect(await run('certificate', 'approve', 'jane')).toContain('approved');
    const issued = 'jsonpath={.status.certificate}';
    await run('wait', 'csr/jane', `--for=${issued}`, '--timeout=60s');
    writeFileSync(at('jane.crt'), Buffer.from(await run('get', 'csr', 'jane', '-o', issued), 'base64'));
    writeFileSync(at('ca.crt'), String(bench.client.options.ca));
    expect(openssl('verify', '-CAfile', at('ca.crt'), at('jane.crt')).toString()).toContain('OK');
    const files = [`--client-certificate=${at('jane.crt')}`, `--client-key=${at('jane.key')}`, '--embed-certs'];
    await run('config', 'set-credentials', 'jane', ...files);
    await run('config', 'set-context', 'jane', '--cluster=kubarium', '--user=jane');
    expect(await whoAmI('--context=jane')).toBe('jane');
    expect(await run('get', 'pods', '--context=jane')).toContain('User "jane" cannot list resource "pods"');
    await run('create', 'rolebinding', 'dev', '--clusterrole=view', '--group=dev');
    // The authorizer learns of the binding through its watch.
    await bench.passTime(SECOND);
    expect(await run('get', 'pods', '--context=jane')).toBe('No resources found in default namespace.\n');
  });

  it('is the service account of a token', async () => {
    await run('create', 'serviceaccount', 'robot');
    const token = (await run('create', 'token', 'robot')).trim();
    const robot = 'system:serviceaccount:default:robot';
    await run('config', 'set-credentials', 'robot', `--token=${token}`);
    await run('config', 'set-context', 'robot', '--cluster=kubarium', '--user=robot');
    expect(await whoAmI('--context=robot')).toBe(robot);
    await run('config', 'set-context', 'nobody', '--cluster=kubarium', '--user=nobody');
    expect(await whoAmI('--context=nobody', `--token=${token}`)).toBe(robot);
    expect(await run('get', 'pods', '--context=nobody', '--token=invented')).toContain('Unauthorized');
  });
});

describe('client-node', () => {
  const config = new KubeConfig();
  let api: CoreV1Api;

  beforeAll(async () => {
    config.loadFromFile(bench.kubeconfig);
    api = config.makeApiClient(CoreV1Api);
    const spec = { containers: [{ name: 'web', image: 'nginx' }] };
    await api.createNamespacedPod({ namespace: 'default', body: { metadata: { name: 'web' }, spec } });
    const isReady = async (): Promise<boolean> => {
      const { status } = await api.readNamespacedPod({ namespace: 'default', name: 'web' });
      return status?.conditions?.some(({ type, status: is }) => type === 'Ready' && is === 'True') ?? false;
    };
    while (!(await isReady())) await bench.passTime(SECOND);
  }, 240_000);

  /** Collects text until it contains `end`. */
  function reading(stream: PassThrough, end: string): Promise<string> {
    return new Promise((resolve) => {
      let text = '';
      stream.on('data', (data: Buffer) => {
        text += data.toString();
        if (text.includes(end)) resolve(text);
      });
    });
  }

  it('an informer sees what is made and removed', async () => {
    const informer = makeInformer<V1ConfigMap>(config, '/api/v1/namespaces/default/configmaps', () =>
      api.listNamespacedConfigMap({ namespace: 'default' }),
    );
    const named = (verb: 'add' | 'delete', name: string): Promise<void> =>
      new Promise((resolve) => informer.on(verb, (object) => (object.metadata?.name === name ? resolve() : undefined)));
    const [added, deleted] = [named('add', 'informed'), named('delete', 'informed')];
    await informer.start();
    await api.createNamespacedConfigMap({ namespace: 'default', body: { metadata: { name: 'informed' } } });
    await added;
    await api.deleteNamespacedConfigMap({ namespace: 'default', name: 'informed' });
    await deleted;
    await informer.stop();
  });

  it('exec runs a command with its input, output and status', async () => {
    const [stdin, stdout, stderr] = [new PassThrough(), new PassThrough(), new PassThrough()];
    const [out, error] = [reading(stdout, 'typed\n'), reading(stderr, 'err\n')];
    const command = ['sh', '-c', 'echo err >&2; cat; exit 3'];
    const status = new Promise((resolve, reject) => {
      new Exec(config).exec('default', 'web', 'web', command, stdout, stderr, stdin, false, resolve).catch(reject);
    });
    stdin.end('typed\n');
    expect([await out, await error]).toEqual(['typed\n', 'err\n']);
    expect(await status).toMatchObject({ status: 'Failure', reason: 'NonZeroExitCode' });
  });

  it('attach and logs show what the container prints', async () => {
    const attached = new PassThrough();
    const socket = await new Attach(config).attach('default', 'web', 'web', attached, null, null, false);
    const logs = new PassThrough();
    const line = reading(logs, 'GET /seen');
    const shown = reading(attached, 'GET /seen');
    const stop = await new Log(config).log('default', 'web', 'web', logs, { follow: true });
    const forwarded = new PassThrough();
    const sent = new PassThrough();
    const answer = reading(forwarded, 'Not Found');
    await new PortForward(config).portForward('default', 'web', [80], forwarded, null, sent);
    sent.write('GET /seen HTTP/1.1\r\nhost: web\r\n\r\n');
    expect(await answer).toContain('HTTP/1.1 404 Not Found');
    await Promise.all([line, shown]);
    stop.abort();
    socket.close();
  });
});

const CHART = join(import.meta.dirname, 'chart');
const helmPath = [process.env['HELM'] ?? '', join(import.meta.dirname, '..', '..', '.cache', 'clients', 'helm')].find(
  (path) => existsSync(path),
);

describe.skipIf(helmPath === undefined)('helm', () => {
  function helm(...args: string[]): Promise<string> {
    const env = { PATH: process.env['PATH'], HOME: bench.folder, KUBECONFIG: bench.kubeconfig, ...GO_SETTINGS };
    return new Promise((resolve, reject) => {
      execFile(helmPath ?? '', args, { env, cwd: bench.folder, timeout: 120_000 }, (error, stdout, stderr) =>
        error === null ? resolve(stdout) : reject(new Error(`helm ${args.join(' ')}: ${stdout}${stderr}`)),
      );
    });
  }

  const releases = async (): Promise<unknown> => JSON.parse(await helm('list', '-o', 'json'));
  const get = (path: string) => bench.client.json(path);
  const deployment = () => get('/apis/apps/v1/namespaces/default/deployments/hi');
  const greeting = async (): Promise<string> =>
    (await get('/api/v1/namespaces/default/configmaps/hi-greeting')).data.greeting;

  it('installs, upgrades, rolls back, lists and uninstalls a release', async () => {
    expect(await helm('install', 'hi', CHART, '--wait', '--timeout', '60s')).toMatch(/STATUS: deployed\nREVISION: 1\n/);
    expect(await releases()).toMatchObject([{ name: 'hi', namespace: 'default', revision: '1', status: 'deployed' }]);
    expect(await deployment()).toMatchObject({
      metadata: {
        labels: { 'app.kubernetes.io/managed-by': 'Helm' },
        annotations: { 'meta.helm.sh/release-name': 'hi' },
      },
      status: { readyReplicas: 1 },
    });

    const upgraded = ['--set', 'replicas=2,greeting=moin', '--wait', '--timeout', '60s'];
    expect(await helm('upgrade', 'hi', CHART, ...upgraded)).toMatch(/STATUS: deployed\nREVISION: 2\n/);
    expect(await deployment()).toMatchObject({ spec: { replicas: 2 }, status: { readyReplicas: 2 } });
    expect(await greeting()).toBe('moin');

    expect(await helm('rollback', 'hi', '1', '--wait', '--timeout', '60s')).toContain('Rollback was a success');
    expect(await deployment()).toMatchObject({ spec: { replicas: 1 } });
    expect(await greeting()).toBe('hello');
    const history = JSON.parse(await helm('history', 'hi', '-o', 'json'));
    expect(history.map((each: { status: string }) => each.status)).toEqual(['superseded', 'superseded', 'deployed']);
    expect(await helm('get', 'values', 'hi', '--revision', '2')).toContain('greeting: moin');

    expect(await helm('uninstall', 'hi', '--wait')).toBe('release "hi" uninstalled\n');
    expect(await releases()).toEqual([]);
    expect(await deployment()).toMatchObject({ kind: 'Status', code: 404 });
  }, 240_000);

  it("rolls back a release of the laptop's helm, and the reverse", async () => {
    await helm('package', CHART);
    const archive = 'greeter-0.1.0.tgz';
    await bench.type(`echo ${readFileSync(join(bench.folder, archive), 'base64')} | base64 -d > ${archive}`);
    const simulated = (...args: string[]): Promise<string> => bench.type(`helm ${args.join(' ')}`);
    for (const [first, second] of [
      [simulated, helm],
      [helm, simulated],
    ] as const) {
      await first('install', 'hi', archive, '--set', 'replicas=0,greeting=grüezi');
      await first('upgrade', 'hi', archive, '--set', 'replicas=0,greeting=moin');
      expect(await greeting()).toBe('moin');
      expect(await second('rollback', 'hi')).toBe('Rollback was a success! Happy Helming!\n');
      expect(await greeting()).toBe('grüezi');
      expect(JSON.parse(await first('history', 'hi', '-o', 'json'))).toMatchObject([
        { status: 'superseded' },
        { status: 'superseded' },
        { status: 'deployed', description: 'Rollback to 1' },
      ]);
      // Real Helm prints times in this machine's zone.
      const stored = async (client: typeof helm) => (await client('get', 'all', 'hi')).replace(/LAST DEPLOYED.*/, '');
      expect(await stored(simulated)).toBe(await stored(helm));
      await second('uninstall', 'hi');
      expect(await deployment()).toMatchObject({ kind: 'Status', code: 404 });
    }
  }, 240_000);
});
