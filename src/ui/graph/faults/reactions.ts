import type { Outage } from '../../../sim/faults/index.ts';
import { TAINT_UNREACHABLE, tolerates } from '../../../api/taints.ts';
import type { Pod } from '../../../api/types.gen.ts';
import { COMPONENTS, etcdLeader, leaseHolder, processOf } from '../../stores/leaders.ts';
import { PREFIX, readAs } from '../../stores/parse.ts';
import { nodeReady, podsOf } from '../../stores/pods.ts';
import type { World } from '../../stores/world.ts';

/** A reaction of the cluster to an outage. The page predicts only certain ones. */
export type Reaction =
  | { readonly kind: 'quorum'; readonly together: number; readonly members: number; readonly holds: boolean }
  | { readonly kind: 'etcd-election'; readonly from: string }
  | { readonly kind: 'api-lost' }
  | { readonly kind: 'lease-passes'; readonly component: string; readonly from: string }
  | { readonly kind: 'no-leader'; readonly component: string }
  | { readonly kind: 'node-silent'; readonly node: string; readonly pods: number };

export function textOf(reaction: Reaction): string {
  switch (reaction.kind) {
    case 'quorum': {
      const { together, members, holds } = reaction;
      return holds
        ? `${together} of ${members} etcd members stay together: writes go on.`
        : `Only ${together} of ${members} etcd members stay together: every write fails.`;
    }
    case 'etcd-election':
      return `${reaction.from} leads etcd: the others elect a new leader.`;
    case 'api-lost':
      return 'The API cannot be reached: kubectl fails and controllers stand still. Running pods go on.';
    case 'lease-passes':
      return `The ${COMPONENTS[reaction.component] ?? reaction.component} on ${reaction.from} leads: its lease expires after 15 s, and another one takes over.`;
    case 'no-leader':
      return `No other ${COMPONENTS[reaction.component] ?? reaction.component} can take over.`;
    case 'node-silent': {
      const { node, pods } = reaction;
      const after =
        pods === 0
          ? ''
          : ` Services stop using its ${pods === 1 ? 'pod' : `${pods} pods`} then, and 5 minutes later the cluster replaces ${pods === 1 ? 'it' : 'them'}.`;
      return `The node ${node} becomes NotReady after about 50 s.${after}`;
    }
  }
}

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
  if (!after.api) return before.api ? [...reactions, { kind: 'api-lost' }] : reactions;
  for (const component of ELECTED) {
    const from = leaseHolder(world, component);
    if (from === undefined || !before.serves(from, component) || after.serves(from, component)) continue;
    const others = [...world.members.keys()].some((host) => after.serves(host, component));
    reactions.push(others ? { kind: 'lease-passes', component, from } : { kind: 'no-leader', component });
  }
  const nodes = [...world.machines.keys()].filter((host) => nodeReady(world, host) === 'True');
  const silent = nodes.filter((node) => before.serves(node, 'kubelet') && !after.serves(node, 'kubelet'));
  // If no node reports, the controller manager assumes a failure of its own connection and evicts nothing.
  if (silent.length === nodes.length) return reactions;
  for (const node of silent) {
    const pods = podsOf(world).filter((pod) => pod.node === node && !pod.hasChip && isEvicted(world, pod.key)).length;
    reactions.push({ kind: 'node-silent', node, pods });
  }
  return reactions;
}

/** Pods of a DaemonSet tolerate an unreachable node without a limit. */
function isEvicted(world: World, key: string): boolean {
  const stored = world.pods.get(key);
  if (stored === undefined) return false;
  const taint = { key: TAINT_UNREACHABLE, effect: 'NoExecute' };
  const tolerations = readAs('pods', stored).spec?.tolerations ?? [];
  return !tolerations.some((one) => tolerates(one, taint) && one.tolerationSeconds === undefined);
}

interface Reach {
  readonly quorum: { readonly together: number; readonly members: number; readonly holds: boolean };
  /** The load balancer works and leads to an API server. */
  readonly api: boolean;
  canLead(member: string): boolean;
  /** The program runs there and reaches the API. */
  serves(host: string, program: string): boolean;
}

/** The components that reach each other, now or after an outage. */
function reachOf(world: World, outage?: Outage): Reach {
  const stopped = new Set(outage?.stopped);
  const cut = new Set<string>();
  for (const { cuts } of [
    ...[...world.faults.values()].flatMap((fault) => fault.outage ?? []),
    ...(outage === undefined ? [] : [outage]),
  ])
    for (const { from, to } of cuts) for (const a of from) for (const b of to) cut.add(`${a}>${b}`);
  const runs = (host: string, program: string): boolean => {
    const process = processOf(world, host, program);
    const works = world.machines.get(host)?.state === 'on' && !stopped.has(host);
    return works && process?.state === 'running' && !stopped.has(process.id);
  };
  const linked = (a: string, b: string): boolean => a === b || !(cut.has(`${a}>${b}`) || cut.has(`${b}>${a}`));
  const members = [...world.members.keys()];
  const majority = Math.floor(members.length / 2) + 1;
  const peers = (member: string): number =>
    runs(member, 'etcd') ? members.filter((other) => runs(other, 'etcd') && linked(member, other)).length : 0;
  const together = Math.max(0, ...members.map(peers));
  const balancer = [...world.machines.keys()].find((host) => runs(host, 'load-balancer'));
  const reachable = (host: string): boolean => balancer !== undefined && linked(host, balancer);
  const api = [...world.machines.keys()].some((host) => runs(host, 'kube-apiserver') && reachable(host));
  return {
    quorum: { together, members: members.length, holds: together >= majority },
    api,
    canLead: (member) => peers(member) >= majority,
    serves: (host, program) => api && runs(host, program) && reachable(host),
  };
}

/** Describes what restarts a killed process. */
export function restartOf(world: World, id: string): string {
  const process = world.processes.get(id);
  if (process?.parent === undefined) return 'Its machine starts it again within seconds.';
  const { host } = process;
  if (processOf(world, host, 'kubelet')?.state !== 'running') return `No kubelet runs on ${host} to start it again.`;
  const name = id.slice(host.length + 1);
  const sandbox = [...world.sandboxes.values()].find(({ containers }) =>
    [...containers.values()].some((container) => container.id === name),
  );
  const stored = sandbox === undefined ? undefined : world.pods.get(`${PREFIX.pods}${sandbox.pod}`);
  const pod: Partial<Pod> | undefined = stored === undefined ? undefined : readAs('pods', stored);
  return pod?.spec?.restartPolicy === 'Never'
    ? 'Its pod asks for no restart: it has failed.'
    : 'The kubelet starts it again, later each time.';
}
