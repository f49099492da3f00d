import type { Pod } from '../../api/types.gen.ts';
import { ApiError } from '../../client/client.ts';
import { errorText } from '../../client/request-failure.ts';
import { RpcFailure } from '../../sim/net/http.ts';
import type { CycleState } from './cycle-state.ts';
import type { FailedCycle, NodeRejection, Rejection, SchedulerPlugin } from './framework.ts';
import { withPods, type NodeInfo } from './node-info.ts';
import type { Snapshot } from './snapshot.ts';

// Models the Run…Plugins functions of pkg/scheduler/framework/runtime/framework.go.

export interface PreFiltered {
  /** A reason against all nodes. */
  readonly rejected?: NodeRejection;
  /** The only nodes that can fit, and the plugins that say so. Absent: all. */
  readonly nodes?: ReadonlySet<string>;
  readonly limitedBy: readonly string[];
  /** Plugins whose `filter` has something to check. */
  readonly filters: readonly SchedulerPlugin[];
}

export function runPreFilters(
  pod: Pod,
  snapshot: Snapshot,
  plugins: readonly SchedulerPlugin[],
  cycle: CycleState,
): PreFiltered {
  const filters: SchedulerPlugin[] = [];
  const limitedBy: string[] = [];
  let nodes: ReadonlySet<string> | undefined;
  for (const plugin of plugins) {
    const result = plugin.preFilter?.(pod, snapshot, cycle);
    if (result === 'skip') continue;
    if (plugin.filter !== undefined) filters.push(plugin);
    if (result === undefined) continue;
    if ('reasons' in result) return { rejected: { plugin: plugin.name, rejection: result }, limitedBy, filters };
    limitedBy.push(plugin.name);
    nodes = nodes === undefined ? result.nodes : new Set([...nodes].filter((name) => result.nodes.has(name)));
    if (nodes.size > 0) continue;
    const reasons = [`node(s) didn't satisfy plugin(s) [${limitedBy.join(' ')}] simultaneously`];
    return { rejected: { plugin: plugin.name, rejection: { reasons, unresolvable: true } }, limitedBy, filters };
  }
  return { ...(nodes && { nodes }), limitedBy, filters };
}

export function runFilters(
  pod: Pod,
  node: NodeInfo,
  filters: readonly SchedulerPlugin[],
  cycle: CycleState,
): NodeRejection | undefined {
  for (const plugin of filters) {
    const rejection = filter(plugin, pod, node, cycle);
    if (rejection !== undefined) return { plugin: plugin.name, rejection };
  }
  return undefined;
}

function filter(plugin: SchedulerPlugin, pod: Pod, node: NodeInfo, cycle: CycleState): Rejection | undefined {
  try {
    return plugin.filter?.(pod, node, cycle);
  } catch (error) {
    if (!(error instanceof PluginError)) throw error;
    throw new PluginError(`running "${plugin.name}" filter plugin: ${error.message}`);
  }
}

/**
 * Nominated pods may arrive on the node, or may not. So the pod must fit with them and without them (Models
 * RunFilterPluginsWithNominatedPods).
 */
export function runFiltersWithNominated(
  pod: Pod,
  node: NodeInfo,
  filters: readonly SchedulerPlugin[],
  cycle: CycleState,
  nominated: readonly Pod[] | undefined,
): NodeRejection | undefined {
  if (nominated !== undefined) {
    const changed = cycle.fork();
    for (const other of nominated) movePod(pod, other, node, 1, filters, changed);
    const refused = runFilters(pod, withPods(node, nominated), filters, changed);
    if (refused !== undefined) return refused;
  }
  return runFilters(pod, node, filters, cycle);
}

/** Tells the plugins that `other` joined or left the node in an experiment. */
export function movePod(
  pod: Pod,
  other: Pod,
  node: NodeInfo,
  by: 1 | -1,
  filters: readonly SchedulerPlugin[],
  cycle: CycleState,
): void {
  for (const plugin of filters) plugin.podMoved?.(pod, other, node, by, cycle);
}

export interface PostFiltered {
  /** The node on which the pod waits from now on. Empty: it waits on none. Absent: this does not change. */
  readonly nominated?: string;
  readonly victims?: readonly Pod[];
  /** The text for the pod's condition. */
  readonly message: string;
}

export function runPostFilters(pod: Pod, failed: FailedCycle, plugins: readonly SchedulerPlugin[]): PostFiltered {
  const messages: string[] = [];
  let clears = false;
  for (const plugin of plugins) {
    const result = plugin.postFilter?.(pod, failed);
    if (result === undefined) continue;
    if (result.kind === 'nominated') return { nominated: result.node, victims: result.victims, message: '' };
    if (result.kind === 'error') return { message: result.message };
    messages.push(result.message);
    clears ||= result.clears === true;
  }
  return { ...(clears && { nominated: '' }), message: messages.join(', ') };
}

export function runReserve(
  pod: Pod,
  node: string,
  plugins: readonly SchedulerPlugin[],
  cycle: CycleState,
): NodeRejection | undefined {
  for (const plugin of plugins) {
    const rejection = plugin.reserve?.(pod, node, cycle);
    if (rejection !== undefined) return { plugin: plugin.name, rejection };
  }
  return undefined;
}

/** In reverse order, so that each plugin gives back before those on which it builds. */
export function runUnreserve(pod: Pod, node: string, plugins: readonly SchedulerPlugin[], cycle: CycleState): void {
  for (const plugin of [...plugins].reverse()) plugin.unreserve?.(pod, node, cycle);
}

/** A decision about the pod that has not been made yet, by the plugin that makes it. */
export type Waits = readonly (readonly [plugin: string, decision: Promise<Rejection | undefined>])[];

export function runPermit(
  pod: Pod,
  node: string,
  plugins: readonly SchedulerPlugin[],
  cycle: CycleState,
): NodeRejection | Waits {
  const waits: (readonly [string, Promise<Rejection | undefined>])[] = [];
  for (const plugin of plugins) {
    const decision = plugin.permit?.(pod, node, cycle);
    if (decision instanceof Promise) waits.push([plugin.name, decision]);
    else if (decision !== undefined) return { plugin: plugin.name, rejection: decision };
  }
  return waits;
}

export async function runPreBind(
  pod: Pod,
  node: string,
  plugins: readonly SchedulerPlugin[],
  cycle: CycleState,
): Promise<void> {
  for (const plugin of plugins) {
    if (plugin.preBind !== undefined)
      await named(`running PreBind plugin "${plugin.name}"`, plugin.preBind(pod, node, cycle));
  }
}

export async function runBind(pod: Pod, node: string, plugins: readonly SchedulerPlugin[]): Promise<void> {
  for (const plugin of plugins) {
    if (plugin.bind !== undefined && (await named(`running Bind plugin "${plugin.name}"`, plugin.bind(pod, node))))
      return;
  }
}

/** A plugin failed, for example because the API refused its call. */
export class PluginError extends Error {}

async function named<T>(what: string, work: Promise<T>): Promise<T> {
  try {
    return await work;
  } catch (error) {
    if (error instanceof ApiError || error instanceof RpcFailure || error instanceof PluginError)
      throw new PluginError(`${what}: ${errorText(error)}`);
    throw error;
  }
}
