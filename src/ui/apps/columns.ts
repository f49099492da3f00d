import { conditionOf } from '../../api/conditions.ts';
import { podRequests } from '../../api/pods.ts';
import { quantityMilliValue, quantityValue } from '../../api/quantity.ts';
import { formatTaint } from '../../api/taints.ts';
import type { PodSpec } from '../../api/types.gen.ts';
import { compareStrings } from '../../lib/order.ts';
import type { Micros } from '../../sim/env.ts';
import { NO_COLOUR } from '../../observe/model/colours.ts';
import { isUnconfigured } from '../../observe/model/setup-files.ts';
import type { World } from '../../observe/model/world.ts';
import { nodeNameOf } from '../../observe/model/node-names.ts';
import { cutOffNodes } from '../../observe/selectors/links.ts';
import { nodeNames, type MachineInfo } from '../stores/map-layout.ts';
import { duration } from '../../observe/selectors/time-text.ts';
import type { AppPod, Column, Load } from './model.ts';
import { type Entry, type Objects } from './objects.ts';
import { groupBy } from '../../lib/group-by.ts';

/** Further machines share the last column. */
export const MAX_COLUMNS = 24;

export interface ColumnSources {
  readonly world: World;
  readonly objects: Objects;
  readonly machines: readonly MachineInfo[];
  /** A component knows only what the Node objects say. */
  readonly belief: boolean;
  /** The displayed time. It can be later than the last record. */
  readonly now?: Micros;
}

/** A column for the pods without a node, one for each worker, and one for each other machine that runs a shown pod. */
export function columnsOf(sources: ColumnSources, shown: readonly AppPod[]): Column[] {
  const { world, objects, machines } = sources;
  const used = new Set(shown.map(({ node }) => node));
  const known = new Set(machines.map(({ name }) => name));
  const hasWorkers = machines.some(({ role }) => role === 'worker');
  const hosts = [
    ...machines.flatMap(({ name, role, isWorkerToo }) =>
      role === (hasWorkers ? 'worker' : 'control-plane') || isWorkerToo || used.has(name) ? name : [],
    ),
    ...[...used].filter((name) => name !== '' && !known.has(name)),
  ];
  const zoneOf = new Map(machines.map(({ name, zone = '' }) => [name, zone]));
  const hasZones = new Set(hosts.flatMap((host) => zoneOf.get(host) || [])).size > 1;
  if (hasZones) hosts.sort((a, b) => compareStrings(zoneOf.get(a) ?? '', zoneOf.get(b) ?? ''));
  const colours = new Map(shown.map(({ uid, colour }) => [uid, colour]));
  const own = hosts.length > MAX_COLUMNS ? hosts.slice(0, MAX_COLUMNS - 1) : hosts;
  const nodes = new Map(objects('nodes').map((node) => [node.name, node]));
  const nodeOn = (host: string): Entry<'nodes'> | undefined => nodes.get(nodeNameOf(world, host));
  const pods = groupBy(objects('pods'), ({ object }) => object.spec?.nodeName ?? '');
  const cut = cutOffNodes(world, nodeNames(machines));
  const columns = own.map((host): Column => {
    const node = nodeOn(host);
    const load =
      node === undefined
        ? {}
        : { load: loadOf(world, node, pods.get(node.name) ?? [], colours), labels: node.object.metadata?.labels ?? {} };
    const zone = hasZones ? zoneOf.get(host) : undefined;
    return {
      id: host,
      hosts: [host],
      title: node?.name ?? host,
      shortTitle: machines.find(({ name }) => name === host)?.shortName,
      zone,
      ...stateOf(sources, host, node, cut.has(host)),
      ...load,
    };
  });
  const rest = hosts.slice(own.length);
  const down = rest.filter((host) => readiness(nodeOn(host)) !== 'Ready').length;
  const more = { id: 'more', hosts: rest, title: `${rest.length} more`, short: down > 0 ? 'down' : 'ok', remarks: [] };
  return [
    { id: '', hosts: [''], title: 'No node yet', look: 'plain', state: '', short: '', remarks: [] },
    ...columns,
    ...(rest.length === 0 ? [] : [{ ...more, look: down > 0 ? 'trouble' : 'plain', state: `${down} down` } as const]),
  ];
}

/** The lengths of a name that a narrow column shows whole, and of the ending that stands for a longer one. */
const NARROW_NAME = { whole: 8, ending: 5 };
/** In em. In a narrower column, the ending takes two lines. */
const ENDING_WIDTH = 3.3;

/** `w3` for `worker-3`, and `1-17` for `ip-10-0-1-17.ec2.internal`, because the names of a cloud's nodes differ at their end. */
export function narrowName(
  { title, shortTitle = title }: Pick<Column, 'title' | 'shortTitle'>,
  width = Infinity,
): string {
  const [name = ''] = shortTitle.replace('worker-', 'w').replace(' more', '+').split('.');
  if (name.length <= NARROW_NAME.whole) return name;
  const dash = name.indexOf('-', name.length - NARROW_NAME.ending - 1);
  const ending = dash < 0 ? name.slice(-NARROW_NAME.ending) : name.slice(dash + 1);
  return width < ENDING_WIDTH ? ending.replace(/^(.*-|...(?=.))/, '$1\n') : ending;
}

/** Machines whose pods cannot answer. */
export function silentMachines(world: World, machines: readonly MachineInfo[]): Set<string> {
  const stopped = [...world.machines.values()].flatMap(({ name, state }) => (state === 'on' ? [] : name));
  return new Set([...stopped, ...cutOffNodes(world, nodeNames(machines))]);
}

function readiness(node: Entry<'nodes'> | undefined): string {
  if (node === undefined) return 'no Node';
  return conditionOf(node.object.status?.conditions, 'Ready')?.status === 'True' ? 'Ready' : 'NotReady';
}

/** The state already tells these taints. */
const TOLD = /^node\.kubernetes\.io\/(unschedulable|unreachable|not-ready)$/;

function stateOf(
  { world, belief, now = world.now }: ColumnSources,
  host: string,
  node: Entry<'nodes'> | undefined,
  isCut: boolean,
): Pick<Column, 'look' | 'state' | 'short' | 'remarks'> {
  const ready = readiness(node);
  const { unschedulable, taints = [] } = node?.object.spec ?? {};
  const remarks = [
    ...(unschedulable === true ? ['cordoned'] : []),
    ...taints.flatMap((taint) => (TOLD.test(taint.key) ? [] : `taint ${formatTaint(taint).replace(/^[^/]*\//, '')}`)),
    ...(node?.stale === true ? ['out of date'] : []),
  ];
  const mark = remarks.length === 0 ? 'ok' : unschedulable === true ? 'cord.' : 'taint';
  const machine = world.machines.get(host);
  if (!belief && machine?.state === 'on' && !isCut && isUnconfigured(world, host))
    return { look: 'plain', state: 'Not in the cluster', short: 'bare', remarks };
  if (belief || machine === undefined || (machine.state === 'on' && !isCut))
    return {
      look: ready === 'Ready' ? 'plain' : 'trouble',
      state: ready,
      short: ready === 'Ready' ? mark : 'down',
      remarks,
    };
  const state = machine.state === 'on' ? 'cut off' : `${machine.state} for ${duration(now - machine.since)}`;
  const told = ready === 'Ready' ? 'The API still says Ready' : ready;
  const short = { on: 'cut', off: 'off', paused: 'down' }[machine.state];
  return { look: machine.state === 'off' ? 'off' : 'trouble', state, short, remarks: [told, ...remarks] };
}

const requests = new WeakMap<PodSpec, Record<string, number>>();

function loadOf(
  world: World,
  node: Entry<'nodes'>,
  pods: readonly Entry<'pods'>[],
  colours: ReadonlyMap<string, number>,
): NonNullable<Column['load']> {
  const { cpu = '1', memory = '1' } = node.object.status?.allocatable ?? {};
  const used = world.now < (world.usage?.until ?? 0) ? world.usage?.nodes[node.name] : undefined;
  const share = (resource: 'cpu' | 'memory', all: number): Load => {
    const blocks = pods.flatMap(({ uid, name, object: { spec, status } }) => {
      if (spec === undefined || status?.phase === 'Succeeded' || status?.phase === 'Failed') return [];
      const own = requests.get(spec) ?? podRequests(spec);
      requests.set(spec, own);
      return own[resource] ? { name, share: own[resource] / all, colour: colours.get(uid) ?? NO_COLOUR } : [];
    });
    const requested = blocks.reduce((sum, block) => sum + block.share, 0);
    return { requested, blocks, ...(used === undefined ? {} : { used: used[resource] / all }) };
  };
  return { cpu: share('cpu', quantityMilliValue(cpu) || 1), memory: share('memory', quantityValue(memory) || 1) };
}
