// The calls that one request passed. Its records are folded again, so it takes the same arrows as the call graph's figures.
import { isAnswered, isClientError } from '../../api/visitors.ts';
import type { Micros } from '../../sim/env.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import { partyBehind } from '../model/call-ends.ts';
import { VISITORS, type PassedCall } from '../model/call-graph.ts';
import { foldCalls, wayOfRequest } from '../model/fold-calls.ts';
import type { History } from '../model/history.ts';
import { callId, createTraffic, type Outcome } from '../model/traffic.ts';
import type { Trip } from '../model/trips.ts';
import { findVisit } from '../model/visits.ts';
import type { World } from '../model/world.ts';

/** `id`: a visit's cause, or a Pod's connection. The calls come in the order of their start, and there are none once its records are gone. */
export function callsOfRequest(world: World, history: History, id: string): PassedCall[] {
  const passed: PassedCall[] = [];
  const onOutcome = ({ from, to, began, ended, failure }: Outcome): void => {
    passed.push({ id: callId(from, to), began, ended, failed: failure !== undefined && failure.kind !== 'slow' });
  };
  // Nothing is swept, because the request's processes may have exited since.
  const traffic = { ...createTraffic(), hosts: new Map(world.traffic.hosts), sweptAt: Infinity };
  for (const event of recordsOf(history, id)) foldCalls({ world, traffic, onOutcome }, event);
  for (const link of traffic.links.values()) {
    const { from, began, cause, handshake } = link;
    const unused =
      handshake === undefined ? [] : [{ began, cause, response: { arrives: began + handshake, status: 0 } }];
    for (const request of [...link.pending, ...unused]) {
      const { to: reached, service } = wayOfRequest(traffic, link, request);
      const to = reached ?? (from && service && partyBehind(world, from, service));
      const { arrives, status = 0 } = request.response ?? {};
      if (from && to)
        passed.push({ id: callId(from, to), began: request.began, ended: arrives, failed: status >= 400 });
    }
  }
  passed.sort((a, b) => a.began - b.began);
  const visit = findVisit(history, id);
  if (visit === undefined) return passed;
  // The history doesn't keep how a connection was closed, but it has the visit's own result.
  const last = passed.findLast((call) => call.id.startsWith(callId(VISITORS, '')));
  const result = { ended: visit.at, failed: !isAnswered(visit) || isClientError(visit) };
  return passed.map((call) => (call === last ? { ...call, ...result } : call));
}

function recordsOf(history: History, id: string): TraceEvent[] {
  // A cause and a connection can have the same id.
  const origin = history.causes.get(id)?.action.by === 'visitor' ? history.causes.get(id) : undefined;
  const first = origin ? undefined : history.trips.items.findLast(({ connection }) => connection === id);
  const cause = origin ? id : first?.cause;
  // The packets of visits are kept longer, but without those that cancel a request.
  const isOld = origin !== undefined && (history.messages.items[0]?.at ?? 0) > origin.at;
  const all = (isOld ? history.visitPackets : history.messages).items;
  // All calls of a Pod's loop have one cause, so only time tells this one's further calls from the others.
  const until = first && (first.failedAt ?? all.find((p) => p.connection === id && p.from !== first.from)?.at);
  const isOwn = (record: { readonly at: Micros; readonly cause?: string; readonly connection?: string }): boolean =>
    (first !== undefined && record.connection === id) ||
    (record.cause === cause && cause !== undefined && record.at >= (first?.at ?? 0) && record.at < (until ?? Infinity));
  const packets = all.filter(isOwn);
  const used = new Set(packets.map(({ connection }) => connection));
  const trips = history.trips.items.filter((trip) => isOwn(trip) || used.has(trip.connection));
  const notes = [...history.routings.items, ...history.lookups.items].filter(isOwn);
  const events: TraceEvent[] = [
    ...(origin ? [{ ...origin, kind: 'cause', seq: 0 } as const] : []),
    ...trips.flatMap((trip) =>
      recordsOfTrip(trip, packets.find(({ connection }) => connection === trip.connection)?.at),
    ),
    ...packets,
    ...notes.map((note) => ({ kind: 'note', at: note.at, source: note.source, seq: 0, cause: id, note }) as const),
  ];
  return events.sort((a, b) => a.at - b.at);
}

/** The history keeps a connection as one trip. `firstUse`: when the request sent its first packet over it. */
function recordsOfTrip(trip: Trip, firstUse: Micros | undefined): TraceEvent[] {
  const { at: began, connection, from, to, dialled, path, rules, failed, failedAt = began, cause } = trip;
  const head = { kind: 'connection', connection, source: from, seq: 0, from, ...(cause && { cause }) } as const;
  const attempt = { began, path, rules, protocol: 'pod' } as const;
  const closed = failed && ({ ...head, at: failedAt, state: 'closed', reason: failed, to: dialled } as const);
  if (closed && to === dialled) return [{ ...closed, attempt }];
  const at = firstUse !== undefined && trip.cause !== undefined ? began : (firstUse ?? began);
  return [{ ...head, ...attempt, at, state: 'open', to, dialled, reached: dialled }, ...(closed ? [closed] : [])];
}
