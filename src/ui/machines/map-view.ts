// What the map shows of each machine. A view stays the same object while nothing in it changes, so React skips its card.
import { findKubernetesRelease, type KubernetesRelease } from '../../api/releases.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { isLight } from '../../observe/model/light-nodes.ts';
import { etcdLeader, leaseOf, processOf, skipsElection } from '../../observe/model/leaders.ts';
import { podsOn } from '../../observe/model/pods.ts';
import { residentsOf } from '../../observe/model/residents.ts';
import { uplinkOf } from '../../observe/model/uplinks.ts';
import { hostOf, type World } from '../../observe/model/world.ts';
import { nodeKeyOf } from '../../observe/model/node-names.ts';
import { hasVersion, newestOfMixedReleases, runsRelease } from '../../observe/selectors/component-versions.ts';
import { addonOf } from '../../observe/selectors/installed-parts.ts';
import { cutOffNodes } from '../../observe/selectors/links.ts';
import { duration } from '../../observe/selectors/time-text.ts';
import type { IconName } from '../base/icons.tsx';
import { faultKind } from '../selectors/fault-kinds.ts';
import { isMissing } from '../selectors/missing-parts.ts';
import { hasStatus, sameShownPods, withStatus, type ShownPod } from '../selectors/pod-status.ts';
import { etcdHosts, nodeNames, type MachineInfo } from '../stores/map-layout.ts';
import { heartbeatOf, nodeViewOf, type NodeView } from './node-status.ts';
import { connectionOf, type Connection } from './wiring.ts';

export interface MachineView {
  readonly machine: MachineInfo;
  readonly state: 'on' | 'off' | 'paused' | 'waiting';
  /** What is wrong with the machine itself, such as `Powered off for 0:12`. The API may not know it. */
  readonly trouble: string | undefined;
  readonly node: NodeView | undefined;
  /** Its whole cluster was stopped on purpose, so nothing is waiting for it. */
  readonly isStopped?: boolean;
  /** kubeadm hasn't set it up, or has reset it. */
  readonly isBare?: boolean;
  /** It has only a kubelet, so kube-proxy is a Pod like any other. */
  readonly isLight?: boolean;
  /** kube-proxy has written iptables rules, which outlast it. */
  readonly hasRules?: boolean;
  /** Its kubelet has missed a heartbeat. */
  readonly isSilent?: boolean;
  /** For a machine on which kubectl runs: the machine that it last called. */
  readonly server?: string | undefined;
  /** By program. */
  readonly parts: Readonly<Record<string, PartView>>;
  readonly pods: readonly ShownPod[];
  /** Faults that have no other sign on the map. */
  readonly faults: readonly FaultMark[];
  /** Names of the cloud's disks that are connected to it. */
  readonly disks: readonly string[];
  /** In Belief: how old the believer's knowledge of its Pods is, and what has happened since. */
  readonly outdated?: string | undefined;
}

export interface FaultMark {
  readonly id: string;
  readonly icon: IconName;
  readonly text: string;
}

export interface PartView {
  /** `absent`: it hasn't started yet. `missing`: it isn't installed. */
  readonly state: 'running' | 'paused' | 'exited' | 'absent' | 'missing';
  readonly role:
    'active' | 'leader' | 'outdated leader' | 'standby' | 'follower' | 'learner' | 'pre-candidate' | 'candidate';
  /** Set only while the cluster's components differ. `short` fits on the map: `1.36` for `v1.36.3`. */
  readonly version?: { readonly full: string; readonly short: string; readonly isNewest: boolean };
  readonly connection?: Connection | undefined;
  /** Of an etcd member. */
  readonly term?: number;
  /** The seconds that are left of a Lease which this replica has stopped renewing, and their share of the whole. */
  readonly lease?: { readonly seconds: number; readonly share: number };
}

export type MapView = ReadonlyMap<string, MachineView>;

export interface ShownMap {
  readonly view: MapView;
  /** Pods that wait for a machine. */
  readonly waiting: readonly ShownPod[];
}

const NODE_PROGRAMS = ['kubelet', 'containerd', 'kube-proxy'];
const ELECTED = ['kube-controller-manager', 'kube-scheduler', 'cloud-controller-manager'];
/** A leader renews its Lease every two seconds. */
const LEASE_IS_LATE = 4 * SECOND;

/** Projects the world again and again, and returns the same objects for what is the same. Only changed workers cost time. */
export function createMapViewer(
  marksFaults = true,
): (world: World, machines: readonly MachineInfo[], now?: Micros) => ShownMap {
  let before: ShownMap = { view: new Map(), waiting: [] };
  const sources = new Map<string, readonly unknown[]>();
  return (world, machines, now = world.now) => {
    const faults = marksFaults ? marksOf(world) : undefined;
    const cutOff = marksFaults && world.faults.size > 0 ? cutOffNodes(world, nodeNames(machines)) : undefined;
    const addons = `${addonOf(world, 'kube-proxy')?.state} ${addonOf(world, 'pod-network')?.state}`;
    // The model remembers the last objects of a cluster whose etcd machines have all been reset.
    const isErased = etcdHosts(machines).every((host) => isMissing(world, host, 'kubelet'));
    const newest = newestOfMixedReleases(world);
    const isStopped = isStoppedCluster(world);
    const view = new Map<string, MachineView>();
    for (const machine of machines) {
      const { name } = machine;
      const old = before.view.get(name);
      const pods = podsOn(world, name);
      const power = world.machines.get(name);
      const marks = faults?.get(name) ?? NO_MARKS;
      const stored = isErased ? undefined : world.objects.get(nodeKeyOf(world, name));
      const disks = disksOn(world, name);
      const trouble = troubleOf(world, name, cutOff?.has(name) === true, now);
      const isBare = isMissing(world, name, 'kubelet');
      const isSilent = stored !== undefined && !isBare && heartbeatOf(world, name, now)?.isLate === true;
      const connection = connectionOf(world, name, 'kubelet');
      const source = [
        isSilent,
        connection?.server,
        connection?.state,
        isBare,
        isStopped,
        addons,
        newest,
        machine,
        power,
        residentsOf(world, name).processes,
        pods,
        stored,
        marks,
        trouble,
        disks.join(),
      ];
      const isSettled = machine.role === 'worker' && source.every((part, i) => part === sources.get(name)?.[i]);
      sources.set(name, source);
      if (old !== undefined && isSettled && !pods.some(hasStatus)) {
        view.set(name, old);
        continue;
      }
      const light = isLight(world, name);
      const fresh: MachineView = {
        isLight: light,
        machine,
        state: power?.state ?? 'waiting',
        trouble,
        isBare,
        isSilent,
        server: uplinkOf(world, name)?.server,
        hasRules: !isBare && processOf(world, name, 'kube-proxy') !== undefined,
        node: nodeViewOf(world, stored, pods),
        parts: withVersions(partsOf(world, machine, now), world, name, newest),
        pods: pods
          .filter((pod) => light || !pod.hasChip)
          .map((pod) => withStatus(pod, world.pods.get(pod.key), !marksFaults)),
        faults: marks,
        disks,
      };
      const next = isStopped && fresh.state === 'off' ? asStopped(fresh) : fresh;
      view.set(name, old !== undefined && isSameView(old, next) ? old : next);
    }
    const waiting = podsOn(world, '').filter((pod) => !pod.hasChip && !isErased);
    const isSame = view.size === before.view.size && [...view].every(([name, one]) => one === before.view.get(name));
    if (!sameShownPods(waiting, before.waiting)) before = { view, waiting };
    else if (!isSame) before = { view, waiting: before.waiting };
    return before;
  };
}

function isStoppedCluster({ localCluster, machines, faults }: World): boolean {
  const isStopped = (host: string): boolean =>
    machines.get(host)?.state === 'off' && ![...faults.values()].some(({ outage }) => outage?.stopped.includes(host));
  return localCluster?.nodes.every(({ name }) => isStopped(name)) === true;
}

/** No API server is left to call a Node Ready, or to let a Lease expire. */
function asStopped(view: MachineView): MachineView {
  const parts = Object.entries(view.parts).map(([program, { state, role }]) => [program, { state, role }] as const);
  return {
    ...view,
    isStopped: true,
    trouble: 'Stopped',
    node: undefined,
    isSilent: false,
    parts: Object.fromEntries(parts),
  };
}

export function isSameView(a: MachineView, b: MachineView): boolean {
  const rest = (view: MachineView): string => JSON.stringify({ ...view, pods: undefined });
  return sameShownPods(a.pods, b.pods) && rest(a) === rest(b);
}

export function disksOn({ disks }: World, host: string): string[] {
  return [...disks].flatMap(([disk, machine]) => (machine === host ? [disk] : []));
}

function troubleOf(world: World, host: string, isCutOff: boolean, now: Micros): string | undefined {
  const changing = world.changing.get(host);
  if (changing !== undefined) return changing === 'starting' ? 'Starting' : 'Stopping';
  const { state = 'on', since = 0 } = world.machines.get(host) ?? {};
  if (state !== 'on') return `${state === 'off' ? 'Powered off' : 'Paused'} for ${duration(now - since)}`;
  return isCutOff ? 'Cut off' : undefined;
}

function partsOf(world: World, { name: host, role }: MachineInfo, now: Micros): MachineView['parts'] {
  const programs = {
    worker: isLight(world, host) ? ['kubelet'] : NODE_PROGRAMS,
    etcd: ['etcd'],
    'control-plane': ['kube-apiserver', 'etcd', ...ELECTED, ...NODE_PROGRAMS],
  }[role as string];
  return Object.fromEntries(
    (programs ?? []).map((program): [string, PartView] => {
      const state = isMissing(world, host, program) ? 'missing' : (processOf(world, host, program)?.state ?? 'absent');
      if (program === 'etcd') return [program, { state, ...memberOf(world, host) }];
      // A node has one wire, which is its kubelet's.
      const connection = program === 'kube-proxy' ? undefined : connectionOf(world, host, program);
      if (!ELECTED.includes(program) || skipsElection(world, host, program))
        return [program, { state, connection, role: 'active' }];
      const lease = leaseOf(world, program);
      if (lease?.host !== host) return [program, { state, connection, role: 'standby' }];
      const left = Math.max(0, Math.ceil((lease.expiresAt - now) / SECOND));
      const isLate = lease.isOrphaned || now - lease.renewedAt > LEASE_IS_LATE;
      const late = isLate && { lease: { seconds: left, share: (left * SECOND) / (lease.expiresAt - lease.renewedAt) } };
      return [
        program,
        { state, connection, role: state === 'running' && !lease.isOrphaned ? 'leader' : 'standby', ...late },
      ];
    }),
  );
}

function withVersions(
  parts: MachineView['parts'],
  world: World,
  host: string,
  newest: KubernetesRelease | undefined,
): MachineView['parts'] {
  if (newest === undefined) return parts;
  const tagged = { ...parts };
  for (const process of residentsOf(world, host).processes.filter(hasVersion)) {
    const { program, version: full = '' } = process;
    const short = findKubernetesRelease(full)?.version ?? full;
    const part = parts[program];
    if (part) tagged[program] = { ...part, version: { full, short, isNewest: runsRelease(process, newest) } };
  }
  return tagged;
}

/** A member that still thinks it leads, although a later term has begun, gets no crown. */
function memberOf(world: World, host: string): Pick<PartView, 'role' | 'term'> {
  const { role = 'follower', term = 0 } = world.members.get(host) ?? {};
  return { role: role === 'leader' && etcdLeader(world)?.host !== host ? 'outdated leader' : role, term };
}

const STATE_WORDS = { paused: 'paused', exited: 'stopped', absent: 'not started', missing: 'not installed' };

/** A part's mark as text: `leader, term 2`. */
export function partText({ state, role, term, lease }: PartView): string {
  return [
    state === 'running' ? role : STATE_WORDS[state],
    ...(state === 'running' && term ? [`term ${term}`] : []),
    ...(lease ? [`its Lease expires in ${lease.seconds} s`] : []),
  ].join(', ');
}

const NO_MARKS: readonly FaultMark[] = [];

function marksOf(world: World): Map<string, readonly FaultMark[]> {
  const marks = new Map<string, FaultMark[]>();
  for (const { id, command, targets, text, outage, scope } of world.faults.values()) {
    // A fault on Pods marks the Pods.
    if (scope !== undefined) continue;
    const icon = faultKind(command.split(/\s/)[0] ?? '')?.icon;
    if (icon === undefined) continue;
    for (const host of new Set(targets.map(hostOf))) {
      // Cut links and stopped machines have their own marks. A machine with a pending torn write is still on.
      const drawn =
        outage !== undefined && !(outage.stopped.includes(host) && world.machines.get(host)?.state === 'on');
      if (!drawn) marks.set(host, [...(marks.get(host) ?? []), { id, icon, text }]);
    }
  }
  return marks;
}
