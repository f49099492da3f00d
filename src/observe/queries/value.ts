import { MILLISECOND, SECOND, type Micros } from '../../sim/env.ts';

/** The answer to a query. It is plain data. */
export type Value = string | number | boolean | readonly string[] | Span;

export interface Span {
  readonly micros: Micros;
}

/** A query cannot be read. The message names the cause. */
export class QueryError extends Error {}

export const isSpan = (value: Value): value is Span => typeof value === 'object' && 'micros' in value;

export function itemsOf(value: Value): readonly string[] {
  if (typeof value === 'object' && !isSpan(value)) return value;
  return value === '' ? [] : [wordOf(value)];
}

/** Zero, `false` and everything empty are false. */
export function isTruthy(value: Value): boolean {
  const items = itemsOf(value);
  return items.length > 1 || (items.length === 1 && !['', '0', '0us', 'false'].includes(items[0] ?? ''));
}

/** The exact form, for commands and queries. */
export function wordOf(value: Value, separator = ','): string {
  if (typeof value !== 'object') return String(value);
  return isSpan(value) ? `${value.micros}us` : value.join(separator);
}

/** The form for sentences. */
export function textOf(value: Value): string {
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  if (isSpan(value)) return spanText(value.micros);
  return wordOf(value, ', ') || 'none';
}

/** The words of Go templates, which kubectl also writes in double braces. */
const TEMPLATE_WORDS = ['end', 'else'];
const PLACEHOLDER = /\{\{([a-zA-Z][\w.-]*)\}\}/g;

export function placeholdersIn(text: string): string[] {
  return [...text.matchAll(PLACEHOLDER)].map(([, name = '']) => name).filter((name) => !TEMPLATE_WORDS.includes(name));
}

export function fillPlaceholders(text: string, textFor: (name: string) => string): string {
  return text.replace(PLACEHOLDER, (whole, name: string) => (TEMPLATE_WORDS.includes(name) ? whole : textFor(name)));
}

/** `12 ms`, `1.4 s`, `47 s`, `5 min 47 s` */
export function spanText(micros: Micros): string {
  const millis = Math.round(micros / MILLISECOND);
  if (millis < 1_000) return millis === 0 ? '0 s' : `${millis} ms`;
  if (millis < 10_000) return `${Math.round(millis / 100) / 10} s`;
  const seconds = Math.round(micros / SECOND);
  if (seconds < 120) return `${seconds} s`;
  return `${Math.floor(seconds / 60)} min${seconds % 60 === 0 ? '' : ` ${seconds % 60} s`}`;
}
