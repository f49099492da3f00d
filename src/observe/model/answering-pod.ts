// Finds the Pod that responded to a request of the browser. It reads the request's packets, never the page.
import type { Pod } from '../../api/types.gen.ts';
import type { Micros, ProcessId } from '../../sim/env.ts';
import { nameIn, PREFIX, readAs } from '../store/stored.ts';
import { colourOf, revisionOf } from './colours.ts';
import type { Packet } from './command-chains.ts';
import { podOfProcess } from './fold-traffic.ts';
import { nameOfProcess } from './leaders.ts';
import { ownerName } from './pods.ts';
import { between, type Ring } from './ring.ts';
import type { SandboxState, World } from './world.ts';

export interface AnsweringPod {
  readonly name: string;
  readonly uid: string;
  /** Its etcd key. */
  readonly key: string;
  /** Its machine. */
  readonly host: string;
  /** The name of its Deployment or other workload. */
  readonly owner: string;
  /** As `kubectl rollout history` numbers it. Undefined if its workload has no revisions. */
  readonly revision: number | undefined;
  /** The N of `--app-N`, as on the map. */
  readonly colour: number;
  /** An ingress controller or a Gateway made the response itself. */
  readonly isProxy: boolean;
}

export interface PacketHistory {
  readonly messages: Ring<Packet>;
  readonly routings: Ring<{ readonly at: Micros; readonly source: string; readonly cause?: string }>;
}

const INGRESS_CONTROLLERS = /ingress|traefik|envoy/;

export const isIngressController = (world: World, process: ProcessId): boolean =>
  INGRESS_CONTROLLERS.test(`${world.processes.get(process)?.program ?? ''} ${nameOfProcess(world, process)}`);

/**
 * The first Pod on a request's path that responded and isn't a proxy, or else the last proxy. Packets count rather than connections,
 * because a proxy reuses its upstream connections.
 */
export function answeringPod(
  history: PacketHistory,
  world: World,
  request: string,
  since: Micros,
): AnsweringPod | undefined {
  const ofRequest = <T extends { readonly at: Micros; readonly cause?: string }>(ring: Ring<T>): T[] =>
    between(ring, since, Infinity).filter(({ cause }) => cause === request);
  const packets = ofRequest(history.messages).filter(({ protocol }) => protocol === 'pod');
  const gateways = ofRequest(history.routings).map(({ source }) => source);
  const isProxy = (process: ProcessId): boolean => gateways.includes(process) || isIngressController(world, process);
  const responders = [...new Set(packets.map(({ to }) => to))].flatMap((process) => {
    const sandbox = podOfProcess(world, process);
    const hasResponded = packets.some(({ from, label }) => from === process && label?.status !== undefined);
    return sandbox && hasResponded ? [{ sandbox, isProxy: isProxy(process) }] : [];
  });
  const found = responders.find((responder) => !responder.isProxy) ?? responders.at(-1);
  return found && { ...describe(world, found.sandbox), isProxy: found.isProxy };
}

function describe(world: World, { pod: path, uid, node }: SandboxState): Omit<AnsweringPod, 'isProxy'> {
  const key = PREFIX.pods + path;
  const stored = world.pods.get(key);
  // A Pod that was deleted by force still runs for a moment.
  const pod = stored ? readAs('pods', stored) : { metadata: { name: nameIn(path) } };
  const colour = colourOf(world, revisionOf(pod));
  return {
    name: nameIn(path),
    uid,
    key,
    host: node,
    owner: ownerName(pod),
    revision: revisionNumber(world, pod),
    colour,
  };
}

function revisionNumber({ objects }: World, { metadata }: Partial<Pod>): number | undefined {
  const owner = metadata?.ownerReferences?.find(({ controller }) => controller === true);
  const hash = metadata?.labels?.['controller-revision-hash'];
  const find = (prefix: string, name = '') => objects.get(`${prefix}${metadata?.namespace}/${name}`);
  const set = owner?.kind === 'ReplicaSet' ? find(PREFIX.replicasets, owner.name) : undefined;
  if (set)
    return Number(readAs('replicasets', set).metadata?.annotations?.['deployment.kubernetes.io/revision']) || undefined;
  // A StatefulSet labels its Pods with the name of the revision, and a DaemonSet with its hash.
  const stored = find(PREFIX.controllerrevisions, owner?.kind === 'DaemonSet' ? `${owner.name}-${hash}` : hash);
  return stored && Number(readAs('controllerrevisions', stored).revision);
}
