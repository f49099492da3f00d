// Makes the machine a node. Models cmd/kubeadm/app/cmd/join.go.
import { Ports } from '../../api/ports.ts';
import type { Node } from '../../api/types.gen.ts';
import { conditionOf } from '../../api/conditions.ts';
import { ApiError } from '../../client/client.ts';
import { clientWithConfig } from '../../client/component-client.ts';
import type { RestClient } from '../../client/contract.ts';
import { kubeConfigText } from '../../client/kube-config.ts';
import { ConfigMaps, Nodes } from '../../client/resources.ts';
import { formatDuration } from '../../lib/duration.ts';
import { MINUTE, SECOND } from '../../lib/time.ts';
import { createHttpClient } from '../../sim/net/http-client.ts';
import { RpcFailure } from '../../sim/net/http.ts';
import type { Task } from '../../unix/task.ts';
import { KUBERNETES, KubeadmError, readConfiguration, wrap, type Call, type KubeadmCommand } from './call.ts';
import { discover, type ClusterInfo } from './discovery.ts';
import { nodeOf } from './config-file.ts';
import { existingFiles, nodeProblems, report } from './preflight.ts';

const BOOTSTRAP = `${KUBERNETES}/bootstrap-kubelet.conf`;
const KUBELET = '/var/lib/kubelet';
const HEALTH_TIMEOUT = 4 * MINUTE;
const TLS_TIMEOUT = 5 * MINUTE;

export const join: KubeadmCommand = {
  name: 'join',
  about: 'Run this on any machine you wish to join an existing cluster',
  async run(call) {
    const { task } = call;
    const options = optionsOf(call);
    await task.print('[preflight] Running pre-flight checks\n');
const run = { task, node: nodeOf(call) };
const files = existingFiles(run, [`${KUBERNETES}/kubelet.conf`, `${KUBERNETES}/pki/ca.crt`]);
await wrap('error execution phase preflight', async () => report(run, [...files, ...(await nodeProblems(run))]));
    const info = await wrap('error execution phase preflight', () => discover(task, options));
    writeBootstrapConfig(task, info, options.token);
    const client = clientWithConfig(task.env, BOOTSTRAP, { userAgent: 'kubeadm' });
    try {
      await wrap('error execution phase preflight', () => readConfiguration(call, client, 'preflight'));
      await wrap('error execution phase kubelet-start', () => startKubelet(task, client));
    } finally {
      client.close();
      task.env.disk.remove(BOOTSTRAP);
    }
    await task.print(DONE);
  },
};

const DONE = `
This node has joined the cluster:
* Certificate signing request was sent to apiserver and a response was received.
* The Kubelet was informed of the new secure connection details.

Run 'kubectl get nodes' on the control-plane to see this node join the cluster.

`;

function optionsOf({ flags, args }: Call): Parameters<typeof discover>[1] {
  const [server] = args;
  if (server === undefined) throw new KubeadmError('discovery: Invalid value: "": bootstrapToken or file must be set');
  const token = flags.get('token') ?? flags.get('discovery-token') ?? '';
  const pins = flags.list('discovery-token-ca-cert-hash');
  const invalid: string[] = [];
  if (pins.length === 0 && !flags.bool('discovery-token-unsafe-skip-ca-verification', false))
    invalid.push(
      'discovery.bootstrapToken.caCertHashes: Invalid value: "": using token-based discovery without caCertHashes can be unsafe. Set unsafeSkipCAVerification as true in your kubeadm config file or pass --discovery-token-unsafe-skip-ca-verification flag to continue',
    );
  if (!/^[a-z0-9]{6}\.[a-z0-9]{16}$/.test(token))
    for (const field of ['bootstrapToken.token', 'tlsBootstrapToken'])
      invalid.push(`discovery.${field}: Invalid value: "": the bootstrap token is invalid`);
  if (invalid.length > 0) throw new KubeadmError(invalid.length === 1 ? (invalid[0] ?? '') : `[${invalid.join(', ')}]`);
  return { server, token, pins };
}

function writeBootstrapConfig({ env: { disk } }: Task, { server, authority }: ClusterInfo, token: string): void {
  const user = 'tls-bootstrap-token-user';
  disk.write(BOOTSTRAP, kubeConfigText({ server, authority, user, credentials: { token } }));
  disk.write(`${KUBERNETES}/pki/ca.crt`, authority);
}

async function startKubelet(task: Task, client: RestClient): Promise<void> {
  const { env } = task;
  const node = await existingNode(task, client);
  if (conditionOf(node?.status?.conditions, 'Ready')?.status === 'True')
    throw new KubeadmError(
      `a Node with name "${env.host}" and status "Ready" already exists in the cluster. You must delete the existing Node or change the name of this new joining Node`,
    );
  const { data = {} } = await task.wait(client.get(ConfigMaps, 'kubelet-config', 'kube-system'));
  const files = {
    [`${KUBELET}/config.yaml`]: data['kubelet'] ?? '',
    [`${KUBELET}/kubeadm-flags.env`]: `KUBELET_KUBEADM_ARGS="--hostname-override=${env.host} --node-ip=${env.ip}"\n`,
  };
  for (const [path, text] of Object.entries(files)) env.disk.write(path, text);
  const [config, flags] = Object.keys(files);
  await task.print(
    `[kubelet-start] Writing kubelet configuration to file "${config}"\n` +
      `[kubelet-start] Writing kubelet environment file with flags to file "${flags}"\n` +
      '[kubelet-start] Starting the kubelet\n',
  );
  env.services.control('kubelet', 'restart');
  await untilHealthy(task);
  await task.print('[kubelet-start] Waiting for the kubelet to perform the TLS Bootstrap\n');
  await until(task, TLS_TIMEOUT, async () => env.disk.read(`${KUBERNETES}/kubelet.conf`) !== undefined);
}

async function existingNode(task: Task, client: RestClient): Promise<Node | undefined> {
  try {
    return await task.wait(client.get(Nodes, task.env.host));
  } catch (error) {
    if (error instanceof ApiError && error.reason === 'NotFound') return undefined;
    throw error;
  }
}

async function untilHealthy(task: Task): Promise<void> {
  const { env } = task;
  const address = `127.0.0.1:${Ports.kubeletHealthz}`;
  await task.print(
    `[kubelet-check] Waiting for a healthy kubelet at http://${address}/healthz. This can take up to ${formatDuration(HEALTH_TIMEOUT)}\n`,
  );
  const started = env.uptime();
  const client = createHttpClient(env, address, { protocol: 'kubelet' });
  await until(task, HEALTH_TIMEOUT, async () => {
    try {
      return (await task.wait(client.request({ method: 'GET', path: '/healthz' }))).status === 200;
    } catch (error) {
      if (error instanceof RpcFailure) return false;
      throw error;
    }
  });
  client.close();
  await task.print(`[kubelet-check] The kubelet is healthy after ${formatDuration(env.uptime() - started)}\n`);
}

async function until(task: Task, timeout: number, isDone: () => Promise<boolean>): Promise<void> {
  const end = task.env.uptime() + timeout;
  while (!(await isDone())) {
    if (task.env.uptime() > end) throw new KubeadmError('context deadline exceeded');
    await task.sleep(SECOND);
  }
}
