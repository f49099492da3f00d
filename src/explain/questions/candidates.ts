// Subjects for the list of all questions, the most interesting first.
import { resultOf, type RequestResult } from '../../api/visitors.ts';
import { etcdLeader, leaseHolder } from '../../observe/model/leaders.ts';
import { partsOfKey, PREFIX } from '../../observe/store/stored.ts';
import type { Target } from '../../observe/model/target.ts';
import type { Revision } from '../../observe/model/world.ts';
import { uidOf } from '../../observe/model/writes.ts';
import { nodeKeyOf } from '../../observe/model/node-names.ts';
import { believers } from '../../observe/selectors/beliefs.ts';
import type { Facts } from './question.ts';
import { podIn } from './chain.ts';
import { isSystem } from '../../observe/selectors/system-namespaces.ts';

/** The list looks at no more subjects of one kind. */
const MAX_CANDIDATES = 20;

export function podTarget(write: Revision): Target {
  return { kind: 'pod', uid: uidOf(write), key: write.key, host: podIn(write).spec?.nodeName ?? '' };
}

/** The last write of each pod, also of deleted ones: the user's pods first, and among them the newest. */
export function lastPodWrites({ history }: Facts): Revision[] {
  const rankOf = ({ key }: Revision): number => Number(isSystem(partsOfKey(key).namespace ?? ''));
  return [...history.byKey]
    .flatMap(([key, writes]) => (key.startsWith(PREFIX.pods) ? writes.slice(-1) : []))
    .sort((a, b) => rankOf(a) - rankOf(b) || b.at - a.at);
}

/** `has`: a quick test of the pod's text, which is undefined after its deletion. */
export function pods(facts: Facts, has: (value: string | undefined) => boolean): Target[] {
  return lastPodWrites(facts)
    .filter(({ value }) => has(value))
    .slice(0, MAX_CANDIDATES)
    .map(podTarget);
}

export const isDeletedOrTerminating = (value: string | undefined): boolean =>
  value === undefined || value.includes('"deletionTimestamp":');

/** Nodes that a fault has hit come first, then workers. */
export function nodes({ world }: Facts): Target[] {
  const hit = new Set([...world.faults.values()].flatMap(({ targets }) => targets));
  const weight = (host: string): number => 2 * Number(hit.has(host)) + Number(!world.members.has(host));
  return [...world.machines.keys()]
    .filter((host) => world.objects.has(nodeKeyOf(world, host)))
    .sort((a, b) => weight(b) - weight(a))
    .slice(0, MAX_CANDIDATES)
    .map((host) => ({ kind: 'machine', host }));
}

export function etcdMembers({ world }: Facts): Target[] {
  const hosts = [etcdLeader(world)?.host, ...world.members.keys()].filter((host) => host !== undefined);
  return hosts.map((host) => ({ kind: 'component', host, program: 'etcd' }));
}

export function visits({ history }: Facts, ...only: readonly RequestResult[]): Target[] {
  return history.answers.items
    .filter((answer) => only.length === 0 || only.includes(resultOf(answer)))
    .slice(-MAX_CANDIDATES)
    .reverse()
    .map(({ cause = '' }) => ({ kind: 'request', id: cause }));
}

/** The browser's loads, newest first. */
export function pageLoads({ history }: Facts, onlyFailed = false): Target[] {
  return history.pageLoads.items
    .filter(({ status = 500 }) => !onlyFailed || status >= 400)
    .slice(-MAX_CANDIDATES)
    .reverse()
    .map(({ request }) => ({ kind: 'request', id: request }));
}

export function schedulers({ world }: Facts): Target[] {
  const program = 'kube-scheduler';
  const hosts = believers(world).flatMap((believer) => (believer.program === program ? [believer.host] : []));
  return [leaseHolder(world, program), ...hosts]
    .filter((host) => host !== undefined)
    .map((host) => ({ kind: 'component', host, program }));
}
