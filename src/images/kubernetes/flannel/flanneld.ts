// Models main.go and pkg/subnet/kube of flannel v0.28.
import type { Node } from '../../../api/types.gen.ts';
import { ApiError, type Client } from '../../../client/client.ts';
import { reportIgnored } from '../../../client/command-line/settings.ts';
import { inClusterClient } from '../../../client/component-client.ts';
import type { Informer } from '../../../client/contract.ts';
import { createInformer } from '../../../client/create-informer.ts';
import { logText } from '../../../client/klog.ts';
import { errorText } from '../../../client/request-failure.ts';
import { Nodes, Pods } from '../../../client/resources.ts';
import { parseFlags } from '../../../lib/flags.ts';
import { formatTime } from '../../../lib/time.ts';
import type { ImageContent } from '../../../oci/catalogue.ts';
import type { Env } from '../../../sim/env.ts';
import { RpcFailure } from '../../../sim/net/http.ts';
import { addressOf, inCidr } from '../../../sim/net/netfilter.ts';
import { refuse } from '../../../unix/commands/refuse.ts';
import { isModuleLoaded } from '../../../unix/kernel-settings.ts';
import type { Command, Task } from '../../../unix/task.ts';
import { componentEnv, execInPlace, flag, serveBeside, sync, untilSignalled } from '../../common/server.ts';
import { problemOf } from '../../common/start-up.ts';
import { ALPINE_COMMANDS } from '../../linux/busybox.ts';
import { keepForwardRules, keepMasqueradeRules } from './iptables.ts';
import { leaseAnnotations, routeToOtherNodes, VXLAN_DEVICE } from './leases.ts';
import { parseNetConfig, type NetConfig } from './net-config.ts';

const NET_CONFIG = '/etc/kube-flannel/net-conf.json';
const SUBNET_FILE = '/run/flannel/subnet.env';
const SIMULATED_FLAGS = /^--?(ip-masq|kube-subnet-mgr|healthz-port|iface)(=|$)/;
const OTHER_BACKENDS = ['alloc', 'extension', 'ipip', 'ipsec', 'tencent-vpc', 'udp', 'wireguard'];
const FIRST_MINOR_WITH_MODULE_CHECK = 26;

interface SubnetManager {
  readonly client: Client;
  readonly config: NetConfig;
  readonly nodes: Informer<Node>;
  readonly nodeName: string;
}

/** flanneld logs the message at this line of main.go, and exits with code 1. */
class Fatal extends Error {
  readonly line: number;
  constructor(line: number, message: string) {
    super(message);
    this.line = line;
  }
}

const flanneld: Command = async (task) => {
  if (!parseFlags(task.argv).bool('kube-subnet-mgr', false)) return refuse(task, 'flannel without --kube-subnet-mgr');
  if (task.context.workload?.hostNetwork !== true) return refuse(task, 'flannel without hostNetwork');
  try {
    await start(task, componentEnv(task));
  } catch (error) {
    if (!(error instanceof Fatal)) throw error;
    logText(task.env, 'E', `main.go:${error.line}`, error.message);
    return 1;
  }
  return untilSignalled(task);
};

async function start(task: Task, env: Env): Promise<void> {
  const manager = await createSubnetManager(task, env);
  const { config, nodes, nodeName } = manager;
  const ignored = [
    ...task.argv.filter((word) => word.startsWith('-') && !SIMULATED_FLAGS.test(word)),
    ...[...task.vars.keys()].filter((name) => name.startsWith('FLANNELD_')),
    ...config.ignored.map((name) => `${name} in net-conf.json`),
  ];
  for (const setting of ignored) reportIgnored(env, { component: 'flannel' }, setting);
  logText(env, 'I', 'main.go:540', `Found network config - Backend type: ${config.backend}`);
  checkMachine(task, config);
  const subnet = await registerNetwork(task, manager);
  const masquerades = parseFlags(task.argv).bool('ip-masq', false);
  logText(env, 'I', 'iptables.go:50', 'Starting flannel in iptables mode...');
  if (masquerades) keepMasqueradeRules(env, config.network, subnet);
  keepForwardRules(env, config.network);
  serveHealth(task, writeSubnetFile(task, config, subnet, masquerades));
  logText(env, 'I', 'main.go:488', 'Running backend.');
  routeToOtherNodes(env, nodes, nodeName, config.backend);
  const now = formatTime(env.now());
  const condition = { type: 'NetworkUnavailable', status: 'False', lastHeartbeatTime: now, lastTransitionTime: now };
  const conditions = [{ ...condition, reason: 'FlannelIsUp', message: 'Flannel is running on this node' }];
  await patchNode(manager, { status: { conditions } }).catch((error: unknown) =>
    logText(env, 'E', 'main.go:502', `CompleteLease execute error err: ${requestError(error)}`),
  );
  logText(env, 'I', 'main.go:509', 'Waiting for all goroutines to exit');
}

async function createSubnetManager(task: Task, env: Env): Promise<SubnetManager> {
  const failure = (text: string): Fatal => new Fatal(251, `Failed to create SubnetManager: ${text}`);
  const client = inClusterClient(env, { userAgent: 'flanneld' });
  let nodeName = task.vars.get('NODE_NAME');
  if (!nodeName) {
    const [name, namespace] = [task.vars.get('POD_NAME'), task.vars.get('POD_NAMESPACE')];
    if (!name || !namespace) throw failure('env variables POD_NAME and POD_NAMESPACE must be set');
    const pod = await client.get(Pods, name, namespace).catch((error: unknown) => {
      throw failure(`error retrieving pod spec for '${namespace}/${name}': ${requestError(error)}`);
    });
    nodeName = pod.spec.nodeName ?? '';
  }
  const text = env.disk.read(NET_CONFIG);
  if (text === undefined) throw failure(`failed to read net conf: open ${NET_CONFIG}: no such file or directory`);
  const config = parseNetConfig(text);
  if ('error' in config) throw failure(`error parsing subnet config: ${config.error}`);
  logText(env, 'I', 'kube.go:139', 'Waiting 10m0s for node controller to sync');
  const nodes = createInformer(env, client, Nodes);
  const synced = env.deferred<void>();
  nodes.whenSynced(() => synced.resolve());
  nodes.start();
  await task.wait(synced.promise);
  logText(env, 'I', 'kube.go:163', 'Node controller sync successful');
  logText(env, 'I', 'main.go:255', `Created subnet manager: Kubernetes Subnet Manager - ${nodeName}`);
  return { client, config, nodes, nodeName };
}

function checkMachine(task: Task, { usesNftables }: NetConfig): void {
  const { env } = task;
  const minor = Number(String(env.args['version']).split('.')[1]);
  if (minor >= FIRST_MINOR_WITH_MODULE_CHECK && !usesNftables && !isModuleLoaded(env.disk, 'br_netfilter')) {
    const setting = '/proc/sys/net/bridge/bridge-nf-call-iptables';
    throw new Fatal(292, `Failed to check br_netfilter: stat ${setting}: no such file or directory`);
  }
  const interfaces = [flag(task, 'iface', 'eth0'), ...parseFlags(task.argv).all('iface')];
  if (!interfaces.some((name) => name === 'eth0' || name === env.ip))
    throw new Fatal(367, 'Failed to find interface to use that matches the interfaces and/or regexes provided');
  logText(env, 'I', 'match.go:269', `Using interface with name eth0 and address ${env.ip}`);
}

/** Returns the node's Pod range. */
async function registerNetwork({ env, context }: Task, manager: SubnetManager): Promise<string> {
  const { nodes, nodeName } = manager;
  const { network, backend } = manager.config;
  if (OTHER_BACKENDS.includes(backend))
    throw new Fatal(376, `Kubarium does not simulate the ${backend} backend. Use vxlan or host-gw.`);
  if (backend !== 'vxlan' && backend !== 'host-gw')
    throw new Fatal(376, `Error fetching backend: unknown backend type: ${backend}`);
  if (context.capabilities?.effective.has('NET_ADMIN') !== true)
    throw new Fatal(384, 'Error registering network: operation not permitted');
  const failure = (text: string): Fatal =>
    new Fatal(384, `Error registering network: failed to acquire lease: ${text}`);
  const subnet = nodes.get(nodeName)?.spec.podCIDR;
  if (subnet === undefined) throw failure(`node "${nodeName}" pod cidr not assigned`);
  const { ip, bits } = addressOf(subnet);
  await patchNode(manager, { metadata: { annotations: leaseAnnotations(backend, env.ip, ip) } }).catch(
    (error: unknown) => {
      throw failure(`failed to patch node "${nodeName}". Error: ${requestError(error)}`);
    },
  );
  if (!inCidr(network, ip) || addressOf(network).bits > bits)
    throw failure(
      `subnet "${network}" specified in the flannel net config doesn't contain "${subnet}" PodCIDR of the "${nodeName}" node`,
    );
  if (backend === 'vxlan') {
    logText(env, 'I', 'vxlan.go:128', 'VXLAN config: VNI=1 Port=0 GBP=false Learning=false DirectRouting=false');
    env.print('Kubarium does not simulate VXLAN encapsulation, so blocking UDP port 8472 has no effect.\n', 'stderr');
    env.net.replaceRoute({ to: ip, device: VXLAN_DEVICE, address: ip });
  }
  return subnet;
}

/** The CNI plugin reads this file for each new Pod. Returns whether it was written. */
function writeSubnetFile({ env, fs }: Task, config: NetConfig, subnet: string, masquerades: boolean): boolean {
  const gateway = subnet.replace(/\d+(?=\/)/, (last) => String(Number(last) + 1));
  const mtu = config.backend === 'vxlan' ? 1450 : 1500;
  const text = `FLANNEL_NETWORK=${config.network}\nFLANNEL_SUBNET=${gateway}\nFLANNEL_MTU=${mtu}\nFLANNEL_IPMASQ=${masquerades}\n`;
  const problem = problemOf(() => fs.write(SUBNET_FILE, text));
  if (problem === undefined) logText(env, 'I', 'main.go:481', `Wrote subnet file to ${SUBNET_FILE}`);
  else logText(env, 'W', 'main.go:479', `Failed to write subnet file: ${problem}`);
  return problem === undefined;
}

function serveHealth(task: Task, isReady: boolean): void {
  const port = Number(flag(task, 'healthz-port', '0'));
  if (!port) return;
  serveBeside(task, port, (exchange) => {
    if (exchange.request.path === '/healthz') exchange.respond(200, 'flanneld is running');
    else if (exchange.request.path !== '/readyz') exchange.respond(404, '404 page not found\n');
    else if (isReady) exchange.respond(200, 'flanneld is ready');
    else exchange.respond(503, 'flanneld is not ready yet');
  });
}

const patchNode = ({ client, nodeName }: SubnetManager, patch: object): Promise<Node> =>
  client.patch(Nodes, nodeName, undefined, 'application/strategic-merge-patch+json', patch, { subresource: 'status' });

function requestError(error: unknown): string {
  if (error instanceof ApiError || error instanceof RpcFailure) return errorText(error);
  throw error;
}

const installConf: Command = async (task) => {
  const code = await execInPlace(task, ['cp', '-f', ...task.argv.slice(1)]);
  await sync(task);
  return code;
};

export const content: ImageContent = {
  commands: { ...ALPINE_COMMANDS, '/opt/bin/flanneld': flanneld, '/opt/bin/install-conf': installConf },
};
