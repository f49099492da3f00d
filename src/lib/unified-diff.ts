import { diffArrays } from 'diff';
import { checkItems, LimitError, MAX_ITEMS } from './limits.ts';
import { withStoppedClock } from './stopped-clock.ts';

/** The difference of two texts as `diff -u` prints it, or '' for equal texts. */
export function unifiedDiff(fromName: string, toName: string, from: string, to: string, context = CONTEXT): string {
  const [a, b] = [linesOf(from), linesOf(to)];
  const edits = editsOf(a, b);
  const hunks = hunksOf(edits, context);
  if (hunks.length === 0) return '';
  return `--- ${fromName}\n+++ ${toName}\n${hunks.map(hunkText).join('')}`;
}

/** The difference as `diff` prints it without options: `2,3c2`. */
export function normalDiff(from: string, to: string): string {
  const edits = editsOf(linesOf(from), linesOf(to));
  let out = '';
  for (let i = 0; i < edits.length; i++) {
    const start = edits[i];
    if (start === undefined || start.sign === ' ') continue;
    let end = i;
    while (end < edits.length && edits[end]?.sign !== ' ') end++;
    const changed = edits.slice(i, end);
    const removed = changed.filter(({ sign }) => sign === '-').map(({ line }) => `< ${line}\n`);
    const added = changed.filter(({ sign }) => sign === '+').map(({ line }) => `> ${line}\n`);
    const letter = removed.length === 0 ? 'a' : added.length === 0 ? 'd' : 'c';
    const range = (first: number, count: number): string =>
      count === 0 ? String(first) : count === 1 ? String(first + 1) : `${first + 1},${first + count}`;
    out += `${range(start.from, removed.length)}${letter}${range(start.to, added.length)}\n${removed.join('')}`;
    out += `${letter === 'c' ? '---\n' : ''}${added.join('')}`;
    i = end;
  }
  return out;
}

interface Edit {
  readonly sign: ' ' | '-' | '+';
  readonly line: string;
  readonly from: number;
  readonly to: number;
}

const CONTEXT = 3;

function linesOf(text: string): string[] {
  const lines = text === '' ? [] : text.replace(/\n$/, '').split('\n', MAX_ITEMS + 1);
  checkItems(lines.length);
  return lines;
}

/** The lines of one text times those of the other, without their common start and end. */
const MAX_PAIRS = 25_000_000;

/** Throws LimitError. */
export function editsOf(a: string[], b: string[]): Edit[] {
  let [start, end] = [0, 0];
  const shorter = Math.min(a.length, b.length);
  while (start < shorter && a[start] === b[start]) start++;
  while (start + end < shorter && a.at(-1 - end) === b.at(-1 - end)) end++;
  const [rows, columns] = [a.length - start - end, b.length - start - end];
  if (rows * columns > MAX_PAIRS) throw new LimitError(`${MAX_PAIRS} pairs of lines to compare`);
  const edits: Edit[] = [];
  let [from, to] = [0, 0];
  const add = (sign: Edit['sign'], lines: readonly string[]): void => {
    for (const line of lines)
      edits.push({ sign, line, from: sign === '+' ? from : from++, to: sign === '-' ? to : to++ });
  };
  // GNU diff also compares only the middle. This decides between equally short results.
  const changes = withStoppedClock(() => diffArrays(a.slice(start, start + rows), b.slice(start, start + columns)));
  add(' ', a.slice(0, start));
  for (const { added, removed, value } of changes) add(added ? '+' : removed ? '-' : ' ', value);
  add(' ', a.slice(start + rows));
  return edits;
}

function hunksOf(edits: readonly Edit[], context: number): Edit[][] {
  const hunks: Edit[][] = [];
  let end = -1;
  edits.forEach((edit, index) => {
    if (edit.sign === ' ') return;
    const start = Math.max(index - context, 0);
    if (hunks.length === 0 || start > end) hunks.push(edits.slice(start, index + 1));
    else hunks.at(-1)?.push(...edits.slice(end, index + 1));
    const stop = Math.min(index + context + 1, edits.length);
    let next = index + 1;
    while (next < stop && edits[next]?.sign === ' ') next++;
    hunks.at(-1)?.push(...edits.slice(index + 1, next));
    end = next;
  });
  return hunks;
}

function hunkText(hunk: readonly Edit[]): string {
  const count = (other: string): number => hunk.filter((edit) => edit.sign !== other).length;
  const [removed, added] = [count('+'), count('-')];
  const range = (start: number, length: number): string =>
    `${length === 0 ? start : start + 1}${length === 1 ? '' : `,${length}`}`;
  return `@@ -${range(hunk[0]?.from ?? 0, removed)} +${range(hunk[0]?.to ?? 0, added)} @@\n${hunk.map((edit) => `${edit.sign}${edit.line}\n`).join('')}`;
}
