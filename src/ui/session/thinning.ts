// Most of the trace is routine traffic, which the page's history keeps for only a few minutes. A long replay doesn't send it.
import { MAX_MESSAGES } from '../../observe/model/history.ts';
import { BEFORE_ELECTION } from '../../observe/model/kept-records.ts';
import type { Micros } from '../../sim/env.ts';
import type { SessionStatus } from '../../sim/session.ts';
import type { TraceEvent } from '../../sim/trace.ts';

type Send = (batch: readonly TraceEvent[], status: SessionStatus) => void;

/** A ring holds a quarter more than its limit, and the traffic may become lighter. */
const SAFE_MESSAGES = 1.5 * MAX_MESSAGES;

/**
 * Passes the batches of a replay on to `send`. The diagram of an election needs the Raft messages around it, so a
 * batch waits until it is clear that none follows. Nothing is left out unless the run is going at full speed.
 */
export function createThinning(endOfReplay: () => Micros, send: Send): Send {
  const held: { readonly batch: readonly TraceEvent[]; readonly status: SessionStatus; readonly from: Micros }[] = [];
  let lastElection = -Infinity;
  let end = 0;
  return (batch, status) => {
    const from = batch[0]?.at ?? end;
    const until = endOfReplay();
    end = status.now;
    const isHurried = status.running && status.speed === Infinity && end < until;
    if (isHurried) lastElection = batch.findLast(isRoleChange)?.at ?? lastElection;
    held.push({ batch, status, from });
    for (let first = held[0]; first !== undefined; first = held[0]) {
      if (isHurried && first.status.now + BEFORE_ELECTION > end) return;
      held.shift();
      const keepsRaft = lastElection + BEFORE_ELECTION > first.from;
      const kept = isHurried ? first.batch.filter((event) => !isRoutine(event, keepsRaft)) : first.batch;
      const rate = (first.batch.length - kept.length) / (first.status.now - first.from);
      const wouldBeDropped = rate * (until - first.status.now) > SAFE_MESSAGES;
      send(wouldBeDropped ? kept : first.batch, first.status);
    }
  };
}

const isRoleChange = (event: TraceEvent): boolean => event.kind === 'note' && event.note.type === 'raft.role';

/** Only the list of recent messages reads these. Nothing in the page reads an `fsync`. */
function isRoutine(event: TraceEvent, keepsRaft: boolean): boolean {
  if (event.kind !== 'packet') return event.kind === 'fsync';
  const { protocol, cause, label } = event;
  if (protocol === 'etcd') return cause === undefined || label?.shape === 'stream';
  if (protocol === 'raft') return cause === undefined && !keepsRaft;
  return cause === undefined && (protocol === 'cri' || protocol === 'kubelet');
}
