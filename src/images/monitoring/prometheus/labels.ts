import { regexpOf, type Regexp } from '../../../lib/regexp.ts';
import { sortedKeys } from '../../../lib/order.ts';

/** The labels of a time series. `__name__` is the metric's name. */
export type Labels = Readonly<Record<string, string>>;

export const NAME = '__name__';

/** `{instance="10.244.1.5:80", job="web"}`, sorted. Equal labels have the same text. */
export function labelsText(labels: Labels): string {
  const pairs = sortedKeys(labels).map((name) => `${name}=${JSON.stringify(labels[name])}`);
  return `{${pairs.join(', ')}}`;
}

/** `up{job="web"}` */
export function seriesText({ [NAME]: name = '', ...others }: Labels): string {
  return Object.keys(others).length === 0 && name !== '' ? name : name + labelsText(others);
}

export function sortedLabels(labels: Labels): Labels {
  return Object.fromEntries(sortedKeys(labels).map((name) => [name, labels[name] ?? '']));
}

/** Only these labels, or all others. */
export function pickLabels(labels: Labels, names: readonly string[], others = false): Labels {
  return Object.fromEntries(Object.entries(labels).filter(([name]) => names.includes(name) !== others));
}

export const withoutName = (labels: Labels): Labels => pickLabels(labels, [NAME], true);

/** A condition for one label of a series. An absent label is empty. */
export interface Matcher {
  readonly label: string;
  readonly type: '=' | '!=' | '=~' | '!~';
  readonly value: string;
  matches(value: string): boolean;
}

/** Throws PatternError. */
export function matcher(label: string, type: Matcher['type'], value: string): Matcher {
  const isNegative = type.startsWith('!');
  if (!type.endsWith('~')) return { label, type, value, matches: (text) => (text === value) !== isNegative };
  const pattern = anchored(value);
  return { label, type, value, matches: (text) => pattern.test(text) !== isNegative };
}

/** An invalid regular expression. Its message does not depend on the JavaScript engine. */
export class PatternError extends Error {
  override readonly name = 'PatternError';
}

/** Throws PatternError. */
export function regexp(expression: string, shown = expression): Regexp {
  const pattern = regexpOf(expression, 's');
  if (pattern === undefined) throw new PatternError(`error parsing regexp: \`${shown}\``);
  return pattern;
}

/** Expressions of Prometheus match whole texts. Throws PatternError. */
export function anchored(expression: string): Regexp {
  return regexp(`^(?:${expression})$`, expression);
}
