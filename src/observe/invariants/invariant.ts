import type { Micros } from '../../sim/env.ts';
import type { KernelRecord, TraceEvent, TraceNote } from '../../sim/trace.ts';
import type { Commit, History } from './commit.ts';
import type { Delivery } from './deliveries.ts';
import type { RaftLogs } from './raft-logs.ts';

/** Further facts for the check of a record. */
export interface CheckContext {
  /** The members' logs before the record. */
  readonly logs: RaftLogs;
  /** The commit, if the record is the first one about this revision. */
  readonly commit: Commit | undefined;
  /** Revisions by kind. */
  readonly history: History;
  /** The step of a watch, if the record reports one. */
  readonly delivery: Delivery | undefined;
}

/** Checks one record and returns an error text, if any. */
export type Check = (event: TraceEvent, seen: CheckContext) => string | undefined;

/** Types of notes and of other records. `commit`: the first record of each revision. `request`: packets with a request. */
export type Topic = TraceNote['type'] | Exclude<KernelRecord['kind'], 'packet'> | 'commit' | 'delivery' | 'request';

/** A rule that must hold at every moment of every run. Each one has a file and is listed in index.ts. */
export interface Invariant {
  readonly name: string;
  /** The rule in one sentence, for the page. */
  readonly says: string;
  /** The records that the check needs. Others are skipped, which keeps the checks cheap enough for the page. */
  readonly subscribesTo: readonly Topic[];
  /** The check adds its exemptions to the list. */
  readonly create: (exemptions: Exemption[]) => Check;
}

/** A state in which a real cluster breaks the rule too. */
export interface Exemption {
  /** A sentence for the page, while the exemption applies. It must not change the check's state. */
  activeReason(now: Micros): string | undefined;
}

/** A check that outlives its objects forgets the oldest of more than these. */
export const MAX_OBJECTS = 20_000;

/** Whether the record's source has become the leader of this component. */
export function takesOver(event: TraceEvent, component: string): boolean {
  if (event.kind !== 'note' || event.note.type !== 'lease') return false;
  return event.note.state === 'acquired' && event.note.lease.endsWith(`/${component}`);
}
