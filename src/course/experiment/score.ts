// Turns the measures of an experiment's runs into figures, a verdict, and the truth of its conclusions.
import type { Measures } from '../../observe/selectors/measures.ts';
import { duration, span, thousands } from '../../observe/selectors/time-text.ts';
import { listed } from '../../observe/selectors/words.ts';
import { MILLISECOND, SECOND } from '../../sim/env.ts';
import { VARIANT_IDS, type Claim, type Conclusion, type Experiment, type Score, type Term } from './experiment.ts';

/** The measures of each variant. Undefined: its setup failed. */
export type Results = readonly (Measures | undefined)[];

export interface Figure {
  /** Less is better. Infinity: it never got there. Undefined: there was nothing to measure. */
  readonly value: number | undefined;
  readonly figure: string;
  /** The words after the figure. */
  readonly caption: string;
}

interface Rule {
  readonly name: string;
  /** In the unit of a claim's constants: a count, seconds, or milliseconds of latency. */
  value(measures: Measures): number | undefined;
  text(value: number): string;
  caption(measures: Measures): string;
  /** These follow "A" and "A has" alike. */
  readonly none: string;
  readonly least: string;
}

const seconds = (value: number): string => (value < 120 ? `${Number(value.toFixed(1))} s` : duration(value * SECOND));

export const SCORE_RULES: Readonly<Record<Score, Rule>> = {
  failed: {
    name: 'Failed requests',
    value: ({ visits, failedVisits }) => (visits === 0 ? undefined : failedVisits),
    text: thousands,
    caption: ({ visits }) => `of ${thousands(visits)} failed`,
    none: 'lost no requests',
    least: 'lost the fewest requests',
  },
  // Failures count too, or a cluster could win by answering nothing.
  slow: {
    name: 'Slow or failed requests',
    value: ({ visits, slowVisits, failedVisits }) => (visits === 0 ? undefined : slowVisits + failedVisits),
    text: thousands,
    caption: ({ visits }) => `of ${thousands(visits)} slow or failed`,
    none: 'had no slow or failed requests',
    least: 'had the fewest slow or failed requests',
  },
  latency: {
    name: 'p95 latency',
    value: ({ latency }) => latency && latency / MILLISECOND,
    text: (value) => (value === Infinity ? 'over 5% failed' : span(value * MILLISECOND)),
    caption: ({ latency }) => (latency === Infinity ? 'so there is no p95' : 'p95 latency'),
    none: 'had no latency',
    least: 'had the lowest p95 latency',
  },
  'rejected-writes': {
    name: 'Rejected writes',
    value: ({ refusedWrites }) => refusedWrites,
    text: thousands,
    caption: ({ refusedWrites }) => (refusedWrites === 1 ? 'write rejected' : 'writes rejected'),
    none: 'had no writes rejected',
    least: 'had the fewest writes rejected',
  },
  recovery: {
    name: 'Time to recovery',
    value: ({ wellAfter = Infinity }) => wellAfter / SECOND,
    text: (value) => (value === Infinity ? 'not yet' : seconds(value)),
    caption: ({ wellAfter }) => (wellAfter === undefined ? 'recovered' : 'to recover'),
    none: 'had nothing to recover from',
    least: 'recovered first',
  },
  leaderless: {
    name: 'Time without an etcd leader',
    value: ({ leaderless }) => leaderless / SECOND,
    text: seconds,
    caption: () => 'without an etcd leader',
    none: 'always had an etcd leader',
    least: 'spent the least time without an etcd leader',
  },
  'not-ready': {
    name: 'Pod-seconds not Ready',
    value: ({ podTimeNotReady }) => Math.round(podTimeNotReady / SECOND),
    text: thousands,
    caption: () => 'Pod-seconds not Ready',
    none: 'kept all Pods Ready',
    least: 'had the fewest Pod-seconds not Ready',
  },
};

export function scoreOf(score: Score, measures: Measures): Figure {
  const rule = SCORE_RULES[score];
  const value = rule.value(measures);
  if (value === undefined) return { value, figure: '–', caption: 'no requests yet' };
  return { value, figure: rule.text(value), caption: rule.caption(measures) };
}

export interface Verdict {
  /** The best variants. In a tie that is all of them, and without two that can be compared it is none. */
  readonly winners: number[];
  readonly text: string;
}

/** A smaller lead is usually luck, so it counts as a tie. */
const MARGIN = 1.1;

const namesOf = (variants: readonly { readonly index: number }[]): string =>
  listed(variants.map(({ index }) => VARIANT_IDS[index] ?? ''));

export function verdictOf({ score }: Pick<Experiment, 'score'>, results: Results, isFinal: boolean): Verdict {
  const rule = SCORE_RULES[score];
  const all = results.map((measures, index) => ({ index, measures, value: measures && rule.value(measures) }));
  const scored = all.flatMap(({ index, measures, value }) =>
    measures && value !== undefined ? [{ index, value, slow: score === 'failed' ? measures.slowVisits : 0 }] : [],
  );
  const did = (variants: readonly { readonly index: number }[], what: string): string => {
    const have = variants.length === 1 ? 'has' : 'have';
    return isFinal ? `${namesOf(variants)} ${what}` : `${namesOf(variants)} ${have} ${what} so far`;
  };
  const stopped = all.filter(({ measures }) => measures === undefined);
  const idle = all.filter(({ measures, value }) => measures !== undefined && value === undefined);
  const gaps = [
    ...(stopped.length > 0 ? [`${namesOf(stopped)} could not be set up`] : []),
    ...(idle.length > 0 ? [did(idle, 'had no requests')] : []),
  ].join(', and ');
  if (scored.length < 2) return { winners: [], text: `${gaps}, so there is nothing to compare.` };

  const lowest = Math.min(...scored.map(({ value }) => value));
  const best = scored.filter(({ value }) => value <= lowest * MARGIN);
  const others = scored.filter((variant) => !best.includes(variant));
  const verdict = (winners: typeof best, text: string): Verdict => ({
    winners: winners.map(({ index }) => index),
    text: gaps === '' ? `${text}.` : `${text}. ${gaps}.`,
  });
  const figures = (variants: typeof best): string =>
    listed([...new Set(variants.map(({ value }) => rule.text(value)))]);
  if (lowest === Infinity)
    return verdict(best, did(best, score === 'latency' ? 'lost over 5% of their requests' : 'failed to recover'));
  if (lowest === 0) {
    const fast = best.filter(({ slow }) => slow === 0);
    if (fast.length > 0 && fast.length < best.length)
      return verdict(fast, `${did(best, rule.none)}, but only ${namesOf(fast)} had no slow ones`);
    return verdict(best, `${others.length > 0 ? 'Only ' : ''}${did(best, rule.none)}`);
  }
  if (others.length === 0) return verdict(best, `${did(best, 'had about the same result')}: ${figures(best)}`);
  const finite = others.filter(({ value }) => value < Infinity);
  const against = finite.length > 0 ? `, against ${figures(finite)}` : '';
  return verdict(best, `${did(best, rule.least)}: ${figures(best)}${against}`);
}

/** Whether the runs bear out all of a conclusion's claims. */
export const holds = ({ claims }: Conclusion, results: Results): boolean =>
  claims.every((claim) => isTrue(claim, results));

/** A claim about a variant that failed, or had nothing to measure, is false. */
export function isTrue({ left, operator, right }: Claim, results: Results): boolean {
  const [a, b] = [valueOf(left, results), valueOf(right, results)];
  if (a === undefined || b === undefined) return false;
  return { '<': a < b, '<=': a <= b, '==': a === b, '>=': a >= b, '>': a > b }[operator];
}

function valueOf({ factor, of }: Term, results: Results): number | undefined {
  if (of === undefined) return factor;
  const measures = results[of.variant];
  const value = measures && SCORE_RULES[of.score].value(measures);
  return value && factor * value;
}

/** `31 to 44`. Undefined: no seed has a figure for this variant. */
export function rangeOf(score: Score, variant: number, seeds: readonly Results[]): string | undefined {
  const { value, text } = SCORE_RULES[score];
  const values = seeds.flatMap(({ [variant]: measures }) => (measures && value(measures)) ?? []);
  if (values.length === 0) return undefined;
  return [...new Set([Math.min(...values), Math.max(...values)].map(text))].join(' to ');
}
