import { sentenceOf } from '../contracts/action.ts';
import type { History } from '../observe/model/history.ts';
import { etcdLeader, leaseHolder, processOf } from '../observe/model/leaders.ts';
import { isCustomKey, kindText, objectOf, parseObject, partsOfKey, PREFIX } from '../observe/store/stored.ts';
import { podsOf, type PodShape, type PodView, podsInApiOn } from '../observe/model/pods.ts';
import type { Target } from '../observe/model/target.ts';
import type { StoredObject, World } from '../observe/model/world.ts';
import { shownNames } from '../observe/model/shown-names.ts';
import { writesOf } from '../observe/model/writes.ts';
import { nodeKeyOf, nodeNameOf } from '../observe/model/node-names.ts';
import { customOwner } from '../observe/selectors/custom-resources.ts';
import { PART_NAMES, partState } from '../observe/selectors/installed-parts.ts';

/** Stands for all pods without a machine, instead of an object's key. */
export const WAITING_PODS = PREFIX.pods;

/** The inspected thing. */
export interface Subject {
  readonly target: Target;
  readonly title: string;
  readonly under: string;
  readonly icon: 'help' | 'internet' | 'laptop' | 'partition' | 'registry' | 'worker';
  readonly shape?: PodShape;
  readonly leads: boolean;
  /** The etcd key of the object behind it. */
  readonly key?: string;
  readonly stored?: StoredObject;
  readonly uid?: string;
  readonly host?: string;
  /** Processes whose output is its log. */
  readonly processes: readonly string[];
  readonly involved?: { readonly name?: string; readonly uid?: string; readonly kind?: string };
}

const PLURALS: Readonly<Record<string, string>> = { ReplicationController: 'controllers' };

/** Of a group of pods: the workload that they belong to; a single pod without one; else their machine. */
export function workloadOf(world: World, pods: readonly PodView[], host: string): Target | undefined {
  const [pod] = pods;
  if (pod === undefined) return undefined;
  const key = controllerOf(world, pod.key);
  if (key !== undefined && pods.every(({ owner }) => owner === pod.owner)) return { kind: 'object', key };
  if (pods.length === 1) return { kind: 'pod', uid: pod.uid, key: pod.key, host };
  return host === '' ? { kind: 'object', key: WAITING_PODS } : { kind: 'machine', host };
}

/** Owner references may form a circle. */
const MAX_OWNERS = 4;

/** The key of the workload at the end of the owner references: a Deployment rather than its ReplicaSet. A custom resource counts only as the direct owner. */
export function controllerOf(world: World, key: string, depth = 0): string | undefined {
  const stored = world.objects.get(key);
  const metadata = stored === undefined ? undefined : objectOf(stored).metadata;
  const owner = metadata?.ownerReferences?.find((reference) => reference.controller === true);
  if (owner === undefined || depth > MAX_OWNERS) return undefined;
  // The groups of built-in workloads have no dot.
  if (owner.apiVersion?.includes('.') === true)
    return depth === 0 ? customOwner(world, owner, metadata?.namespace ?? '')?.key : undefined;
  if (owner.kind === 'Node') return undefined;
  const plural = PLURALS[owner.kind] ?? `${owner.kind.toLowerCase()}s`;
  const next = `/registry/${plural}/${metadata?.namespace ?? ''}/${owner.name}`;
  // Another object may have the name of a deleted owner.
  if (world.objects.has(next) && storedAs(world, next, owner.uid) === undefined) return undefined;
  return controllerOf(world, next, depth + 1) ?? next;
}

/** The object of a key, unless it is another one with the same name. */
function storedAs(world: World, key: string, uid: string | undefined): StoredObject | undefined {
  const stored = world.objects.get(key);
  return stored === undefined || uid === undefined || (objectOf(stored).metadata?.uid ?? '') === uid
    ? stored
    : undefined;
}

/** The kubelet names a Node and a static pod by other uids than the API, so their events go by the name. */
function involvedOf(
  kind: string,
  name: string,
  uid: string | undefined,
  stored?: StoredObject,
): NonNullable<Subject['involved']> {
  const isMirror = stored !== undefined && objectOf(stored).metadata?.ownerReferences?.[0]?.kind === 'Node';
  return uid === undefined || kind === 'Node' || isMirror ? { kind, name } : { kind, uid };
}

/** `history`: tells the kind and the uid of a deleted object. */
export function subjectOf(world: World, target: Target, history?: History): Subject {
  switch (target.kind) {
    case 'pod':
      return podSubject(world, target);
    case 'machine':
      return machineSubject(world, target);
    case 'component':
      return componentSubject(world, target);
    case 'link':
      return {
        target,
        title: shownNames(`${target.a} — ${target.b}`),
        under: 'network link',
        icon: 'partition',
        leads: false,
        processes: [],
      };
    case 'object':
      return objectSubject(world, target, history);
    case 'request':
      return {
        target,
        title: 'A request',
        under: 'its path through the cluster, traced from packets',
        icon: 'internet',
        leads: false,
        processes: [],
      };
    case 'command': {
      const action = history?.commands.items.findLast(({ id }) => id === target.id)?.action;
      const { does = '', code = does } = action === undefined ? {} : sentenceOf(action);
      return { target, title: 'Your command', under: code, icon: 'laptop', leads: false, processes: [] };
    }
    case 'zone':
      return { target, title: target.name, under: 'zone', icon: 'worker', leads: false, processes: [] };
    case 'run':
      return { target, title: 'Why?', under: 'questions about this run', icon: 'help', leads: false, processes: [] };
  }
}

function podSubject(world: World, target: Extract<Target, { kind: 'pod' }>): Subject {
  const view = podsOf(world).find((pod) => pod.uid === target.uid);
  const sandbox = world.sandboxes.get(target.uid);
  const key = target.key === '' && sandbox !== undefined ? PREFIX.pods + sandbox.pod : target.key;
  const stored = storedAs(world, key, target.uid);
  const { namespace, name } = partsOfKey(key);
  const host = view?.node ?? sandbox?.node ?? target.host;
  const where = host === '' ? 'not scheduled yet' : `on ${host}`;
  return {
    target,
    title: view?.name ?? name,
    under:
      stored === undefined
        ? `Pod, not in the API${sandbox?.state === 'ready' ? `, still on ${sandbox.node}` : ''}`
        : `Pod in ${namespace ?? ''}, ${where}`,
    icon: 'registry',
    shape: view?.shape ?? 'done',
    leads: false,
    key,
    ...(stored === undefined ? {} : { stored }),
    uid: target.uid,
    ...(host === '' ? {} : { host }),
    processes: [...(sandbox?.containers.values() ?? [])].map((container) => `${sandbox?.node ?? ''}/${container.id}`),
    involved: involvedOf('Pod', name, target.uid, stored),
  };
}

function machineSubject(world: World, target: Extract<Target, { kind: 'machine' }>): Subject {
  const key = nodeKeyOf(world, target.host);
  const stored = world.objects.get(key);
  const state = world.machines.get(target.host)?.state ?? 'not started yet';
  return {
    target,
    title: shownNames(target.host),
    under: `machine, ${state === 'on' ? 'running' : state}`,
    icon: 'worker',
    leads: false,
    key,
    ...(stored === undefined ? {} : { stored }),
    host: target.host,
    processes: [...world.processes.values()]
      .filter((process) => process.host === target.host)
      .map((process) => process.id),
    involved: { name: nodeNameOf(world, target.host), kind: 'Node' },
  };
}

function componentSubject(world: World, target: Extract<Target, { kind: 'component' }>): Subject {
  const { host, program } = target;
  const process = processOf(world, host, program);
  const key = podsInApiOn(world, host).find((pod) => pod.hasChip && pod.owner === program)?.key ?? '';
  const stored = world.objects.get(key);
  const leads =
    program === 'etcd'
      ? etcdLeader(world)?.host === host
      : leaseHolder(world, program) === host && process?.state === 'running';
  return {
    target,
    title: `${program} on ${host}`,
    under: componentStateText(world, host, program),
    icon: 'worker',
    leads,
    ...(stored === undefined ? {} : { key, stored }),
    host,
    processes: process === undefined ? [] : [process.id],
    involved: { name: `${program}-${nodeNameOf(world, host)}`, kind: 'Pod' },
  };
}

function componentStateText(world: World, host: string, program: string): string {
  const process = processOf(world, host, program);
  if (process !== undefined && process.state !== 'exited') return `${process.state}, pid ${process.pid}`;
  const part = PART_NAMES.find((name) => name === program);
  if (part !== undefined && partState(world, part, host) === 'absent')
    return part === 'kubelet' ? 'not configured' : 'not installed';
  if (process === undefined) return 'not started yet';
  return process.reason === undefined ? 'exited' : `exited: ${process.reason}`;
}

function objectSubject(world: World, target: Extract<Target, { kind: 'object' }>, history?: History): Subject {
  if (target.key === WAITING_PODS)
    return {
      target,
      title: 'Unscheduled Pods',
      under: 'waiting for the scheduler',
      icon: 'registry',
      shape: 'pending',
      leads: false,
      processes: [],
    };
  const stored = storedAs(world, target.key, target.uid);
  const { resource, namespace, name } = partsOfKey(target.key);
  const last =
    stored === undefined && history !== undefined ? writesOf(history, target.key, target.uid).at(-1) : undefined;
  const object = stored === undefined ? parseObject(last?.before, target.key) : objectOf(stored);
  const kind = object.kind ?? resource;
  const uid = target.uid ?? object.metadata?.uid;
  return {
    target,
    title: name,
    under: `${kindText(target.key, object)}${namespace === undefined ? '' : ` in ${namespace}`}${stored === undefined ? ', not in the API' : `, rv ${stored.revision}`}`,
    icon: 'registry',
    leads: false,
    key: target.key,
    ...(stored === undefined ? {} : { stored }),
    ...(uid === undefined ? {} : { uid }),
    processes: [],
    involved: isCustomKey(target.key) && uid !== undefined ? { kind, uid } : involvedOf(kind, name, uid, stored),
  };
}
