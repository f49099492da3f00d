// The connections of pods and visitors in the history.
import { dropOldest } from '../../lib/recent-map.ts';
import type { CloseReason, Micros, ProcessId, Protocol } from '../../sim/env.ts';
import type { RuleHit, TraceEvent } from '../../sim/trace.ts';
import { push, type Ring } from './ring.ts';

export type DialEvent = Extract<TraceEvent, { kind: 'connection' | 'drop' }>;

export function foldTrips(trips: Ring<Trip>, event: DialEvent): void {
  const dial = failedDialOf(event);
  if (dial?.protocol === 'pod') putTrip(trips, dial.trip);
  if (dial !== undefined || event.kind === 'drop') return;
  const { connection, from, to } = event;
  if (event.state === 'open') {
    const { began: at, dialled, path, rules, protocol } = event;
    const cause = event.cause === undefined ? {} : { cause: event.cause };
    if (protocol === 'pod') putTrip(trips, { at, connection, from, to, dialled, path, rules, ...cause });
    return;
  }
  if (event.reason === 'closed') return;
  const open = indexOf(trips, connection);
  const trip = trips.items[open];
  if (trip !== undefined && trip.failed === undefined)
    trips.items[open] = { ...trip, failed: event.reason, failedAt: event.at };
}

export interface FailedDial {
  readonly trip: Trip;
  readonly protocol: Protocol;
}

/** An attempt whose first packet is lost counts as failed until it opens. A client that gives up leaves no other record. */
export function failedDialOf(event: DialEvent): FailedDial | undefined {
  const attempt =
    event.kind === 'drop'
      ? event.dial && { ...event.dial, failed: 'timeout' as const }
      : event.state === 'closed' &&
        event.attempt && { ...event.attempt, dialled: event.to, cause: event.cause, failed: event.reason };
  if (!attempt) return undefined;
  const { began: at, dialled, path, rules, protocol, cause, failed } = attempt;
  const { connection, source: from, at: failedAt } = event;
  const listening = 'listening' in attempt && { listening: attempt.listening };
  const trip = { at, connection, from, to: dialled, dialled, path, rules, failed, failedAt, ...listening };
  return { trip: cause === undefined ? trip : { ...trip, cause }, protocol };
}

function putTrip(trips: Ring<Trip>, trip: Trip): void {
  const known = indexOf(trips, trip.connection);
  if (trips.items[known]?.failed !== undefined) {
    trips.items[known] = trip;
    return;
  }
  dropOldest(placesOf(trips).set(trip.connection, trips.dropped + trips.items.length), 2 * trips.limit);
  push(trips, trip);
}

/** Each connection's position since the start of its ring. A search for each record would be too slow for a rush. */
const places = new WeakMap<Ring<Trip>, Map<string, number>>();

function placesOf(trips: Ring<Trip>): Map<string, number> {
  const known = places.get(trips) ?? new Map(trips.items.map(({ connection }, i) => [connection, trips.dropped + i]));
  places.set(trips, known);
  return known;
}

const indexOf = (trips: Ring<Trip>, connection: string): number =>
  (placesOf(trips).get(connection) ?? -1) - trips.dropped;

/** A connection for users' requests, with the packet rules that led it to its end. */
export interface Trip {
  /** The client began to connect. */
  readonly at: Micros;
  readonly connection: string;
  readonly from: ProcessId;
  /** A process, or the dialled address if the connection never opened. */
  readonly to: string;
  readonly dialled: string;
  readonly path: readonly string[];
  readonly rules: readonly RuleHit[];
  readonly cause?: string;
  /** Why it never opened, or broke. */
  readonly failed?: CloseReason;
  readonly failedAt?: Micros;
  /** A Pod refused it, and had these addresses open instead. */
  readonly listening?: readonly string[];
}

type Dialled = Pick<Trip, 'rules' | 'dialled'>;

/** The address to which a rule leads. Undefined: the rule stops the connection. The trace has the words of iptables. */
export const destinationOf = ({ does }: Pick<RuleHit, 'does'>): string | undefined => /^DNAT to (.*)/.exec(does)?.[1];

export const routerOf = ({ rules }: Dialled): RuleHit | undefined => rules.findLast(destinationOf);

export const stopperOf = ({ rules }: Dialled): RuleHit | undefined => rules.findLast((hit) => !destinationOf(hit));

/** Where the packet rules led a connection. */
export const addressOf = ({ rules, dialled }: Dialled): string => rules.map(destinationOf).findLast(Boolean) ?? dialled;

export function partsOfAddress(address: string): { readonly ip: string; readonly port: number } {
  const colon = address.lastIndexOf(':');
  return { ip: address.slice(0, colon), port: Number(address.slice(colon + 1)) };
}

/** The Pod refused the connection although that port is open, so it is open only at 127.0.0.1. */
export const isLoopbackOnly = (trip: Trip): boolean =>
  (trip.listening ?? []).some((address) => partsOfAddress(address).port === partsOfAddress(addressOf(trip)).port);
