// Decides whether a fault on Pods made a request or a probe fail. Being on its path isn't enough, because a small fault does no harm.
import type { Pod } from '../../api/types.gen.ts';
import { isAnswered, resultOf } from '../../api/visitors.ts';
import { MINUTE, SECOND, type Micros, type ProcessId } from '../../sim/env.ts';
import type { FaultHit } from '../model/fault-hits.ts';
import { podOfProcess } from '../model/fold-traffic.ts';
import type { Message, VisitRecord } from '../model/history.ts';
import { between } from '../model/ring.ts';
import { faultAt, mayHitPods, type FaultSpan } from '../model/spans.ts';
import type { Trip } from '../model/trips.ts';
import { objectAt, type Observed } from '../model/writes.ts';
import { diagnoseDelay } from './delay.ts';
import { faultOnProcess } from './fault-victims.ts';
import { loadAt, processesOf } from './overload.ts';

/** The hop at which a fault spoiled a request. An end that isn't a Pod is undefined. */
export interface Impact {
  readonly fault: FaultSpan;
  readonly effect: FaultHit['effect'] | 'pause' | 'slow';
  readonly at: Micros;
  readonly client: Partial<Pod> | undefined;
  readonly server: Partial<Pod> | undefined;
  readonly hit?: FaultHit;
  /** The client gave up after this time. */
  readonly waited?: Micros | undefined;
  /** The name that the client looked up, if the fault hit DNS. */
  readonly lookup?: string | undefined;
}

/** The records of one attempt. */
interface Attempt {
  readonly from: Micros;
  readonly to: Micros;
  readonly packets: readonly Message[];
  readonly hits: readonly FaultHit[];
}

/** A client that fails sooner than this after a message wasn't waiting for it. */
const MIN_WAIT = SECOND / 20;

export function impactOnVisit(run: Observed, visit: VisitRecord): Impact | undefined {
  const { history, world } = run;
  const { at, took, status } = visit;
  const result = resultOf(visit);
  if (!history.faults.items.some(mayHitPods) || result === 'served') return undefined;
  if (result === 'slow') return impactOfSlowness(run, visit);
  const attempt = attemptOf(run, visit, at - took + (visit.retries?.took ?? 0));
  const injected = attempt.hits.findLast(
    (hit) => hit.effect === 'http-error' && (!isAnswered(visit) || hit.status === status),
  );
  if (injected !== undefined || isAnswered(visit)) return impactOfHit(run, attempt, injected);
  // The first error response comes from the server that gave up. Without any response, the visitor did.
  const error = status === undefined ? undefined : attempt.packets.find(({ label }) => (label?.status ?? 0) >= 500);
  const waiter = error && podOfProcess(world, error.from);
  if (error && !waiter) return undefined;
  return impactOfFailure(run, { ...attempt, to: error?.at ?? at }, waiter?.uid);
}

function attemptOf({ history }: Observed, { at, cause }: VisitRecord, from: Micros): Attempt {
  const packets = between(history.visitPackets, from, at).filter((packet) => packet.cause === cause);
  const hits = between(history.faultHits, from, at).filter((hit) => hit.cause === cause);
  return { from, to: at, packets, hits };
}

/** `waiter`: the UID of the Pod that gave up at the end of the attempt. Undefined: a client outside the Pods did. */
function impactOfFailure(run: Observed, attempt: Attempt, waiter: string | undefined): Impact | undefined {
  const { from, to, packets } = attempt;
  const isWaiter = (process: ProcessId): boolean =>
    waiter !== undefined && podOfProcess(run.world, process)?.uid === waiter;
  const hits = attempt.hits.filter(({ at, client }) => at <= to && (waiter === undefined || client === waiter));
  const isSilent = (peer: ProcessId, since: Micros): boolean =>
    to - since >= MIN_WAIT && !packets.some((packet) => packet.from === peer && packet.at >= since && packet.at < to);
  // A paused Pod may be further down the path than the one that the client is waiting for.
  const unanswered = packets.filter(
    ({ to: peer, at, arrives, label }) => arrives && label?.shape !== 'answer' && isSilent(peer, at),
  );
  const stuck = (effect: 'pause' | 'slow', calls: readonly Message[]): Impact | undefined =>
    calls.flatMap((call) => impactOnCall(run, effect, call, to, isWaiter(call.from)) ?? []).at(-1);
  // A drop did no harm if its connection got an answer, or was soon working again.
  const isPending = ({ at, connection }: FaultHit): boolean =>
    to - at >= MIN_WAIT / 2 &&
    !packets.some(
      ({ connection: other, label, arrives = Infinity }) =>
        other === connection && arrives > at && arrives <= (label?.shape === 'answer' ? to : (at + to) / 2),
    );
  // A load balancer gives up on a connection before its own client does.
  const hasTimedOut = (id: string): boolean =>
    run.history.trips.items.findLast(({ connection }) => connection === id)?.failed === 'timeout';
  const late = largestDelay(
    hits,
    to - from,
    ({ at, delay = 0, connection, isProbe }) => (at < to && at + delay > to) || (!isProbe && hasTimedOut(connection)),
  );
  const hit =
    hits.findLast(({ effect }) => effect === 'dns-error') ??
    hits.findLast((one) => one.effect === 'drop' && isPending(one)) ??
    late;
  const first = hits.find(({ fault }) => fault === hit?.fault);
  const impact = impactOfHit(run, attempt, hit);
  const waited = waiter === undefined ? undefined : to - (first?.at ?? from);
  return stuck('pause', unanswered) ?? (impact && { ...impact, waited }) ?? stuck('slow', unanswered.slice(-1));
}

/** A hit of the fault that has added the most time, if that is at least half of `took`. */
function largestDelay(hits: readonly FaultHit[], took: Micros, fits = (_: FaultHit) => true): FaultHit | undefined {
  const total = ({ fault }: FaultHit): Micros =>
    hits.reduce((sum, hit) => sum + (hit.fault === fault ? (hit.delay ?? 0) : 0), 0);
  const largest = hits.filter((hit) => hit.effect === 'delay' && fits(hit)).sort((a, b) => total(b) - total(a))[0];
  return largest && total(largest) >= Math.max(MIN_WAIT, took / 2) ? largest : undefined;
}

/** The fault whose delays made an attempt to connect time out. */
export function delayOfHandshake(
  { history }: Observed,
  { at, failedAt = at, connection }: Trip,
): FaultSpan | undefined {
  const hits = between(history.faultHits, at, failedAt).filter((hit) => hit.connection === connection);
  const hit = largestDelay(hits, failedAt - at);
  return hit && faultAt(history, hit.fault, hit.at);
}

export function impactOfSlowness(run: Observed, visit: VisitRecord): Impact | undefined {
  const attempt = attemptOf(run, visit, visit.at - visit.took);
  const { hits, packets, to } = attempt;
  const delay = diagnoseDelay(run, visit)?.delay;
  if (delay?.kind === 'overload') return undefined;
  if (delay?.kind === 'program') {
    const { server, parts } = delay.split;
    const call = packets.find((packet) => packet.to === server);
    return (
      call &&
      (impactOnCall(run, 'pause', call, to) ?? impactOnCall(run, 'slow', call, to, false, parts.work > parts.other))
    );
  }
  return impactOfHit(run, attempt, largestDelay(hits, visit.took) ?? hits.findLast(({ effect }) => effect !== 'delay'));
}

function podOf(run: Observed, uid: string | undefined, at: Micros): Partial<Pod> | undefined {
  return objectAt(run, 'pods', run.world.sandboxes.get(uid ?? '')?.pod ?? '', at);
}

function impactOfHit(run: Observed, { packets }: Attempt, hit: FaultHit | undefined): Impact | undefined {
  const fault = hit && faultAt(run.history, hit.fault, hit.at);
  if (hit === undefined || fault === undefined) return undefined;
  const { effect, at, connection } = hit;
  const query = packets.find((packet) => packet.protocol === 'dns' && packet.connection === connection);
  const name = query?.label?.target?.replace(/\.$/, '');
  const [client, server] = [hit.client, hit.server].map((uid) => podOf(run, uid, at));
  return {
    fault,
    effect,
    at,
    hit,
    client,
    server,
    lookup: name?.replace(`.${client?.metadata?.namespace ?? ''}.svc.`, '.svc.').split('.svc.')[0],
  };
}

/** Even a server without CPU work handles a request in a few steps, and each gets slower by the factor. */
const MAX_HANDLING = SECOND / 100;

function impactOnCall(
  run: Observed,
  effect: 'pause' | 'slow',
  call: Message,
  end: Micros,
  gaveUp = false,
  hasWorked = false,
): Impact | undefined {
  const { at } = call;
  const fault = faultOnProcess(run, effect, call.to, at, end);
  if (fault === undefined) return undefined;
  // Slow CPU doesn't explain a server that is only waiting.
  const isBusy = hasWorked || (loadAt(run, call.to, end)?.waiting ?? 0) > 0;
  if (effect === 'slow' && !isBusy && parseFloat(fault.size ?? '') * MAX_HANDLING < end - at) return undefined;
  const [client, server] = [call.from, call.to].map((process) => podOf(run, podOfProcess(run.world, process)?.uid, at));
  return server && { fault, effect, at, client, server, waited: gaveUp ? end - at : undefined };
}

/** A fault has hit a probe itself, or a call that the container made to answer it. */
export interface ProbeImpact extends Impact {
  readonly probe: 'liveness' | 'readiness' | 'startup';
  readonly isDependency: boolean;
}

/** Only the last minute of each container counts. A probe that restarts a container comes first. */
export function impactOnProbes(run: Observed, pod: Partial<Pod>, at: Micros): ProbeImpact | undefined {
  const { world, history } = run;
  if (!history.faults.items.some(mayHitPods)) return undefined;
  const uid = pod.metadata?.uid;
  const exits = processesOf(world, pod).map((id) => world.processes.get(id));
  const end = Math.min(at, ...exits.map((process) => (process?.state === 'exited' ? process.since : at)));
  const failures = history.failedProbes.items.filter((failure) => failure.uid === uid && failure.at <= at);
  const recent = failures.filter((failure) => failure.at > end - MINUTE);
  const failure = recent.findLast(({ probe }) => probe !== 'readiness') ?? recent.at(-1);
  if (failure === undefined) return undefined;
  const { probe, container } = failure;
  const { timeoutSeconds = 1 } = pod.spec?.containers.find(({ name }) => name === container)?.[`${probe}Probe`] ?? {};
  const from = failure.at - timeoutSeconds * SECOND;
  const isProbing = ({ cause = '' }): boolean => history.causes.get(cause)?.action.by !== 'visitor';
  const isOwn = (process: ProcessId): boolean => podOfProcess(world, process)?.uid === uid;
  const packets = between(history.messages, from, failure.at).filter(
    (packet) => isProbing(packet) && (isOwn(packet.from) || isOwn(packet.to)),
  );
  const hits = between(history.faultHits, from, failure.at).filter((hit) =>
    hit.isProbe ? hit.server === uid : hit.client === uid && isProbing(hit),
  );
  const attempt = { from, to: failure.at, packets, hits };
  const injected = attempt.hits.findLast(({ effect }) => effect === 'http-error');
  const impact = impactOfHit(run, attempt, injected) ?? impactOfFailure(run, attempt, undefined);
  return impact && { ...impact, probe, isDependency: impact.client?.metadata?.uid === uid };
}
