import { resultOf } from '../../api/visitors.ts';
import { SECOND, type ProcessId } from '../../sim/env.ts';
import type { LoadRecord } from '../../sim/load-records.ts';
import type { DialRecord, TraceEvent, TraceHead, TraceNote } from '../../sim/trace.ts';
import { residentsOf } from './residents.ts';
import { addressOf } from './trips.ts';
import { hostOf, type Dial, type SandboxState, type VisitCounts, type VisitTotal, type World } from './world.ts';

const MAX_DIALS = 60;
const MAX_URLS = 200;
export const RECENT_SECONDS = 10;
export const NO_VISITS: VisitCounts = { served: 0, slow: 0, rejected: 0, failed: 0 };

export const addCounts = (a: VisitCounts, b: VisitCounts): VisitCounts => ({
  served: a.served + b.served,
  slow: a.slow + b.slow,
  rejected: a.rejected + b.rejected,
  failed: a.failed + b.failed,
});

export const totalOf = ({ served, slow, rejected, failed }: VisitCounts): number => served + slow + rejected + failed;

type Attempt = DialRecord & { readonly from: ProcessId; readonly to?: ProcessId; readonly result: Dial['result'] };

/** Notes an attempt of a pod or a visitor to connect. Returns whether the record describes one. */
export function foldDial(world: World, event: Extract<TraceEvent, { kind: 'connection' | 'drop' }>): boolean {
  const attempt = attemptOf(event);
  if (attempt?.protocol !== 'pod') return false;
  const { from, to, dialled, rules, cause, began } = attempt;
  const caller = podOfProcess(world, from);
  const address = addressOf(attempt);
  const isBarred = rules.some(({ comment }) => comment?.startsWith('no policy allows'));
  const dial: Dial = {
    at: began,
    connection: event.connection,
    cause,
    from,
    caller: caller?.uid,
    callee: (to === undefined ? podAt(world, address) : podOfProcess(world, to))?.uid,
    dialled,
    result: isBarred ? 'barred' : attempt.result,
  };
  // A lost packet is sent again, and the newest record tells how the attempt stands.
  const others = world.dials.filter(({ connection }) => connection !== dial.connection);
  if (event.kind !== 'drop' || event.at - began < 500_000) world.dials = [...others.slice(1 - MAX_DIALS), dial];
  const { barredDial } = world;
  if (isBarred && began >= (barredDial?.at ?? 0)) world.barredDial = dial;
  if (dial.result === 'open' && barredDial?.from === from && barredDial.dialled === dialled) delete world.barredDial;
  return true;
}

function attemptOf(event: Extract<TraceEvent, { kind: 'connection' | 'drop' }>): Attempt | undefined {
  if (event.kind === 'drop')
    return event.dial?.protocol === 'pod' ? { ...event.dial, from: event.source, result: 'lost' } : undefined;
  if (event.state === 'open') return event.protocol === 'pod' ? { ...event, result: 'open' } : undefined;
  const { attempt, reason, from, to: dialled, cause } = event;
  // The record of the lost packet has told about a time-out already.
  if (attempt === undefined || reason === 'timeout') return undefined;
  return { ...attempt, from, dialled, cause, result: 'refused' };
}

/** The pod in which a process runs. */
export function podOfProcess(world: World, process: ProcessId): SandboxState | undefined {
  const host = hostOf(process);
  const id = process.slice(host.length + 1);
  return residentsOf(world, host).sandboxes.findLast(({ containers }) => {
    for (const container of containers.values()) if (container.id === id) return true;
    return false;
  });
}

/** The last pod that had an address. */
export function podAt(world: World, address: string): SandboxState | undefined {
  const ip = address.replace(/:\d+$/, '');
  // Several Pods use a node's own address, so it identifies none of them.
  if (world.localCluster?.nodes.some((node) => node.ip === ip)) return undefined;
  let last: SandboxState | undefined;
  for (const sandbox of world.sandboxes.values()) if (sandbox.ip === ip) last = sandbox;
  return last;
}

export function foldVisit(world: World, { at, cause = '' }: TraceHead, note: Extract<TraceNote, { type: 'internet' }>) {
  const before: VisitTotal = world.visits.get(note.url) ?? { ...NO_VISITS, seconds: [] };
  const outcome = resultOf(note);
  const start = at - (at % SECOND);
  const second = before.seconds.findLast((one) => one.at === start) ?? { ...NO_VISITS, at: start };
  const earlier = before.seconds.filter((one) => one !== second).slice(-RECENT_SECONDS);
  const after = {
    ...before,
    [outcome]: before[outcome] + 1,
    seconds: [...earlier, { ...second, [outcome]: second[outcome] + 1 }],
  };
  if (outcome === 'failed' || outcome === 'rejected') after.lastFailure = { at, cause, status: note.status ?? 0 };
  if (outcome === 'slow') after.lastSlow = { at, cause, took: note.took };
  putNewest(world.visits, note.url, after, MAX_URLS);
}

export function foldLoad(loads: World['loads'], { host, groups }: LoadRecord): void {
  for (const [id, load] of Object.entries(groups)) {
    if (load === null) loads.delete(`${host}/${id}`);
    else loads.set(`${host}/${id}`, load);
  }
}

function putNewest<T>(map: Map<string, T>, key: string, value: T, limit: number): void {
  map.delete(key);
  map.set(key, value);
  if (map.size > limit) map.delete(map.keys().next().value ?? '');
}
