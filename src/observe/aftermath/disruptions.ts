import { groupBy } from '../../lib/group-by.ts';
import type { Micros } from '../../sim/env.ts';
import { BALANCER } from '../diagnosis/reach.ts';
import type { Command } from '../model/commands.ts';
import { nodeKeyOf, nodeNameOf } from '../model/node-names.ts';
import type { FaultSpan } from '../model/spans.ts';
import { objectAt, type Observed } from '../model/writes.ts';
import { storedUnder } from '../selectors/stored-under.ts';
import { nameIn, PREFIX } from '../store/stored.ts';
import type { Disruption } from './types.ts';

/** The newest disruption of nodes, and all that overlap with it. One that begins after they have all ended starts afresh. */
export function disruptionsOf(run: Observed): Disruption[] {
  const all = [...run.history.faults.items.flatMap((fault) => ofFault(run, fault) ?? []), ...drainsOf(run)];
  let overlapping: Disruption[] = [];
  for (const disruption of all.sort((a, b) => a.at - b.at)) {
    if (overlapping.every(({ until = Infinity }) => until < disruption.at)) overlapping = [];
    overlapping.push(disruption);
  }
  return overlapping;
}

function ofFault(
  { world, history }: Observed,
  { fault, outage, at, until, mystery }: FaultSpan,
): Disruption | undefined {
  // The answer would give a secret fault away.
  if (outage === undefined || (mystery !== undefined && until === undefined)) return undefined;
  const nodesOf = (hosts: readonly string[]): string[] =>
    hosts.filter((host) => history.byKey.has(nodeKeyOf(world, host))).map((host) => nodeNameOf(world, host));
  const span = { at, ...(until !== undefined && { until }) };
  const stopped = nodesOf(outage.stopped);
  if (stopped.length > 0) {
    const zone = world.machines.get(outage.stopped[0] ?? '')?.zone ?? '';
    if (fault === 'zone-outage') return { kind: fault, nodes: stopped, zone, ...span };
    return { kind: fault === 'pause' ? fault : 'power-off', nodes: stopped, ...span };
  }
  const sides = outage.cuts.flatMap(({ from, to }) => [[from, to] as const, [to, from] as const]);
  const [withApi = [], without = []] = sides.find(([side]) => side.includes(BALANCER)) ?? [];
  const nodes = nodesOf(without);
  if (nodes.length === 0) return undefined;
  return { kind: 'isolation', nodes, ...span, ...(nodesOf(withApi).length === 0 && { keepsServing: true }) };
}

/** A drain lasts from its command until its node is uncordoned. Draining the node again continues it. */
function drainsOf(run: Observed): Disruption[] {
  const attempts = run.history.commands.items.flatMap((command) =>
    drainedBy(run, command).map((node) => ({ node, at: command.at, until: uncordonedAt(run, node, command.at) })),
  );
  return [...groupBy(attempts, ({ node, until }) => `${node} ${until}`).values()].map(([{ node, at, until }]) => ({
    kind: 'drain',
    nodes: [node],
    at,
    ...(until !== undefined && { until }),
  }));
}

const isCordon = (value = ''): boolean => value.includes('"unschedulable":true');

function uncordonedAt({ history }: Observed, node: string, after: Micros): Micros | undefined {
  const writes = history.byKey.get(PREFIX.nodes + node) ?? [];
  return writes.find(({ at, before, value }) => at > after && isCordon(before) && !isCordon(value))?.at;
}

/** The nodes that a typed `kubectl drain` works on, or the node from which a client outside the page evicts a Pod. */
function drainedBy(run: Observed, { id, at, action }: Command): string[] {
  const wasCordoned = (node: string): boolean => objectAt(run, 'nodes', node, at)?.spec?.unschedulable === true;
  if (action.by === 'client') {
    const [, namespace, pod] = /\/namespaces\/([^/]+)\/pods\/([^/]+)\/eviction/.exec(action.path) ?? [];
    const node = pod === undefined ? undefined : objectAt(run, 'pods', `${namespace}/${pod}`, at)?.spec?.nodeName;
    return node !== undefined && wasCordoned(node) ? [node] : [];
  }
  if (action.by !== 'terminal' || !/\sdrain\s/.test(action.line) || action.line.includes('--dry-run')) return [];
  const words = action.line.split(/[\s/;'"]+/);
  return storedUnder(run.world, PREFIX.nodes).flatMap(({ key }) => {
    const cordons = run.history.byKey.get(key)?.some(({ cause, value }) => cause === id && isCordon(value));
    return cordons || (words.includes(nameIn(key)) && wasCordoned(nameIn(key))) ? nameIn(key) : [];
  });
}
