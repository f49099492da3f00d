import type { Micros } from '../../sim/env.ts';
import { COMPONENTS, etcdLeader, leaseHolder, processOf } from '../../observe/model/leaders.ts';
import { podsOn } from '../../observe/model/pods.ts';
import { hasStatus, sameShownPods, withStatus, type ShownPod } from '../selectors/pod-status.ts';
import { residentsOf } from '../../observe/model/residents.ts';
import { hostOf, type MachineState, type ProcessState, type World } from '../../observe/model/world.ts';
import { duration } from '../../observe/selectors/time-text.ts';
import type { IconName } from '../base/icons.tsx';
import { faultKind } from '../selectors/fault-kinds.ts';
import type { MachineInfo, Role } from '../stores/map-layout.ts';
import { loadBalancersOf } from '../selectors/load-balancers.ts';

/** One machine as the map draws it. The object stays the same while nothing changes, and the page redraws only new ones. */
export interface MachineView {
  readonly machine: MachineInfo;
  readonly state: 'on' | 'off' | 'paused' | 'waiting';
  /** Beside the name. For the cloud: its number of load balancers. */
  readonly headline: string;
  readonly chips: readonly ChipView[];
  readonly pods: readonly ShownPod[];
  readonly ring?: RingView;
  /** Faults that have no other sign on the map. */
  readonly faults: readonly FaultMark[];
  /** Names of the cloud's disks that are connected to it. */
  readonly disks: readonly string[];
  /** The cloud starts it or takes it away. */
  readonly changing: boolean;
  /** Equal for equal views, except for their pods. */
  readonly signature: string;
}

export interface FaultMark {
  readonly icon: IconName;
  readonly text: string;
}

export interface ChipView {
  readonly program: string;
  readonly label: string;
  readonly state: 'running' | 'paused' | 'exited' | 'absent';
  readonly leads: boolean;
}

export interface RingView {
  readonly state: ChipView['state'];
  readonly role: string;
  readonly leads: boolean;
  readonly term: number;
}

const CONTROL = [
  'kube-apiserver',
  'kube-scheduler',
  'kube-controller-manager',
  'cloud-controller-manager',
  'kubelet',
  'kube-proxy',
  'containerd',
];
const WORKER = ['kubelet', 'kube-proxy', 'containerd'];
/** Programs that only some clusters have: no chip before their first process. */
const OPTIONAL = new Set(['cloud-controller-manager']);
/** Two controller managers share one row of a card. */
const SHORT: Readonly<Record<string, string>> = {
  'kube-controller-manager': 'controllers',
  'cloud-controller-manager': 'cloud',
};

export type MapView = ReadonlyMap<string, MachineView>;

export interface ShownMap {
  readonly view: MapView;
  /** Pods that wait for a machine. */
  readonly waiting: readonly ShownPod[];
}

/** The parts of the world that decide how a machine without faults looks. */
interface Source {
  readonly power: MachineState | undefined;
  readonly processes: readonly ProcessState[];
  readonly pods: readonly ShownPod[];
  readonly disks: string;
  readonly changing: string | undefined;
}

/** Projects the world again and again, keeping what is the same. Only machines that have changed cost time. */
export function createMapViewer(
  marksFaults = true,
): (world: World, machines: readonly MachineInfo[], now?: Micros) => ShownMap {
  let before: ShownMap = { view: new Map(), waiting: [] };
  let sources = new Map<string, Source>();
  return (world, machines, now = world.now) => {
    const leader = etcdLeader(world);
    const etcdRole = machines.some(({ role }) => role === 'etcd') ? 'etcd' : 'control-plane';
    const faults = marksFaults ? marksOf(world) : undefined;
    const view = new Map<string, MachineView>();
    const read = new Map<string, Source>();
    const shown = (pods: readonly ShownPod[]): ShownPod[] =>
      pods.filter((pod) => !pod.hasChip).map((pod) => withStatus(pod, world.pods.get(pod.key), !marksFaults));
    for (const machine of machines) {
      const { name } = machine;
      const source = sourceOf(world, name);
      read.set(name, source);
      const old = before.view.get(name);
      const marks = faults?.get(name) ?? NO_MARKS;
      if (old?.machine === machine && marks === old.faults && isSettled(machine, source, sources.get(name))) {
        view.set(name, old);
        continue;
      }
      const pods = shown(source.pods);
      const fresh = machineView(world, machine, pods, marks, leader?.host, etcdRole, now);
      const same = old?.signature === fresh.signature && sameShownPods(old.pods, fresh.pods);
      view.set(name, same ? old : fresh);
    }
    sources = read;
    before = { view, waiting: podsOn(world, '').filter((pod) => !pod.hasChip) };
    return before;
  };
}

function sourceOf(world: World, host: string): Source {
  return {
    power: world.machines.get(host),
    processes: residentsOf(world, host).processes,
    pods: podsOn(world, host),
    disks: disksOn(world, host).join(' '),
    changing: world.changing.get(host),
  };
}

export function disksOn({ disks }: World, host: string): string[] {
  return [...disks].flatMap(([disk, machine]) => (machine === host ? [disk] : []));
}

/** A worker that is on changes only with its source. Other machines show times and leaders, too. */
function isSettled({ role }: MachineInfo, now: Source, before: Source | undefined): boolean {
  return (
    role === 'worker' &&
    now.power?.state === 'on' &&
    now.power === before?.power &&
    now.processes === before.processes &&
    now.pods === before.pods &&
    !now.pods.some(hasStatus) &&
    now.disks === before.disks &&
    now.changing === before.changing
  );
}

function machineView(
  world: World,
  machine: MachineInfo,
  pods: readonly ShownPod[],
  faults: readonly FaultMark[],
  leader: string | undefined,
  etcdRole: Role,
  now: Micros,
): MachineView {
  const state = world.machines.get(machine.name)?.state ?? 'waiting';
  const chips = chipsOf(world, machine);
  const headline = headlineOf(world, machine, state, leader, now);
  const ring = machine.role === etcdRole ? ringOf(world, machine, leader) : undefined;
  const disks = disksOn(world, machine.name);
  const signature = [
    state,
    ...disks,
    headline,
    ...chips.map((chip) => `${chip.label}${chip.state}${chip.leads}`),
    ...(ring === undefined ? [] : [ring.state, ring.role, ring.leads, ring.term]),
    ...faults.map((fault) => fault.text),
  ].join(' ');
  const changing = world.changing.has(machine.name);
  const rest = ring === undefined ? {} : { ring };
  return { machine, state, headline, chips, pods, faults, disks, changing, signature, ...rest };
}

const NO_MARKS: readonly FaultMark[] = [];

function marksOf(world: World): Map<string, readonly FaultMark[]> {
  const marks = new Map<string, FaultMark[]>();
  for (const { command, targets, text, outage } of world.faults.values()) {
    const icon = faultKind(command.split(/\s/)[0] ?? '')?.icon;
    if (icon === undefined) continue;
    for (const host of new Set(targets.map(hostOf))) {
      // Cut links and stopped machines have their own marks. A machine with a pending torn write is still on.
      const drawn =
        outage !== undefined && !(outage.stopped.includes(host) && world.machines.get(host)?.state === 'on');
      if (!drawn) marks.set(host, [...(marks.get(host) ?? []), { icon, text }]);
    }
  }
  return marks;
}

function chipsOf(world: World, machine: MachineInfo): ChipView[] {
  const programs = machine.role === 'control-plane' ? CONTROL : machine.role === 'worker' ? WORKER : [];
  const chips: ChipView[] = [];
  const labels = processOf(world, machine.name, 'cloud-controller-manager') === undefined ? {} : SHORT;
  for (const program of programs) {
    const state = processOf(world, machine.name, program)?.state ?? 'absent';
    if (state === 'absent' && OPTIONAL.has(program)) continue;
    const leads = program !== 'kube-apiserver' && state === 'running' && leaseHolder(world, program) === machine.name;
    chips.push({ program, label: labels[program] ?? COMPONENTS[program] ?? program, state, leads });
  }
  return chips;
}

function ringOf(world: World, machine: MachineInfo, leader: string | undefined): RingView {
  const member = world.members.get(machine.name);
  const state = processOf(world, machine.name, 'etcd')?.state ?? 'absent';
  return { state, role: member?.role ?? 'follower', leads: leader === machine.name, term: member?.term ?? 0 };
}

function headlineOf(
  world: World,
  machine: MachineInfo,
  state: MachineView['state'],
  leader: string | undefined,
  now: Micros,
): string {
  const since: Micros = world.machines.get(machine.name)?.since ?? 0;
  const changing = world.changing.get(machine.name);
  if (changing !== undefined) return changing;
  if (state === 'off') return `off for ${duration(now - since)}`;
  if (state === 'paused') return `paused for ${duration(now - since)}`;
  if (machine.role === 'cloud') return String(loadBalancersOf(world).length);
  if (leader === machine.name) return `term ${world.members.get(machine.name)?.term ?? 0}`;
  return machine.ip;
}
