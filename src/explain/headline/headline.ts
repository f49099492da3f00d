import type { Origin } from '../questions/question.ts';
import { originText } from '../questions/steps.ts';
import type { Notice } from '../../observe/notices/notice.ts';
import { parseTime } from '../../lib/time.ts';
import type { Micros } from '../../sim/env.ts';
import { MAYBE_REAL } from '../answers/answer.ts';
import type { History, VisitRecord } from '../../observe/model/history.ts';
import type { Target } from '../../observe/model/target.ts';
import type { World } from '../../observe/model/world.ts';
import { countdown } from '../../observe/selectors/time-text.ts';

/** The status line under the map: what matters now, and what comes next. */
export interface Headline {
  /** A word for its kind. Screen readers hear a headline again only when this word or the subject changes. */
  readonly topic: string;
  readonly rank: number;
  readonly bad: boolean;
  readonly says: string;
  /** Replaces `says` while a student has to work out which part is missing. */
  readonly symptom?: string | undefined;
  readonly next?: Countdown | undefined;
  /** Further sentences. */
  readonly more?: string | undefined;
  /** "Why?" selects it. */
  readonly subject?: Target | undefined;
  /** The action that the evidence leads to. */
  readonly origin?: Origin | undefined;
  /** `says` already tells what was done to the subject, as in "worker-2 is off". */
  readonly namesFault?: boolean;
  /** The state will change without user action, but the time is unknown. */
  readonly waits?: boolean;
  /** An image that the simulated registry lacks. */
  readonly image?: string | undefined;
}

export interface Countdown {
  /** The sentence before the remaining time: `The next Job starts`. */
  readonly text: string;
  readonly at: Micros;
  /** It happens at most this much earlier or later, if the user changes nothing. */
  readonly margin: Micros;
}

/** The headline with the highest rank is shown. */
export const Rank = {
  controlPlane: 9,
  news: 8,
  machine: 7,
  traffic: 6,
  rollout: 5,
  pods: 4,
  progress: 3,
  /** A problem whose consequences are over, or are unknown. */
  lasting: 2,
  routine: 1,
  calm: 0,
} as const;

/** The moment that a headline is about. */
export interface Moment {
  readonly world: World;
  readonly history: History;
  readonly now: Micros;
  /** The wall clock at the start of the run. */
  readonly epoch: Micros;
  /** How long a notice counts as recent, in virtual time. */
  readonly fresh: Micros;
  /** Visits have failed for another reason, so the headline leaves them out. */
  readonly omitsVisits?: boolean;
  /** The recent failed or slow requests that aren't traced to the headline's cause. `isTraced`: each has another known cause. */
  readonly otherVisits?: { readonly visits: ReadonlySet<VisitRecord>; readonly isTraced: boolean };
  /** In an exercise, a command may be meant to fail, so its failure is no hint that something is wrong. */
  readonly hidesDiagnosis?: boolean;
}

/** Inspects one area of the cluster and returns candidate headlines, the most important first. */
export type HeadlineRule = (moment: Moment) => readonly Headline[];

/** All but the first sentence. */
export function restOf({ next, more, image }: Headline, now: Micros): string {
  if (next === undefined) return sentences(more, image !== undefined && MAYBE_REAL);
  const about = next.margin > 3_000_000 ? 'about ' : '';
  const left = next.at - now;
  return sentences(`${next.text} ${left > 0 ? `in ${about}${countdown(left)}` : 'any moment now'}.`, more);
}

/** `Cause: kubectl patch service web … (at 0:42).` The checks of explanations read this form, and users that of `becauseOf`. */
export const causeOf = ({ origin }: Headline): string | undefined => origin && `Cause: ${originText(origin)}.`;

export function sentences(...parts: readonly (string | false | undefined)[]): string {
  return parts.filter(Boolean).join(' ');
}

const MAX_MESSAGE = 125;
/** Such as `(pod: "web_default(uid)", container: web)`. */
const TRAILING_FIELDS = / \(\w+: (?:[^()]|\([^()]*\))*\)$/;
const ENCLOSED = /"(?:[^"\\]|\\.)*"|\((?:[^()]|\([^()]*\))*\)|\[[^[\]]*\]|\{[^{}]*\}/g;

/** A Kubernetes message as a sentence. Go wraps errors from the outside in, so a long one loses its beginning. Why? shows all of it. */
export function quoted(message: string | undefined): string | undefined {
  let text = message?.replace(/(?:: unknown)?[:.\s]*$/, '').replace(/^.*(?:container process|container init): /, '');
  if (!text) return undefined;
  if (text.length > MAX_MESSAGE) text = text.replace(TRAILING_FIELDS, '');
  // Colons and spaces inside quotes or brackets are no places to cut.
  let outline = text.replaceAll(ENCLOSED, (part) => '_'.repeat(part.length));
  // The innermost part alone is often too short to mean anything.
  while (text.length > MAX_MESSAGE && /: .{50}/.test(outline)) {
    const start = outline.indexOf(': ') + 2;
    [text, outline] = [text.slice(start), outline.slice(start)];
  }
  if (text.length <= MAX_MESSAGE) return `${text}.`;
  const end = outline.lastIndexOf(' ', MAX_MESSAGE - 1);
  return end > 0 ? `${text.slice(0, end)} …` : `${text.slice(0, MAX_MESSAGE)}…`;
}

/** Names keep their small letters. */
export function capital(text: string): string {
  return /^(a|an|the|no|its|it|each|some|packets) /.test(text) ? text.charAt(0).toUpperCase() + text.slice(1) : text;
}

/** A time of the API as a time of the run. */
export function timeOf({ epoch }: Moment, text: string | undefined): Micros | undefined {
  const time = parseTime(text ?? '');
  return time === undefined ? undefined : time - epoch;
}

/** The notices since a time, newest first. */
export function noticesSince({ history }: Moment, since: Micros): Notice[] {
  const { items } = history.notices;
  return items.slice(items.findLastIndex(({ at }) => at < since) + 1).reverse();
}

export function object(key: string): Target {
  return { kind: 'object', key };
}
