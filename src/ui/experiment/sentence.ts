// The sentence under a column: what is happening in its cluster, or else what has happened there.
import { resultOf } from '../../api/visitors.ts';
import type { Score } from '../../course/experiment/experiment.ts';
import { summarizeHarm, summarizeLatency, type HarmSummary } from '../../explain/causes/harm-summary.ts';
import type { Moment } from '../../explain/headline/headline.ts';
import { headlineOf, isCalm } from '../../explain/headline/index.ts';
import { recentVisits } from '../../explain/headline/visits.ts';
import { etcdLeader } from '../../observe/model/leaders.ts';
import type { Target } from '../../observe/model/target.ts';
import type { Measures } from '../../observe/selectors/measures.ts';
import { span, thousands } from '../../observe/selectors/time-text.ts';
import type { Micros } from '../../sim/env.ts';

export interface Sentence {
  readonly text: string;
  /** Why? explains it. */
  readonly subject: Target | undefined;
  /** The name of the question to ask. Default: the most likely one. */
  readonly question?: string;
}

interface Scored {
  readonly score: Score;
  readonly from: Micros;
  readonly measures: Measures;
  /** The result is final, so its cause matters more than the present state. */
  readonly isFinal: boolean;
}

const aboutRequest = (summary: HarmSummary | undefined): Sentence | undefined =>
  summary && { text: summary.text, subject: { kind: 'request', id: summary.visit.cause ?? '' } };

export function sentenceOf(moment: Moment, { score, from, measures, isFinal }: Scored): Sentence {
  const headline = headlineOf(moment);
  const { subject, bad, topic } = headline;
  const present = { text: headline.says, subject };
  const isQuiet = isCalm(headline) || topic === 'served' || topic === 'settling';
  // Good news, such as a finished rollout, must not hide the requests that are failing meanwhile.
  const hidesHarm = !bad && recentVisits(moment).some((visit) => resultOf(visit) === 'failed');
  if (!isFinal && !isQuiet && !hidesHarm) return present;

  const { visits, failedVisits, slowVisits, latency, leaderless } = measures;
  const leader = etcdLeader(moment.world)?.host;
  if (score === 'leaderless' && leaderless > 0 && leader !== undefined && failedVisits === 0)
    return {
      text: `etcd was without a leader for ${span(leaderless)}, until it elected ${leader}.`,
      subject: { kind: 'component', host: leader, program: 'etcd' },
    };
  const timing = score === 'latency' && latency !== Infinity && aboutRequest(summarizeLatency(moment, from));
  if (timing) return { ...timing, question: 'slow' };
  const failure = aboutRequest(summarizeHarm(moment, from, 'failed') ?? summarizeHarm(moment, from, 'rejected'));
  if (failure !== undefined) return failure;
  if (visits === 0 || failedVisits > 0) return isQuiet ? { text: 'All is well.', subject } : present;
  if (slowVisits > 0) {
    const slowness = aboutRequest(summarizeHarm(moment, from, 'slow'));
    if (score === 'slow' && slowness !== undefined) return slowness;
    const slow = `${thousands(slowVisits)} ${slowVisits === 1 ? 'was' : 'were'} slow`;
    return { text: `No request has failed, but ${slow}.`, subject: slowness?.subject };
  }
  const isAboutApi = score === 'leaderless' || score === 'rejected-writes';
  const none = isAboutApi ? "No visitor's request has failed." : 'No request has failed.';
  return { text: bad ? `${headline.says} ${none}` : none, subject };
}
