// Which typed command changed a machine's forwarding, routes or NAT rules.
import type { Micros, Tables } from '../../sim/env.ts';
import { inCidr } from '../../sim/net/netfilter.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import { podOfProcess } from './fold-traffic.ts';
import { between, push, type Ring } from './ring.ts';
import { addressOf, partsOfAddress, routerOf, type Trip } from './trips.ts';
import { hostOf, type World } from './world.ts';

export interface NetworkEdit {
  readonly at: Micros;
  readonly host: string;
  /** `nat`: NAT rules were deleted. */
  readonly setting: 'forwarding' | 'nat' | 'route';
  /** The destination of a route. */
  readonly to?: string;
  /** Undefined: a program has overwritten what a command had set. */
  readonly cause: string | undefined;
}

interface Records {
  readonly world: World;
  readonly history: { readonly networkEdits: Ring<NetworkEdit>; readonly trips: Ring<Trip> };
}

const isSame = (a: Omit<NetworkEdit, 'at' | 'cause'>, b: NetworkEdit): boolean =>
  a.host === b.host && a.setting === b.setting && a.to === b.to;

/** `world`: the world before the record. `isTyped`: its cause is a line that is still running. */
export function keepNetworkEdit(edits: Ring<NetworkEdit>, world: World, event: TraceEvent, isTyped: boolean): void {
  const edit = editIn(world, event, isTyped);
  if (edit === undefined) return;
  if (isTyped) push(edits, { ...edit, at: event.at, cause: event.cause });
  else if (edits.items.findLast((other) => isSame(edit, other))?.cause !== undefined)
    push(edits, { ...edit, at: event.at, cause: undefined });
}

const natRulesIn = ({ nat = {} }: Tables = {}): number =>
  Object.values(nat).reduce((sum, { rules }) => sum + rules.length, 0);

function editIn(world: World, event: TraceEvent, isTyped: boolean): Omit<NetworkEdit, 'at' | 'cause'> | undefined {
  if (event.kind === 'routes') return { host: event.host, setting: 'route', to: event.changed };
  if (event.kind === 'note' && event.note.type === 'forwarding')
    return { host: hostOf(event.source), setting: 'forwarding' };
  if (event.kind === 'tables' && isTyped && natRulesIn(event.tables) < natRulesIn(world.tables.get(event.host)))
    return { host: event.host, setting: 'nat' };
  return undefined;
}

/** The edits that were still in effect at a moment. None survives a restart of its machine. */
function editsAt({ world, history }: Records, setting: NetworkEdit['setting'], at: Micros): NetworkEdit[] {
  const edits = between(history.networkEdits, 0, at).filter((edit) => edit.setting === setting);
  return edits.filter((edit) => {
    const { since = 0 } = world.machines.get(edit.host) ?? {};
    return edits.findLast((other) => isSame(edit, other)) === edit && (since <= edit.at || since > at);
  });
}

export const forwardingEditOn = (run: Records, host: string, at: Micros): NetworkEdit | undefined =>
  editsAt(run, 'forwarding', at).find((edit) => edit.host === host);

/** The edit that this failed connection depended on, unless another connection has worked with it since. */
function editOnTheWay(
  run: Records,
  setting: NetworkEdit['setting'],
  trip: Trip,
  at: Micros,
  needs: (trip: Trip, edit: NetworkEdit) => boolean,
): NetworkEdit | undefined {
  const hasWorked = (edit: NetworkEdit): boolean =>
    run.history.trips.items.some(
      (other) => !other.failed && other.at > edit.at && other.at < trip.at && needs(other, edit),
    );
  return editsAt(run, setting, at).findLast((edit) => needs(trip, edit) && !hasWorked(edit));
}

/** A connection needs routes to its destination along its path, and a route back to the calling Pod from the other end. */
export function routeEditBehind(run: Records, failed: Trip, at: Micros): NetworkEdit | undefined {
  return editOnTheWay(run, 'route', failed, at, (trip, { host, to = '' }) => {
    const { ip } = partsOfAddress(addressOf(trip));
    if (trip.path.includes(host) && inCidr(to, ip)) return true;
    const isFarEnd = [...run.world.sandboxes.values()].some((pod) => pod.ip === ip && pod.node === host);
    return isFarEnd && inCidr(to, podOfProcess(run.world, trip.from)?.ip ?? '');
  });
}

/** No rule on `host` translated the Service address that the connection dialled. */
export const natEditBehind = (run: Records, failed: Trip, host: string): NetworkEdit | undefined =>
  editOnTheWay(
    run,
    'nat',
    failed,
    failed.at,
    (trip, edit) =>
      edit.host === host && trip.dialled === failed.dialled && (trip === failed || routerOf(trip)?.host === host),
  );
