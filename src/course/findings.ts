// Words for what the cluster has, where a goal wants something else.
import { containerProblemOf } from '../observe/diagnosis/pod-report.ts';
import { from, type Facts } from '../observe/queries/facts.ts';
import { textOf, type Value } from '../observe/queries/value.ts';
import { nameIn, PREFIX, readAs } from '../observe/store/stored.ts';
import type { Micros } from '../sim/env.ts';
import type { Caption } from './lesson.ts';
import { FOUND } from './parse-goal.ts';

const MAX_FOUND = 200;
/** The queries behind the short conditions. */
const SHORTHANDS: readonly (readonly [RegExp, string])[] = [
  [/^ready-pods .*/, 'count pods --ready'],
  [/^pods \d+$/, 'count pods'],
  [/^ready-nodes .*/, 'count nodes --ready'],
  [/^not-ready .*/, 'nodes --not-ready'],
  [/^evicted (.*)/, 'pods --live --on $1'],
];

interface QueryContext {
  readonly values: ReadonlyMap<string, Value>;
  holds(text: string, since: Micros): boolean;
  ask(text: string, since: Micros): Value;
  fill(text: string): string;
}

/** Splits outside of quotes. */
function splitAt(text: string, separator: RegExp): string[] {
  const parts: string[][] = [[]];
  for (const word of text.match(/'[^']*'(?!\S)|"[^"]*"(?!\S)|\S+/g) ?? []) {
    if (separator.test(word)) parts.push([]);
    else parts.at(-1)?.push(word);
  }
  return parts.map((words) => words.join(' '));
}

export const clausesOf = (condition: string): string[] => splitAt(condition, /^(and|or)$/);

/** The query that a clause compares. */
export function subjectOf(clause: string): string {
  const [query = ''] = splitAt(clause.replace(/^(not )+/, ''), /^([<>!]?=|[<>]|has|contains)$/);
  return SHORTHANDS.reduce((text, [pattern, long]) => text.replace(pattern, long), query);
}

export const answerText = (value: Value): string => textOf(value).slice(0, MAX_FOUND);

/** The cluster's words are the learner's text, so they must not become Markdown. */
export const asCode = (text: string): string => text.replace(/[`\s]+/g, ' ').trim();
export const asProse = (text: string): string => asCode(text).replace(/[!-/:-@[-`{-~]/g, '\\$&');

export function sayOf(judge: QueryContext, { of, say, found }: Caption, since: Micros): string {
  const [first = '', ...rest] = say.split(`{{${FOUND}}}`);
  if (rest.length === 0 || (found === undefined && judge.values.has(FOUND))) return judge.fill(say);
  const clauses = 'text' in of ? clausesOf(of.text) : ['elapsed'];
  const query = found?.text ?? subjectOf(clauses.find((one) => !judge.holds(one, since)) ?? clauses[0] ?? '');
  const answer = answerText(judge.ask(query, since));
  return rest.reduce((text, next) => {
    const isInCode = text.split('`').length % 2 === 0;
    return `${text}${isInCode ? asCode(answer) : asProse(answer)}${judge.fill(next)}`;
  }, judge.fill(first));
}

/** Markdown about the first Pod that was created since this time and cannot start. */
export function stuckPodOf({ writes, objects }: Facts, since: Micros): string | undefined {
  for (const { change, stored } of from(writes, since)) {
    const present = change === 'created' && stored.key.startsWith(PREFIX.pods) ? objects.get(stored.key) : undefined;
    const pod = present && readAs('pods', present);
    if (pod === undefined || pod.metadata?.deletionTimestamp !== undefined) continue;
    const subject = `Pod \`${nameIn(stored.key)}\``;
    const { kind, container } = containerProblemOf(pod) ?? {};
    if (kind === 'no-image') return `${subject} cannot pull its image \`${asCode(container?.image ?? '')}\`.`;
    const reason = container?.state?.waiting?.reason;
    if (reason !== undefined) return `${subject} is not running: \`${reason}\`.`;
    if (pod.status?.conditions?.some((one) => one.reason === 'Unschedulable')) return `${subject} is unschedulable.`;
  }
  return undefined;
}
