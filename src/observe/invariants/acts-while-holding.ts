import { SECOND, type Micros } from '../../sim/env.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import type { Invariant } from './invariant.ts';
import { isWriteRequest } from '../selectors/message-labels.ts';

const ELECTED: ReadonlySet<string> = new Set(['kube-scheduler', 'kube-controller-manager']);
/** Candidates may renew leases and write events. Any other request counts as an action of the leader. */
const NOT_ACTING = /\/(leases|events|tokenreviews|subjectaccessreviews|token)(\/|\?|$)/;
const READS = /^\/apis\/coordination.k8s.io\/v1\/namespaces\/kube-system\/leases\/kube-/;
/** client-go's defaults, which kubeadm keeps. */
const RETRY_PERIOD: Micros = 2 * SECOND;
const RENEW_DEADLINE: Micros = 10 * SECOND;
/**
 * A paused process may take an old answer for a renewal when it continues. It then waits for the retry period and gives up after the next
 * deadline. In client-go, as here, it may act meanwhile although another process has the lease.
 */
const RESUME_GRACE: Micros = RETRY_PERIOD + RENEW_DEADLINE;
/** A starved process handles its timers late but in order. Before the deadline of a renewal, it reads the lease once per retry period. */
const TRIES = RENEW_DEADLINE / RETRY_PERIOD + 1;
const KEPT = 2_000;

/**
 * A process that takes part in leader election:
 *
 * - Candidate: `lease` is undefined. It must not act.
 * - Leader: `lease` is set, and this process was the last to acquire it.
 * - Stale leader: `lease` is set, but another process has acquired it since. Its writes are tolerated only while it is
 *   slowed down or has just resumed, and has read the Lease at most TRIES times.
 */
interface Elected {
  /** The lease that the process believes to hold. */
  lease: string | undefined;
  /** Packets at the instant of the loss were sent before it, because the trace records notes first. */
  lostAt: Micros;
  resumedAt: Micros;
  /** Unsuccessful reads of the lease since another process holds it. */
  tries: number;
}

/** At most one lease holder acts. The API has no fencing tokens, so holders must stop in time by themselves. */
export const actsWhileHolding: Invariant = {
  name: 'only the holder acts',
  says: 'A scheduler or controller manager writes only while it holds its lease, and never while another one holds it.',
  subscribesTo: ['host', 'process', 'fault', 'lease', 'election.skipped', 'request'],
  create(exemptions) {
    const processes = new Map<string, Elected>();
    /** Number of active slow faults by machine. */
    const slow = new Map<string, number>();
    const holders = new Map<string, string>();
    /** Packets of former holders. A kernel may repeat them even after the process has ended. */
    const sent = new Set<string>();
    const isExempt = (id: string, { tries, resumedAt }: Elected, now: Micros): boolean =>
      tries <= TRIES && ((slow.get(hostOf(id)) ?? 0) > 0 || now <= resumedAt + RESUME_GRACE);
    exemptions.push({
      activeReason(now) {
        for (const [id, process] of processes)
          if (process.lease !== undefined && holders.get(process.lease) !== id && isExempt(id, process, now))
            return `A slow or paused process on ${hostOf(id)} has not noticed the loss of its lease.`;
        return undefined;
      },
    });
    return (event) => {
      if (event.kind === 'process' || event.kind === 'host') follow(processes, event);
      if (event.kind === 'fault') followSlowness(processes, slow, event);
      if (event.kind === 'note' && event.note.type === 'election.skipped') processes.delete(event.source);
      if (event.kind === 'note' && event.note.type === 'lease') {
        const { lease, state } = event.note;
        const process = processes.get(event.source);
        if (process !== undefined) {
          process.lease = state === 'acquired' ? lease : undefined;
          if (state === 'lost') process.lostAt = event.at;
        }
        if (state === 'acquired') {
          holders.set(lease, event.source);
          for (const other of processes.values()) if (other.lease === lease) other.tries = 0;
        }
      }
      if (event.kind !== 'packet' || event.label === undefined) return undefined;
      const process = processes.get(event.from);
      const { method, target = '' } = event.label;
      if (process === undefined) return undefined;
      const reads = method === 'GET' && READS.test(target);
      if (!reads && (!isWriteRequest(event) || !target.startsWith('/api') || NOT_ACTING.test(target))) return undefined;
      const id = `${event.connection} ${event.packet}`;
      if (sent.has(id)) return undefined;
      sent.add(id);
      if (sent.size > KEPT) sent.delete(sent.values().next().value ?? '');
      if (reads) {
        process.tries++;
        return undefined;
      }
      if (process.lease === undefined)
        return event.at > process.lostAt
          ? `${event.from} sent ${method} ${target} without holding its lease`
          : undefined;
      const holder = holders.get(process.lease);
      return holder !== event.from && !isExempt(event.from, process, event.at)
        ? `${event.from} sent ${method} ${target} though ${holder ?? 'nobody'} holds its lease`
        : undefined;
    };
  },
};

function follow(processes: Map<string, Elected>, event: TraceEvent & { readonly kind: 'process' | 'host' }): void {
  if (event.kind === 'host') {
    if (event.state !== 'resumed') return;
    for (const [id, process] of processes) if (id.startsWith(`${event.host}/`)) process.resumedAt = event.at;
    return;
  }
  if (event.state === 'exited') processes.delete(event.process);
  else if (event.state === 'started' && ELECTED.has(event.program))
    processes.set(event.process, { lease: undefined, lostAt: -1, resumedAt: -RESUME_GRACE, tries: 0 });
  const process = processes.get(event.process);
  if (event.state === 'resumed' && process !== undefined) process.resumedAt = event.at;
}

/** A deadline has not passed for a starved process until it handles the timer. */
function followSlowness(
  processes: Map<string, Elected>,
  slow: Map<string, number>,
  event: TraceEvent & { readonly kind: 'fault' },
): void {
  if (!event.command.startsWith('slow ')) return;
  for (const host of event.targets.map(hostOf)) {
    slow.set(host, (slow.get(host) ?? 0) + (event.state === 'injected' ? 1 : -1));
    for (const [id, process] of processes) if (hostOf(id) === host) process.resumedAt = event.at;
  }
}

function hostOf(id: string): string {
  return id.split('/')[0] ?? '';
}
