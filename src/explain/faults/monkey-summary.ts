// Which of a chaos monkey's faults the visitors noticed.
import { outcomeOf, SLOW_AFTER } from '../../api/visitors.ts';
import { impactOnVisit } from '../../observe/diagnosis/fault-impact.ts';
import type { History, VisitRecord } from '../../observe/model/history.ts';
import type { FaultSpan } from '../../observe/model/spans.ts';
import { allVisits } from '../../observe/model/visits.ts';
import type { Observed } from '../../observe/model/writes.ts';
import { span } from '../../observe/selectors/time-text.ts';
import { counted } from '../../observe/selectors/words.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { monkeyOf } from '../../sim/faults/monkey-id.ts';

export interface MonkeyRound {
  readonly fault: FaultSpan;
  /** `unclear`: requests failed or were slow, but something else may be the cause. `forgotten`: the history has dropped its requests. */
  readonly verdict: 'noticed' | 'unnoticed' | 'unclear' | 'unvisited' | 'forgotten';
  readonly evidence: string;
}

export interface MonkeySummary {
  readonly headline: string;
  readonly rounds: readonly MonkeyRound[];
}

/** How far back to look for trouble that began before a fault. */
const BASELINE: Micros = 10 * SECOND;
/** Tracing a request through its packets is expensive. */
const MAX_TRACED = 10;

/** A fault's round lasts until the next fault, so it includes the recovery. */
export function summarizeMonkey(run: Observed, monkey: FaultSpan): MonkeySummary {
  const { history } = run;
  const faults = history.faults.items.filter(({ id }) => monkeyOf(id) === monkey.id);
  const visits = allVisits(history);
  const rounds = faults.map((fault, i) => {
    const previous = faults[i - 1];
    const from = Math.max(fault.at - BASELINE, previous?.until ?? 0);
    const until = faults[i + 1]?.at ?? monkey.until ?? Infinity;
    const before = visits.filter((visit) => isWithin(visit, from, fault.at));
    const during = visits.filter((visit) => isWithin(visit, fault.at, until));
    return { fault, ...judge(run, fault, until, before, during) };
  });
  return { headline: headlineOf(rounds), rounds };
}

/** A request counts when it ends or becomes slow, so a fault also gets the requests that it caught in flight. */
function isWithin({ at, took }: VisitRecord, from: Micros, until: Micros): boolean {
  const decidedAt = at - took + Math.min(took, SLOW_AFTER);
  return decidedAt >= from && decidedAt < until;
}

function judge(
  run: Observed,
  fault: FaultSpan,
  until: Micros,
  before: readonly VisitRecord[],
  during: readonly VisitRecord[],
): Omit<MonkeyRound, 'fault'> {
  const { dropped, items } = run.history.answers;
  if (dropped > 0 && fault.at - BASELINE < (items[0]?.at ?? 0))
    return { verdict: 'forgotten', evidence: 'Its requests are no longer in the history.' };
  if (during.length === 0) return { verdict: 'unvisited', evidence: 'Nobody was visiting.' };
  const bad = during.filter((visit) => outcomeOf(visit) !== 'served');
  if (bad.length === 0)
    return { verdict: 'unnoticed', evidence: `${counted(during.length, 'request')}, none failed or slow.` };
  const symptom = (visit: VisitRecord): string => `${outcomeOf(visit)} ${visit.url}`;
  const earlier = new Set(before.map(symptom));
  const fresh = bad.filter((visit) => !earlier.has(symptom(visit)));
  if (fresh.length === 0)
    return { verdict: 'unclear', evidence: `${tally(bad, during)}, but that began before this fault.` };
  const failed = fresh.filter((visit) => outcomeOf(visit) === 'failed');
  const worst = failed.length > 0 ? failed : fresh;
  const sample = worst.filter((_, i) => i % Math.ceil(worst.length / MAX_TRACED) === 0);
  const culprits = sample.map((visit) => impactOnVisit(run, visit)?.fault.id);
  const traced = sample[culprits.indexOf(fault.id)];
  // A kill, a failed probe or a fault on a machine leaves no record on a request, so only the timing points to it.
  const witness = traced ?? (hasRival(run.history, fault, until) ? undefined : sample[culprits.indexOf(undefined)]);
  if (witness === undefined)
    return {
      verdict: 'unclear',
      evidence: `${tally(fresh, during)}, but another fault or a command may be the cause.`,
    };
  const { url, status, error, took } = witness;
  const example = `${url} got ${status ?? error ?? 'a connection'} after ${span(took)}`;
  return { verdict: 'noticed', evidence: `${tally(fresh, during)}. For example, ${example}.` };
}

/** Whether the user broke or changed something that overlaps the round. */
function hasRival({ faults, commands }: History, fault: FaultSpan, until: Micros): boolean {
  const overlaps = (from: Micros, to: Micros): boolean => from < until && to >= fault.at;
  const monkey = monkeyOf(fault.id);
  return (
    faults.items.some(({ id, at, until: end = Infinity }) => (monkeyOf(id) ?? id) !== monkey && overlaps(at, end)) ||
    commands.items.some(({ at, writes }) => writes.length > 0 && overlaps(at, at))
  );
}

/** `3 of 40 requests failed and 2 were slow` */
function tally(bad: readonly VisitRecord[], all: readonly VisitRecord[]): string {
  const failed = bad.filter((visit) => outcomeOf(visit) === 'failed').length;
  const slow = bad.length - failed;
  const total = `of ${counted(all.length, 'request')}`;
  const wereSlow = slow === 1 ? 'was slow' : 'were slow';
  if (failed === 0) return `${slow} ${total} ${wereSlow}`;
  return `${failed} ${total} failed${slow === 0 ? '' : ` and ${slow} ${wereSlow}`}`;
}

function headlineOf(rounds: readonly MonkeyRound[]): string {
  const count = (verdict: MonkeyRound['verdict']): number => rounds.filter((one) => one.verdict === verdict).length;
  const faults = counted(rounds.length, 'fault');
  if (rounds.length === 0) return 'It found nothing to break.';
  if (count('unvisited') === rounds.length) return `It injected ${faults}, but nobody was visiting.`;
  const open = rounds.length - count('noticed') - count('unnoticed');
  return `Visitors noticed ${count('noticed')} of ${faults}.${open === 0 ? '' : ` There is no clear evidence for ${open}.`}`;
}
