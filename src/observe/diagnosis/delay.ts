import { Internet } from '../../api/visitors.ts';
import type { Micros } from '../../sim/env.ts';
import type { Loss, VisitRecord } from '../model/history.ts';
import { between } from '../model/ring.ts';
import type { Trip } from '../model/trips.ts';
import type { Observed } from '../model/writes.ts';
import { diagnoseConnection, type ConnectionReason } from './connection.ts';
import { diagnoseLookup, type FailedLookup } from './name-servers.ts';
import { diagnoseOverload, loadAt, type Overload } from './overload.ts';
import { isNetworkSlow, splitAttempt, type Split } from './time-split.ts';

/** The reason for the largest part of a visit's time. */
export type Delay =
  | { readonly kind: 'overload'; readonly overload: Overload }
  | { readonly kind: 'network'; readonly split: Split; readonly loss: Loss | undefined }
  /** The server had the request and did not wait for CPU. */
  | { readonly kind: 'program'; readonly split: Split }
  | FailedLookup
  /** The visitor or a proxy tried again after this connection. */
  | { readonly kind: 'failed-attempt'; readonly trip: Trip; readonly failure: ConnectionReason };

export interface Timing {
  readonly split: Split;
  readonly delay: Delay;
}

export function diagnoseDelay(run: Observed, visit: VisitRecord): Timing | undefined {
  const began = visit.at - visit.took;
  const retries = visit.retries?.took ?? 0;
  const last = splitAttempt(run, visit, began + retries, visit.at);
  if (last === undefined) return undefined;
  const trips = run.history.trips.items.filter(({ cause }) => cause === visit.cause);
  const starts = trips.filter(({ from }) => from === Internet.process).map(({ at }) => at);
  const earlier =
    visit.status !== undefined && 2 * retries > visit.took
      ? starts.slice(1).flatMap((end, i) => splitAttempt(run, visit, starts[i] ?? began, end) ?? [])
      : [];
  const longest = earlier.reduce((a, b) => (b.to - b.from > a.to - a.from ? b : a), last);
  return {
    split: { ...last, from: began, parts: { ...last.parts, retries } },
    delay: delayOf(run, longest, trips, visit),
  };
}

function delayOf(run: Observed, split: Split, trips: readonly Trip[], visit: VisitRecord): Delay {
  const { inner, from, to } = split;
  if (inner !== undefined) return delayOf(run, inner, trips, visit);
  if (!isNetworkSlow(split)) {
    const overload = overloadOf(run, split);
    return overload ? { kind: 'overload', overload } : { kind: 'program', split };
  }
  const trip = trips.find((one) => one.failed && one.to === one.dialled && one.at >= from && one.at < to);
  if (trip !== undefined) return { kind: 'failed-attempt', trip, failure: diagnoseConnection(run, trip) };
  const packets = run.history.visitPackets.items.filter(({ cause }) => cause === visit.cause);
  const own = new Set([...trips, ...packets].map(({ connection }) => connection));
  const loss = between(run.history.losses, from, to).find(
    ({ connection, why }) => own.has(connection) && why !== 'duplicate',
  );
  // A query that no process takes has the dialled address as its receiver.
  const query = packets.find((one) => one.protocol === 'dns' && one.to === split.server && one.at >= from);
  if (query && !loss && !run.world.processes.has(query.to)) return diagnoseLookup(run, query.from, query);
  return { kind: 'network', split, loss };
}

function overloadOf(run: Observed, { server, to, parts }: Split): Overload | undefined {
  const { queue, throttling, contention, work, other } = parts;
  // A request that has not left the queue has no note.
  if (work === 0) return (loadAt(run, server, to)?.waiting ?? 0) > 0 ? diagnoseOverload(run, server, to) : undefined;
  if (queue + throttling + contention < work + other) return undefined;
  const share = (time: Micros): number => (1_000 * time) / (throttling + contention + work);
  return diagnoseOverload(run, server, to, { throttled: share(throttling), contended: share(contention) });
}
