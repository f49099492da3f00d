// Records that last for a time: faults, and the terms of etcd's leaders.
import type { Micros } from '../../sim/env.ts';
import type { TraceEvent, TraceNote } from '../../sim/trace.ts';
import type { History } from './history.ts';
import { push } from './ring.ts';

export function foldFault(history: History, event: Extract<TraceEvent, { kind: 'fault' }>): void {
  const open = history.faults.items.findLast((span) => span.id === event.id && span.until === undefined);
  if (event.state === 'healed') {
    if (open !== undefined) Object.assign(open, { until: event.at, healed: event.text });
    return;
  }
  const { id, at, command, text, targets } = event;
  push(history.faults, { id, at, command, text, targets, ...(event.lasts === true ? {} : { until: at }) });
}

export function foldElection(
  history: History,
  at: Micros,
  host: string,
  note: Extract<TraceNote, { type: 'raft.role' }>,
): void {
  if (note.role !== 'leader') {
    endElection(history, host, at);
    return;
  }
  const last = history.elections.items.at(-1);
  if (last !== undefined && last.term === note.term && last.host === host) return;
  if (last !== undefined && (last.until === undefined || last.until > at)) last.until = at;
  push(history.elections, { at, term: note.term, host });
}

export function endElection(history: History, host: string, at: Micros): void {
  const open = history.elections.items.findLast((span) => span.host === host && span.until === undefined);
  if (open !== undefined) open.until = at;
}
