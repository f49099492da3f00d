import type { Outage } from '../../faults/index.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import type { Pod } from '../../api/types.gen.ts';
import { activeHost, COMPONENTS, etcdLeader, leaseHolder, processOf } from '../../observe/model/leaders.ts';
import { PREFIX, readAs } from '../../observe/store/stored.ts';
import { machineReady } from '../../observe/model/pods.ts';
import { sandboxOfPassive } from '../../observe/model/sandboxes.ts';
import type { World } from '../../observe/model/world.ts';
import { nodeNameOf } from '../../observe/model/node-names.ts';
import { counted, listed, podsText } from '../../observe/selectors/words.ts';
import { evictsFrom, fatesOf, gracePeriodOf, MANAGER, type PodGroup } from '../../observe/diagnosis/node-loss.ts';
import { apiServerOf, hasNoBalancer, reachOf, type Quorum, type Reach } from '../../observe/diagnosis/reach.ts';
import { followsLoss } from '../answers/sandbox.ts';
import { lacksRoom } from './room.ts';

/** A reaction of the cluster to an outage. The page predicts only certain ones. */
export type Reaction =
  | ({ readonly kind: 'quorum' } & Quorum)
  | { readonly kind: 'etcd-election'; readonly from: string }
  | { readonly kind: 'api-lost' }
  | { readonly kind: 'balancer-lost'; readonly hasNoBalancer?: true }
  | { readonly kind: 'member-lost' | 'own-server-lost'; readonly host: string }
  | { readonly kind: 'lease-passes'; readonly component: string; readonly from: string }
  | { readonly kind: 'no-leader'; readonly component: string }
  | { readonly kind: 'unnoticed' }
  | { readonly kind: 'node-silent'; readonly nodes: readonly string[]; readonly after: Micros }
  | { readonly kind: 'no-eviction' }
  | ({ readonly kind: 'pods' } & PodGroup)
  | { readonly kind: 'no-room' };

export function textOf(reaction: Reaction): string {
  switch (reaction.kind) {
    case 'quorum': {
      const { together, members, holds } = reaction;
      if (members === 1) return 'etcd has no other member, so all writes fail and no Pods are replaced.';
      return holds
        ? `${together} of ${members} etcd members still form a quorum, so writes continue.`
        : `etcd loses quorum with only ${together} of ${members} members connected, so all writes fail and no Pods are replaced.`;
    }
    case 'etcd-election':
      return `${reaction.from} is the etcd leader, so the others elect a new one.`;
    case 'api-lost':
      return 'The API server becomes unreachable, so kubectl fails and controllers stall. Existing Pods keep running.';
    case 'balancer-lost':
      if (reaction.hasNoBalancer) return 'kubectl loses the API server, but the controllers on its node keep working.';
      return 'kubectl and the workers lose the API server. Controllers keep working, because they bypass the load balancer.';
    case 'member-lost':
      return `The API server on ${reaction.host} uses only its own etcd member, so it becomes unready and the load balancer drops it.`;
    case 'own-server-lost':
      return `The kubelet, scheduler and controller manager on ${reaction.host} can't switch to another API server.`;
    case 'lease-passes':
      return `The ${COMPONENTS[reaction.component] ?? reaction.component} on ${reaction.from} is the leader. Its Lease expires after 15 s, and a standby takes over.`;
    case 'no-leader':
      return `No other ${COMPONENTS[reaction.component] ?? reaction.component} can take over.`;
    case 'unnoticed':
      return 'No controller manager is available, so no node is marked NotReady and no Pods are replaced.';
    case 'node-silent': {
      const { nodes, after } = reaction;
      const who = nodes.length === 1 ? `Node ${listed(nodes)} becomes` : `Nodes ${listed(nodes)} become`;
      return `${who} NotReady after about ${after / SECOND} s. Services then stop routing to the Pods there.`;
    }
    case 'no-eviction':
      return 'Too many nodes are unreachable, so the cluster suspects a network problem and pauses evictions.';
    case 'pods':
      return fateText(reaction);
    case 'no-room':
      return 'The other nodes cannot fit all the replacement Pods, so some stay Pending.';
  }
}

function fateText({ fate, pods, tolerates }: PodGroup): string {
  const names = podsText(pods);
  const seconds = tolerates / SECOND;
  const wait = seconds % 60 === 0 ? counted(seconds / 60, 'minute') : `${seconds} s`;
  const evicts = `${seconds === 0 ? 'The cluster immediately' : `${wait} later, the cluster`} evicts ${names}`;
  const [it, is] = pods.length === 1 ? ['it', 'is'] : ['them', 'are'];
  switch (fate) {
    case 'replaced':
      return `${evicts} and replaces ${it}.`;
    case 'retried':
      return `${evicts}. A Job counts that as a failure and retries up to its backoffLimit.`;
    case 'held':
      return `${evicts}, but does not replace ${it} while the node is unreachable, to avoid running duplicates.`;
    case 'lost':
      return `${evicts}. No controller will replace ${it}.`;
    case 'unknown':
      return `${evicts}. The owner decides whether to replace ${it}.`;
    case 'stays':
      return `${names} ${is} neither evicted nor replaced.`;
  }
}

/** A lease of 15 s expires, and the next leader starts its controllers. */
const TAKEOVER = 20 * SECOND;
const ELECTED = ['kube-scheduler', 'kube-controller-manager', 'cloud-controller-manager'];

export function reactionsTo(world: World, outage: Outage): Reaction[] {
  const before = reachOf(world);
  const after = reachOf(world, outage);
  const reactions: Reaction[] = [];
  if (before.quorum.together > 0 && before.quorum.together !== after.quorum.together)
    reactions.push({ kind: 'quorum', ...after.quorum });
  if (!after.quorum.holds) return reactions;
  const leader = etcdLeader(world)?.host;
  if (leader !== undefined && before.canLead(leader) && !after.canLead(leader))
    reactions.push({ kind: 'etcd-election', from: leader });
  const hosts = [...world.machines.keys()];
  if (!after.api && !hosts.some((host) => after.serves(host, MANAGER)))
    return before.api ? [...reactions, { kind: 'api-lost' }] : reactions;
  if (before.api && !after.api)
    reactions.push({ kind: 'balancer-lost', ...(hasNoBalancer(world) && { hasNoBalancer: true }) });
  for (const host of hosts) {
    if (after.lacksMember(host) && !before.lacksMember(host)) reactions.push({ kind: 'member-lost', host });
    const isServerStopped = outage.stopped.includes(processOf(world, host, 'kube-apiserver')?.id ?? '');
    if (isServerStopped && apiServerOf(world, host, 'kubelet') === host)
      reactions.push({ kind: 'own-server-lost', host });
  }
  for (const component of ELECTED) {
    const from = leaseHolder(world, component);
    if (from === undefined || !before.serves(from, component) || after.serves(from, component)) continue;
    const others = hosts.some((host) => after.serves(host, component));
    reactions.push(others ? { kind: 'lease-passes', component, from } : { kind: 'no-leader', component });
  }
  return [...reactions, ...nodeReactions(world, before, after)];
}

/** Only a controller manager notices a silent node and evicts its pods. */
function nodeReactions(world: World, before: Reach, after: Reach): Reaction[] {
  const ready = [...world.machines.keys()].filter((host) => machineReady(world, host) === 'True');
  const nodesOf = (hosts: readonly string[]): string[] => hosts.map((host) => nodeNameOf(world, host));
  const silent = nodesOf(ready.filter((host) => before.serves(host, 'kubelet') && !after.serves(host, 'kubelet')));
  if (silent.length === 0) return [];
  if (![...world.machines.keys()].some((host) => after.serves(host, MANAGER))) return [{ kind: 'unnoticed' }];
  const takeover = after.serves(activeHost(world, MANAGER) ?? '', MANAGER) ? 0 : TAKEOVER;
  const reactions: Reaction[] = [{ kind: 'node-silent', nodes: silent, after: gracePeriodOf(world) + takeover }];
  const left = nodesOf(ready.filter((host) => after.serves(host, 'kubelet')));
  const evicting = silent.filter((node) => evictsFrom(world, node, left));
  if (evicting.length < silent.length) reactions.push({ kind: 'no-eviction' });
  const groups = fatesOf(world, evicting);
  reactions.push(...groups.map((group): Reaction => ({ kind: 'pods', ...group })));
  const moving = groups.flatMap(({ fate, pods }) => (fate === 'replaced' ? pods : []));
  return lacksRoom(world, moving, left) ? [...reactions, { kind: 'no-room' }] : reactions;
}

/** Describes what the cluster lacks until a killed process runs again. */
export function downtimeOf(world: World, id: string): string[] {
  return reactionsTo(world, { stopped: [id], cuts: [] }).flatMap((reaction) => {
    if (reaction.kind === 'api-lost') return 'The API server is unreachable until the process restarts.';
    if (reaction.kind === 'own-server-lost') return textOf(reaction);
    if (reaction.kind === 'etcd-election')
      return 'It is the etcd leader, so writes are blocked until a new one is elected.';
    if (reaction.kind !== 'quorum' || reaction.holds || !reachOf(world).quorum.holds) return [];
    const { together, members, needed } = reaction;
    const left =
      members === 1 ? 'it has no other member' : `it needs ${needed} of ${members} members but has ${together} left`;
    return `etcd loses quorum: ${left}, so writes fail until this one restarts.`;
  });
}

/** Describes what restarts a killed process. */
export function restartOf(world: World, id: string): string {
  const lost = sandboxOfPassive(world, id);
  if (lost !== undefined) return followsLoss(world, lost, lost.pause?.id === id ? 'pause' : 'shim');
  const process = world.processes.get(id);
  if (process?.parent === undefined) return 'Its machine restarts it within seconds.';
  const { host } = process;
  if (processOf(world, host, 'kubelet')?.state !== 'running') return `No kubelet is running on ${host} to restart it.`;
  const name = id.slice(host.length + 1);
  const sandbox = [...world.sandboxes.values()].find(({ containers }) =>
    [...containers.values()].some((container) => container.id === name),
  );
  const stored = sandbox === undefined ? undefined : world.pods.get(`${PREFIX.pods}${sandbox.pod}`);
  const pod: Partial<Pod> | undefined = stored === undefined ? undefined : readAs('pods', stored);
  if (pod?.metadata?.deletionTimestamp !== undefined) return 'Its Pod is being deleted, so it is not restarted.';
  const { containers = [], initContainers = [], restartPolicy } = pod?.spec ?? {};
  const own = [...containers, ...initContainers].find((one) => sandbox?.containers.get(one.name)?.id === name);
  return (own?.restartPolicy ?? restartPolicy) === 'Never'
    ? 'Its restartPolicy is Never, so it is not restarted.'
    : 'The kubelet restarts it, with a longer back-off each time.';
}
