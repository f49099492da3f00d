import type { TraceEvent } from '../../sim/trace.ts';
import type { Ring } from './ring.ts';

/** A fault on Pods has delayed, dropped or answered a message. */
export type FaultHit = Extract<TraceEvent, { kind: 'fault-hit' }>;

export const MAX_FAULT_HITS = 12_000;

/** What a fault has done to traffic, as far as the history still has it. Clients and servers are the UIDs of Pods. */
export function hitsOfFault({ faultHits }: { readonly faultHits: Ring<FaultHit> }, id: string) {
  const hits = faultHits.items.filter(({ fault }) => fault === id);
  return {
    count: hits.length,
    first: hits[0],
    last: hits.at(-1),
    clients: [...new Set(hits.flatMap(({ client }) => client ?? []))],
    servers: [...new Set(hits.flatMap(({ server }) => server ?? []))],
  };
}
