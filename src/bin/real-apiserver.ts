// Starts a real etcd, kube-apiserver and ClusterRole aggregation controller for `compare-api.ts`. They stop when this process exits.
import { spawn } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { Agent, request } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { readJson } from '../lib/json.ts';
import { SERVER_FLAGS } from '../verification/comparison/simulated-server.testing.ts';
import { ADMINISTRATOR, headersOf, verdictOf } from '../verification/comparison/steps.testing.ts';
import type { Step, Verdict } from '../verification/comparison/steps.testing.ts';

const START_TIMEOUT_SECONDS = 300;
const FLAGS = `--etcd-servers=http://127.0.0.1:2379 --bind-address=127.0.0.1 --advertise-address=127.0.0.1
  --endpoint-reconciler-type=none --cert-dir=. --token-auth-file=tokens --allow-privileged
  --service-cluster-ip-range=10.96.0.0/12 --service-account-key-file=key --service-account-signing-key-file=key
  --service-account-issuer=https://kubernetes.default.svc.cluster.local`.split(/\s+/);

const tokenOf = (user: Step['user'] = ADMINISTRATOR): string => Buffer.from(JSON.stringify(user)).toString('hex');

export async function startRealServer(bin: string, steps: readonly Step[]): Promise<typeof send> {
  const folder = mkdtempSync(join(tmpdir(), 'compare-api-'));
  const start = (command: string, args: readonly string[]): void => {
    const child = spawn(join(bin, command), args, { cwd: folder, stdio: 'ignore' });
    process.prependListener('exit', () => child.kill('SIGKILL'));
  };
  process.on('exit', () => rmSync(folder, { recursive: true, maxRetries: 3 }));
  const users = [ADMINISTRATOR, ...steps.flatMap(({ user }) => user ?? [])];
  const tokens = users.map(
    (user) => `${tokenOf(user)},${user.name},${user.groups.length > 0 ? `,"${user.groups}"` : ''}`,
  );
  writeFileSync(join(folder, 'tokens'), [...new Set(tokens)].join('\n'));
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
  writeFileSync(join(folder, 'key'), privateKey.export({ type: 'pkcs1', format: 'pem' }));
  writeFileSync(join(folder, 'kubeconfig'), JSON.stringify(KUBECONFIG));

  start('etcd', ['--data-dir=etcd', '--unsafe-no-fsync']);
  start('kube-apiserver', [...FLAGS, ...SERVER_FLAGS]);
  await waitFor({ method: 'GET', path: '/readyz' }, ({ code }) => code === 200);
  const controller =
    '--kubeconfig=kubeconfig --controllers=clusterrole-aggregation --leader-elect=false --secure-port=0';
  start('kube-controller-manager', controller.split(' '));
  const admin = { method: 'GET', path: '/apis/rbac.authorization.k8s.io/v1/clusterroles/admin', fields: ['rules.0'] };
  await waitFor(admin, ({ values }) => Boolean(values?.[0]));
  return send;
}

const KUBECONFIG = {
  clusters: [{ name: 'real', cluster: { server: 'https://127.0.0.1:6443', 'insecure-skip-tls-verify': true } }],
  users: [{ name: 'real', user: { token: tokenOf() } }],
  contexts: [{ name: 'real', context: { cluster: 'real', user: 'real' } }],
  'current-context': 'real',
};

async function waitFor(step: Step, isDone: (verdict: Verdict) => boolean): Promise<void> {
  let last: unknown;
  for (let second = 0; second < START_TIMEOUT_SECONDS; second++) {
    await sleep(1000);
    try {
      if (isDone(await send(step))) return;
    } catch (error) {
      last = error;
    }
  }
  throw new Error(`the real server did not start: no good response to ${step.path}`, { cause: last });
}

const agent = new Agent({ keepAlive: true, rejectUnauthorized: false });

function send(step: Step): Promise<Verdict> {
  const { method, path, body } = step;
  const content = body === undefined ? '' : JSON.stringify(body);
  const authorization = `Bearer ${tokenOf(step.user)}`;
  const headers = { ...headersOf(step), authorization, 'content-length': Buffer.byteLength(content) };
  return new Promise((resolve, reject) => {
    request({ host: '127.0.0.1', port: 6443, agent, method, path, headers }, (response) => {
      const {
        statusCode: code = 0,
        headers: { warning = '' },
      } = response;
      text(response).then((reply) => resolve(verdictOf(step, { code, body: readJson(reply), warning })), reject);
    })
      .on('error', reject)
      .end(content);
  });
}
