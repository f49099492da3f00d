// Turns k3d's settings into a LocalCluster.
import { RELEASES, type MinorVersion } from '../../../api/releases.ts';
import {
  DOCKER_NETWORKS,
  MAX_LOCAL_NODES,
  type LocalCluster,
  type LocalNode,
  type PortMapping,
} from '../../../api/protocols/local-cluster.ts';
import { warnOfMissing } from '../../../unix/commands/refuse.ts';
import { Fatal, type Invocation } from './command-line.ts';
import type { Config, Filtered } from './config.ts';

export const K3D_VERSION = '5.9.0';
export const k3sTag = (version: MinorVersion): string => `${RELEASES[version].gitVersion}-k3s1`;
export const ROLE_NAMES = { 'control-plane': 'server', worker: 'agent', balancer: 'loadbalancer' } as const;

/** The balancer has the address before the first node. */
const addressOf = (index: number): string => `${DOCKER_NETWORKS.k3d}.${3 + index}`;

/** Without its port mappings. */
export function describeCluster(config: Config, version: MinorVersion, freePort: number): LocalCluster {
  const { name, servers, agents, apiPort = String(freePort) } = config;
  const image = `rancher/k3s:${k3sTag(version)}`;
  const invalidName = `Failed Cluster Configuration Validation:  provided cluster name '${name}' does not match requirements`;
  if (!/^[a-z\d](?:[a-z\d.-]*[a-z\d])?$/i.test(name))
    throw new Fatal(`${invalidName}: Invalid cluster name. name ${name} is not a valid hostname as per RFC 1123`);
  if (name.length > 32)
    throw new Fatal(`${invalidName}: Cluster name must be <= 32 characters, but has ${name.length}`);
  if (servers === 0 || servers + agents > MAX_LOCAL_NODES)
    throw new Fatal(`Kubarium simulates clusters with at least one server and at most ${MAX_LOCAL_NODES} nodes`);
  if (servers > 1 && !config.hasBalancer) throw new Fatal('Kubarium does not simulate several servers with --no-lb');
  const [, apiHost, apiPortText] = /^(?:([\w.-]+):)?(\d{1,5})$/.exec(apiPort) ?? [];
  const apiHostPort = Number(apiPortText);
  if (!isPort(apiHostPort))
    throw new Fatal(
      `failed to parse Port Exposure specification '${apiPort}': Format must be [(HostIP|HostName):]HostPort`,
    );
  const context = `k3d-${name}`;
  const prefix = context.toLowerCase();
  const nodes = Array.from({ length: servers + agents }, (_, index): LocalNode => {
    const [role, number] =
      index < servers ? (['control-plane', index] as const) : (['worker', index - servers] as const);
    return { name: `${prefix}-${ROLE_NAMES[role]}-${number}`, role, ip: addressOf(index), image };
  });
  for (const argument of config.k3sArgs) targetsOf(config, nodes, 'K3sExtraArg', argument);
  const balancer = { name: `${prefix}-serverlb`, ip: addressOf(-1), image: `ghcr.io/k3d-io/k3d-proxy:${K3D_VERSION}` };
  return {
    tool: 'k3d',
    name,
    context,
    user: `admin@${context}`,
    version,
    nodes: withLabels(config, nodes),
    ...(config.hasBalancer && { balancer }),
    apiHostPort,
    ...((apiHost === 'localhost' || apiHost === '127.0.0.1') && { apiHostIp: '127.0.0.1' }),
    podCidr: '10.42.0.0/16',
    hasKindnet: true,
    dnsReplicas: 1,
  };
}

const isPort = (port: number): boolean => port >= 1 && port <= 65535;

/** k3d counts the load balancer as a node, so only a single server with --no-lb needs no filter. */
function targetsOf(
  { hasBalancer }: Config,
  nodes: readonly LocalNode[],
  what: string,
  { value, filters }: Filtered,
): readonly LocalNode[] {
  if (filters.length > 0) return filters.flatMap((filter) => select(nodes, filter));
  if (nodes.length === 1 && !hasBalancer) return nodes;
  throw new Fatal(`${what} '${value}' lacks a node filter, but there's more than one node`);
}

function withLabels(config: Config, nodes: readonly LocalNode[]): LocalNode[] {
  const targeted = config.labels.map((label) => {
    const [key = '', text = ''] = label.value.split('=');
    return { key, text, targets: targetsOf(config, nodes, 'k3s node label mapping', label) };
  });
  return nodes.map((node) => {
    const own = targeted.filter(({ targets }) => targets.includes(node));
    return { ...node, labels: Object.fromEntries(own.map(({ key, text }) => [key, text])) };
  });
}

/** Applies a node filter such as `agent:0,2`, `agent:1-`, `servers:*:proxy` or `all`. The balancer stands for all nodes. */
function select(nodes: readonly LocalNode[], filter: string): readonly LocalNode[] {
  if (/^(?:all|loadbalancer)\b/.test(filter)) return nodes;
  const [, role, subset] = /^(server|agent)s?:(\*|[\d,]+|\d*-\d*)(?::proxy|:direct)?$/.exec(filter) ?? [];
  if (subset === undefined)
    throw new Fatal(`Failed to parse node filters: invalid format or empty subset in '${filter}'`);
  const group = nodes.filter((node) => ROLE_NAMES[node.role] === role);
  const missing = subset.match(/\d+/g)?.find((index) => Number(index) >= group.length);
  if (missing !== undefined)
    throw new Fatal(`Index out of range: index '${missing}' < 0 or > number of available nodes in filter '${filter}'`);
  if (subset === '*') return group;
  const [first, last] = subset.split('-');
  if (last !== undefined) return group.slice(Number(first), last === '' ? undefined : Number(last) + 1);
  return group.filter((_, index) => subset.split(',').includes(String(index)));
}

/** Adds mappings to the balancer, or with the suffix `direct` to a node. */
export async function withPorts(
  run: Invocation,
  base: LocalCluster,
  ports: readonly Filtered[],
): Promise<LocalCluster> {
  let { nodes, balancer } = base;
  for (const { value, filters } of ports) {
    const isDefault = filters.length === 0 || filters.some((filter) => filter.startsWith('loadbalancer'));
    const reason =
      filters.length > 0 ? 'targets the loadbalancer' : "lacks a nodefilter, but there's more than one node";
    if (isDefault)
      await run.log('INFO', `portmapping '${value}' ${reason}: defaulting to [servers:*:proxy agents:*:proxy]`);
    const targets = isDefault ? undefined : filters.flatMap((filter) => select(nodes, filter)).map(({ name }) => name);
    const mappings = await parsePorts(run, value);
    if (filters.some((filter) => filter.endsWith(':direct'))) {
      if (targets?.length !== 1)
        throw new Fatal(`error: cannot apply a direct port-mapping (${value}) to more than one node`);
      nodes = nodes.map((node) =>
        targets.includes(node.name) ? { ...node, ports: [...(node.ports ?? []), ...mappings] } : node,
      );
    } else if (balancer === undefined) {
      throw new Fatal(
        "failed to transform ports: port-mapping of type 'proxy' specified, but loadbalancer is disabled",
      );
    } else {
      const added = mappings.map((mapping) => ({ ...mapping, ...(targets && { nodes: targets }) }));
      balancer = { ...balancer, ports: [...(balancer.ports ?? []), ...added] };
    }
  }
  return { ...base, nodes, ...(balancer && { balancer }) };
}

/** Reads `[HOST:][HOSTPORT:]CONTAINERPORT[/PROTOCOL]`, whose ports may be ranges. */
async function parsePorts({ task }: Invocation, spec: string): Promise<PortMapping[]> {
  const pattern = /^(?:(?:([\d.]+):)?(\d+)(?:-(\d+))?:)?(\d+)(?:-(\d+))?(?:\/(tcp|udp))?$/;
  const [, hostIp, host, hostEnd = host, container, containerEnd = container, protocol] = pattern.exec(spec) ?? [];
  const length = Number(containerEnd) - Number(container) + 1;
  const hostPort =
    host === undefined ? 32768 + task.env.choices.random(`k3d port ${spec}`).below(20_000) : Number(host);
  const isMatched = host === undefined || Number(hostEnd) - hostPort + 1 === length;
  if (!isMatched || ![length, hostPort, hostPort + length - 1, Number(container), Number(containerEnd)].every(isPort))
    throw new Fatal(`failed to transform ports: error parsing port spec '${spec}': invalid port or range`);
  if (protocol === 'udp') await warnOfMissing(task, `the UDP port mapping ${spec}`);
  if (protocol === 'udp') return [];
  return Array.from({ length }, (_, index) => ({
    ...(hostIp && { hostIp }),
    hostPort: hostPort + index,
    containerPort: Number(container) + index,
  }));
}
