// When no record leads to a cause, these are the actions worth testing with a replay.
import { resultOf } from '../../api/visitors.ts';
import { allVisits } from '../../observe/model/visits.ts';
import { diagnoseRequest } from '../../observe/diagnosis/request.ts';
import type { Command } from '../../observe/model/commands.ts';
import type { VisitRecord } from '../../observe/model/history.ts';
import { RECOVERY } from '../../observe/notices/visits-fail.ts';
import type { Cause } from '../../observe/model/world.ts';
import { counted, listed } from '../../observe/selectors/words.ts';
import { workingPart } from '../../proof/command-line.ts';
import { MAX_SUSPECTS } from '../../proof/search.ts';
import { symptomOf } from '../../proof/symptoms.ts';
import type { Micros } from '../../sim/env.ts';
import type { Facts, Origin } from '../questions/question.ts';
import { originAt, originText } from '../questions/steps.ts';
import type { Subject } from '../subject.ts';
import { failingPodOf } from './object.ts';
import { onsetOfPod } from './pod.ts';

/** These can change machines, containers or the registry without a write to the API. */
const REACHES_OUT = /\b(?:ssh|scp|exec|cp|debug|attach|docker|cloud|minikube|etcdctl)\b/;

const isChange = ({ writes, action }: Command): boolean =>
  writes.length > 0 || (action.by === 'terminal' && REACHES_OUT.test(workingPart(action.line)));

/** The user's changes since the subject was last healthy. Those just before the failure come first. */
export function suspectsOf(facts: Facts, subject: Subject): Origin[] {
  const { history } = facts;
  const { from, to } = healthyPeriodOf(facts, subject);
  const faults = history.faults.items.flatMap(({ cause = '' }) => history.causes.get(cause) ?? []);
  const changes: Cause[] = [...history.commands.items.filter(isChange), ...faults]
    .filter(({ at }) => at >= from)
    .sort((a, b) => a.at - b.at);
  const ordered = [...changes.filter(({ at }) => at <= to).reverse(), ...changes.filter(({ at }) => at > to)];
  return ordered.slice(0, MAX_SUSPECTS).map((cause) => originAt(history, cause));
}

export function suspectsText(suspects: readonly Origin[]): string {
  if (suspects.length === 0)
    return 'No record shows the cause, and the history has no recent fault or change that a replay could test.';
  const changes = listed(suspects.map(originText), MAX_SUSPECTS);
  return `No record shows which of your actions caused this, if any. A replay can test ${suspects.length === 1 ? 'this change' : `these ${counted(suspects.length, 'change')}`}: ${changes}.`;
}

/** The subject's last healthy period. It starts at 0 if there was none, or if the history has lost its start. */
function healthyPeriodOf(facts: Facts, { target, stored }: Subject): { from: Micros; to: Micros } {
  const { world, history } = facts;
  if (target.kind === 'request') {
    const { url, at = world.now } = diagnoseRequest(facts, target.id)?.visit ?? {};
    const visits = allVisits(history).filter((visit) => visit.url === url && visit.at <= at);
    const isServed = (visit: VisitRecord): boolean => resultOf(visit) === 'served';
    // In a partial outage, the requests that succeed between the failures are no healthy period.
    let onset = at;
    for (const visit of visits.toReversed()) if (!isServed(visit) && onset - visit.at < RECOVERY) onset = visit.at;
    return lastPeriod(
      visits.filter((visit) => visit.at <= onset),
      isServed,
      at,
    );
  }
  const pod = stored && target.kind !== 'component' ? failingPodOf(facts, stored) : undefined;
  if (pod !== undefined) {
    const { since = 0, at = world.now } = onsetOfPod(facts, pod, world.now) ?? {};
    return { from: since, to: at };
  }
  const writes = history.byKey.get(stored?.key ?? '') ?? [];
  return lastPeriod(writes, ({ key, value }) => value !== undefined && !symptomOf(world, { key, value }), world.now);
}

function lastPeriod<T extends { readonly at: Micros }>(
  states: readonly T[],
  isWell: (state: T) => boolean,
  now: Micros,
) {
  const end = states.findLastIndex(isWell);
  const before = states.slice(0, Math.max(0, end)).findLastIndex((state) => !isWell(state));
  return { from: states[before]?.at ?? 0, to: (end < 0 ? undefined : states[end + 1]?.at) ?? now };
}
