// How a new node finds its cluster. Models rabbit_peer_discovery and rabbit_peer_discovery_k8s.
import { ApiError } from '../../../client/client.ts';
import { inClusterClient } from '../../../client/component-client.ts';
import { Endpoints } from '../../../client/resources.ts';
import { sortBy } from '../../../lib/order.ts';
import { MILLISECOND, SECOND } from '../../../sim/env.ts';
import { RpcFailure } from '../../../sim/net/http.ts';
import type { Task } from '../../../unix/task.ts';
import { componentEnv } from '../../common/server.ts';
import type { Broker } from './broker.ts';
import { nodeOf } from './node.ts';

export type Log = (text: string, level?: 'info' | 'error') => Promise<void>;

const ACCOUNT = '/var/run/secrets/kubernetes.io/serviceaccount';
const EXTRA_FILES = '/etc/rabbitmq/conf.d';
const TRIES = 10;

/** Joins a peer if the configuration names a way to find one. Returns false if the node fails to boot. */
export async function discover(task: Task, broker: Broker, version: string, log: Log): Promise<boolean> {
  const settings = formationSettings(task);
  const backend = settings.get('peer_discovery_backend');
  if (backend === undefined || broker.isClustered) return true;
  const [major = 0, minor = 0] = version.split('.').map(Number);
  const isBefore = (x: number, y: number): boolean => major < x || (major === x && minor < y);
  const own = nodeOf(task);
  // Since 4.1, the Kubernetes backend doesn't call the API, and a StatefulSet's first Pod founds the cluster.
  let nodes: readonly string[] | undefined = [own.replace(/-\d+(?=\.|$)/, '-0')];
  if (backend.includes('classic'))
    nodes = [...settings].filter(([name]) => name.startsWith('classic_config.nodes.')).map(([, node]) => node);
  else if (/k8s|kubernetes/.test(backend) && isBefore(4, 1)) nodes = await nodesOfService(task, settings, log);
  if (nodes === undefined) {
    if (isBefore(3, 13)) return false;
    await log('Peer discovery: could not discover and join another node; proceeding as a standalone node', 'error');
    return true;
  }
  await log(`Peer discovery backend ${backend} returned ${nodes.length} nodes`);
  const peers = nodes.filter((node) => node !== own);
  // Nodes that start together would wait for each other, so the first one of the list doesn't.
  for (let tries = nodes[0] === own ? 1 : TRIES; tries > 0 && peers.length > 0; tries--) {
    for (const peer of peers)
      if (await broker.join(peer)) {
        await log(`Node '${peer}' selected for auto-clustering`);
        return true;
      }
    if (tries > 1) await task.sleep(SECOND);
  }
  return true;
}

/** The settings below `cluster_formation`. */
function formationSettings({ fs, vars }: Task): ReadonlyMap<string, string> {
  const file = `${(vars.get('RABBITMQ_CONFIG_FILE') ?? '/etc/rabbitmq/rabbitmq').replace(/\.conf$/, '')}.conf`;
  const names = fs.kind(EXTRA_FILES) === 'directory' ? fs.list(EXTRA_FILES) : [];
  const text = [file, ...names.map((name) => `${EXTRA_FILES}/${name}`)]
    .filter((path) => path.endsWith('.conf') && fs.kind(path) === 'file')
    .map((path) => fs.read(path))
    .join('\n');
  const lines = text.matchAll(/^\s*cluster_formation\.([\w.]+)\s*=\s*(\S+)/gm);
  return new Map([...lines].map(([, name = '', value = '']) => [name, value]));
}

/** The nodes at the addresses of the broker's Service, ready or not. Undefined: the API never returned them. */
async function nodesOfService(
  task: Task,
  settings: ReadonlyMap<string, string>,
  log: Log,
): Promise<readonly string[] | undefined> {
  const setting = (name: string): string | undefined =>
    task.vars.get(`K8S_${name.toUpperCase()}`) ?? settings.get(`k8s.${name}`);
  const env = componentEnv(task);
  const namespace = env.disk.read(`${ACCOUNT}/namespace`)?.trim() ?? 'default';
  const client = inClusterClient(env, { userAgent: 'rabbitmq' });
  try {
    for (let left = TRIES - 1; left >= 0; left--) {
      try {
        const { subsets = [] } = await task.wait(
          client.get(Endpoints, setting('service_name') ?? 'rabbitmq', namespace),
        );
        const all = subsets.flatMap(({ addresses = [], notReadyAddresses = [] }) => [
          ...addresses,
          ...notReadyAddresses,
        ]);
        return sortBy(all, ({ hostname, ip }) => hostname ?? ip).map(({ hostname, ip }) => {
          if (ip === env.ip) return nodeOf(task);
          const host = setting('address_type') === 'hostname' ? (hostname ?? ip) : ip;
          return `rabbit@${host}${host === ip ? '' : (setting('hostname_suffix') ?? '')}`;
        });
      } catch (error) {
        if (!(error instanceof ApiError || error instanceof RpcFailure)) throw error;
        const reason = error instanceof ApiError ? String(error.code) : error.message;
        await log(`Failed to fetch a list of nodes from Kubernetes API: ${reason}`, 'error');
        await log(
          `Peer discovery returned an error: "${reason}". Will retry after a delay of 500 ms, ${left} retries left...`,
          'error',
        );
        await task.sleep(500 * MILLISECOND);
      }
    }
    return undefined;
  } finally {
    client.close();
  }
}
