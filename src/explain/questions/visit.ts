import { outcomeOf, resultOf } from '../../api/visitors.ts';
import { diagnoseDelay } from '../../observe/diagnosis/delay.ts';
import type { Overload } from '../../observe/diagnosis/overload.ts';
import type { Split } from '../../observe/diagnosis/time-split.ts';
import { destinationOf } from '../../observe/model/trips.ts';
import { findVisit } from '../../observe/model/visits.ts';
import { evidenceOfRequest } from '../clues/index.ts';
import { SECOND } from '../../sim/env.ts';
import type { VisitRecord } from '../../observe/model/history.ts';
import { overloadTexts, timeTables } from '../load-texts.ts';
import { effectOfVisit } from '../proof/effect-of.ts';
import { pathOf, senderOf, type RequestPath } from '../request-path.ts';
import type { Subject } from '../subject.ts';
import type { Step } from '../why.ts';
import { pageLoads, visits } from './candidates.ts';
import { Rank, type Facts, type Finding, type Question } from './question.ts';
import { blameOn, merged, makeStep, waitStep } from './steps.ts';

export function pathFor({ world, history }: Facts, { target }: Subject): RequestPath | undefined {
  return target.kind === 'request' ? pathOf(world, history, target.id) : undefined;
}

/** The parts that all answers about a request share. */
export function aboutRequest(facts: Facts, path: RequestPath): Omit<Finding, 'says'> {
  const { visit } = path;
  const { clues = [], causes = [] } = path.bad ? evidenceOfRequest(facts, path) : {};
  const before = merged(causes).map((step) => ({ ...step, isKey: step.isKey === true && path.reason.kind === 'slow' }));
  // Without an origin, the answer offers a replay, which can't measure a load of the browser.
  const blame = blameOn(facts.history, causes);
  return {
    bad: path.bad,
    details: [...path.details, ...clues.map(({ says }) => says), path.title],
    ...(path.bad && (!visit?.load || blame.origin) && blame),
    steps: [...before, ...pathSteps(facts, path, visit)],
    list: 'path',
    diagram: visit?.cause === undefined ? undefined : { kind: 'visit', cause: visit.cause },
    effect: path.bad && visit !== undefined && !visit.load ? effectOfVisit(visit) : undefined,
  };
}

const GONE: Finding = { bad: false, says: 'There is no record of this request at this point in the run.', steps: [] };

function isSlow({ history }: Facts, { target }: Subject): boolean {
  const visit = target.kind === 'request' ? findVisit(history, target.id) : undefined;
  return visit !== undefined && outcomeOf(visit) === 'slow';
}

function answerOfTrouble(facts: Facts, subject: Subject): Finding {
  const path = pathFor(facts, subject);
  if (path === undefined) return GONE;
  const times = path.reason.kind === 'slow' ? timeTables(facts.world, path.reason.split) : undefined;
  return { ...aboutRequest(facts, path), says: path.says, times };
}

export const slowness: Question = {
  name: 'slow',
  text: 'Why was this request slow?',
  label: 'Why was it slow?',
  rank(facts, subject) {
    if (isSlow(facts, subject)) return Rank.first;
    return heldBack(facts, subject) === undefined ? undefined : Rank.last;
  },
  answer(facts, subject) {
    const finding = answerOfTrouble(facts, subject);
    const held = isSlow(facts, subject) ? undefined : heldBack(facts, subject);
    if (held === undefined) return finding;
    return { ...finding, says: overloadTexts(held.overload).join(' '), times: timeTables(facts.world, held.split) };
  },
};

/** The request was fast enough to count as served, but it spent most of its time waiting for CPU. */
function heldBack(facts: Facts, { target }: Subject): { overload: Overload; split: Split } | undefined {
  const visit = target.kind === 'request' ? findVisit(facts.history, target.id) : undefined;
  const timing = visit && !visit.load && resultOf(visit) === 'served' ? diagnoseDelay(facts, visit) : undefined;
  return timing?.delay.kind === 'overload' ? { overload: timing.delay.overload, split: timing.split } : undefined;
}

export const failure: Question = {
  name: 'failure',
  text: 'Why a 503 or a timeout?',
  label: 'Why did it fail?',
  rank: (facts, subject) => (!isSlow(facts, subject) && pathFor(facts, subject)?.bad === true ? Rank.first : undefined),
  offer: {
    needs: 'No request has failed yet.',
    candidates: (facts) => [...visits(facts, 'failed', 'rejected'), ...pageLoads(facts, true)],
  },
  answer: answerOfTrouble,
};

export const responder: Question = {
  name: 'responder',
  text: 'Which Pod answered my browser?',
  label: 'Who answered?',
  rank(facts, subject) {
    const path = pathFor(facts, subject);
    return path?.visit?.load && !path.bad && !isSlow(facts, subject) ? Rank.first : undefined;
  },
  answer: answerOfTrouble,
};

export const rule: Question = {
  name: 'rule',
  text: 'Which rule routed my packet?',
  label: 'Which rule routed it?',
  rank: (_, { target }) => (target.kind === 'request' ? Rank.usual : undefined),
  offer: {
    needs: 'Open a Service in the Internet tab first.',
    candidates: (facts) => [...visits(facts), ...pageLoads(facts)],
  },
  answer(facts, subject) {
    const path = pathFor(facts, subject);
    if (path === undefined) return GONE;
    return { ...aboutRequest(facts, path), says: ruleText(path), details: [path.says, path.title] };
  },
};

function ruleText({ hops }: RequestPath): string {
  const trips = hops.map(({ trip }) => trip);
  const hit = trips.flatMap(({ rules }) => rules)[0];
  if (hit === undefined)
    return trips[0] === undefined
      ? 'It never opened a connection, so no rule applied.'
      : `No iptables rule redirected it on its way to ${trips[0].dialled}.`;
  const { host, chains, does, comment } = hit;
  const name = `Rule ${chains.at(-1) ?? ''} on ${host}`;
  const about = comment === undefined ? '' : ` (${comment})`;
  const destination = destinationOf(hit);
  return destination ? `${name} forwarded it to ${destination}${about}.` : `${name} blocked it with ${does}${about}.`;
}

function pathSteps({ world }: Facts, { steps, lines }: RequestPath, visit: VisitRecord | undefined): Step[] {
  const all = steps.map(({ at, who, does, detail, bad = false }, i) => {
    const isRule = world.machines.has(who);
    const place = { actors: isRule ? [{ host: who }] : [], lines: lines.map(({ hosts }) => hosts) };
    return makeStep('program', at, who, does, { key: `hop ${i}`, detail, bad, isKey: isRule || bad, place });
  });
  const last = all.at(-1);
  if (visit === undefined || last === undefined || visit.status !== undefined || visit.took < SECOND) return all;
  return [
    ...all.slice(0, -1),
    waitStep(visit.at - visit.took, visit.at, `${senderOf(visit)} waits for a response`),
    last,
  ];
}
