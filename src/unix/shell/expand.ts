import { checkItems, checkLength, deeper } from '../../lib/limits.ts';
import { resolvePath } from '../file-system.ts';
import { compareStrings } from '../../lib/order.ts';
import type { List, Part, Word } from './ast.ts';
import { evaluate } from './arithmetic.ts';
import {
  hasWildcard,
  literalPattern,
  matchesPattern,
  replaceMatches,
  trimPattern,
  unescapePattern,
} from './pattern.ts';

/** Functions of the shell that expansion needs. */
export interface Expander {
  get(name: string): string | undefined;
  set(name: string, value: string): void;
  readonly positional: readonly string[];
  readonly cwd: string;
  readonly nounset: boolean;
  /** Counts work, as `Task.pace` does. */
  pace(steps: number): Promise<void>;
  list(directory: string): Promise<readonly string[] | undefined>;
  /** Returns the output of `$(…)` without trailing newlines. */
  substitute(list: List): Promise<string>;
  /** Returns the name of a file with the commands' output. */
  outputFile(list: List): Promise<string>;
}

/** `${name:?text}`, or an unset name under `set -u`. It ends the shell. */
export class ExpansionError extends Error {
  override readonly name = 'ExpansionError';
}

/** A piece of an expanded word. Quoted pieces are neither split nor matched with files. */
interface Piece {
  readonly text: string;
  readonly quoted: boolean;
  /** `"$@"` starts a new field here. */
  readonly breakBefore?: boolean;
}

/** Turns words into arguments: expands parameters, commands and arithmetic, splits fields, then matches path names. Models POSIX 2.6. */
export async function expandWords(shell: Expander, words: readonly Word[]): Promise<string[]> {
  const fields: string[] = [];
  let length = 0;
  for (const word of words) {
    for (const braced of expandBraces(word)) {
      const expanded = await pieces(shell, braced);
      if (vanishes(braced, expanded)) continue;
      for (const field of splitFields(expanded, shell.get('IFS') ?? ' \t\n'))
        for (const name of hasWildcard(field) ? await globField(shell, field) : [unescapePattern(field)]) {
          checkItems(fields.push(name));
          checkLength((length += name.length));
        }
    }
  }
  return fields;
}

/** `"$@"` without parameters is no argument, although other quoted words without text are empty ones. */
function vanishes(word: Word, expanded: readonly Piece[]): boolean {
  const isAll = word.some((part) => part.kind === 'parameter' && part.name === '@' && (part.operator ?? ':') === ':');
  const others = word.filter(({ kind }) => kind === 'text').length;
  return isAll && expanded.length <= others && expanded.every(({ text }) => text === '');
}

/** Expands one word without splitting or path names, for assignments, redirects and case subjects. */
export async function expandText(shell: Expander, word: Word): Promise<string> {
  return (await pieces(shell, word))
    .map((piece, i) => (piece.breakBefore === true && i > 0 ? ' ' : '') + piece.text)
    .join('');
}

/** Expands a pattern. Quoted parts match literally. */
export async function expandPattern(shell: Expander, word: Word): Promise<string> {
  return (await pieces(shell, word)).map(({ text, quoted }) => (quoted ? literalPattern(text) : text)).join('');
}

async function pieces(shell: Expander, word: Word): Promise<Piece[]> {
  const out: Piece[] = [];
  let length = 0;
  for (const [index, part] of word.entries())
    for (const piece of await expandPart(shell, part, index === 0)) {
      checkItems(out.push(piece));
      checkLength((length += piece.text.length));
    }
  await shell.pace(out.length + length / 32);
  return out;
}

async function expandPart(shell: Expander, part: Part, first: boolean): Promise<readonly Piece[]> {
  switch (part.kind) {
    case 'text':
      return [{ text: first && !part.quoted ? expandTilde(shell, part.text) : part.text, quoted: part.quoted }];
    case 'command':
      return [
        {
          text: await (part.asFile === true ? shell.outputFile(part.list) : shell.substitute(part.list)),
          quoted: part.quoted,
        },
      ];
    case 'arithmetic':
      return [{ text: String(evaluate(await expandText(shell, part.expression), shell)), quoted: part.quoted }];
    case 'parameter':
      return expandParameter(shell, part);
  }
}

function expandTilde(shell: Expander, text: string): string {
  return text === '~' || text.startsWith('~/') ? (shell.get('HOME') ?? '/root') + text.slice(1) : text;
}

async function expandParameter(shell: Expander, part: Extract<Part, { kind: 'parameter' }>): Promise<readonly Piece[]> {
  const { operator, quoted } = part;
  // `${!name:-default}` reads the variable that another names.
  const name = /^!./.test(part.name) ? (shell.get(part.name.slice(1)) ?? '') : part.name;
  const items = name === '@' ? shell.positional : itemsOf(shell, name);
  const spread = (texts: readonly string[]): readonly Piece[] =>
    texts.map((text, i) => ({ text, quoted, breakBefore: i > 0 }));
  if (items !== undefined && operator === undefined) return spread(items);
  if (items !== undefined && operator === '!') return spread([...items.keys()].map(String));
  if (items !== undefined && operator === ':') {
    const [from = 0, length = items.length] = (await expandText(shell, part.argument ?? []))
      .split(':')
      .map((text) => Number(evaluate(text, shell)));
    // The first positional parameter has the number 1.
    const start = name === '@' ? Math.max(from, 1) - 1 : from;
    return spread(items.slice(start, start + length));
  }
  if (operator === '!') return [{ text: shell.get(shell.get(name) ?? '') ?? '', quoted }];
  if (items !== undefined && operator === '#length') return [{ text: String(items.length), quoted }];
  const value = name === '@' ? shell.positional.join(' ') : shell.get(await elementName(shell, name));
  if (operator === '#length') return [{ text: String((value ?? '').length), quoted }];
  if (operator === undefined) {
    if (value === undefined && shell.nounset) throw new ExpansionError(`${name}: parameter not set`);
    return [{ text: value ?? '', quoted }];
  }
  const argument = part.argument ?? [];
  if (operator === ':' || /^[/^,]/.test(operator))
    return [{ text: edited(shell, value ?? '', operator, await expandText(shell, argument)), quoted }];
  const missing = value === undefined || (operator.startsWith(':') && value === '');
  switch (operator.replace(':', '')) {
    case '-':
      return missing ? nested(shell, argument, quoted) : [{ text: value, quoted }];
    case '+':
      return missing ? [{ text: '', quoted }] : nested(shell, argument, quoted);
    case '=': {
      if (!missing) return [{ text: value, quoted }];
      const text = await expandText(shell, argument);
      shell.set(name, text);
      return [{ text, quoted }];
    }
    case '?': {
      if (!missing) return [{ text: value, quoted }];
      const text = await expandText(shell, argument);
      throw new ExpansionError(`${name}: ${text === '' ? 'parameter not set or null' : text}`);
    }
    default: {
      const pattern = await expandPattern(shell, argument);
      const end = operator.startsWith('#') ? 'start' : 'end';
      return [{ text: trimPattern(value ?? '', pattern, end, operator.length === 2), quoted }];
    }
  }
}

/** The elements of `name[@]`. */
export function itemsOf(shell: Pick<Expander, 'get'>, name: string): readonly string[] | undefined {
  const [, array] = /^(\w+)\[[@*]\]$/.exec(name) ?? [];
  if (array === undefined) return undefined;
  const items: string[] = [];
  for (let item = shell.get(`${array}[0]`); item !== undefined; item = shell.get(`${array}[${items.length}]`))
    items.push(item);
  return items;
}

/** `name[i+1]` → `name[3]`. The name of an array alone means its first element. */
async function elementName(shell: Expander, name: string): Promise<string> {
  const [, array, index = ''] = /^(\w+)\[(.*)\]$/.exec(name) ?? [];
  if (array === undefined)
    return shell.get(name) === undefined && shell.get(`${name}[0]`) !== undefined ? `${name}[0]` : name;
  return `${array}[${evaluate(index.replace(/\$/g, ''), shell)}]`;
}

/** Bash's `${x/a/b}`, `${x:2:3}`, `${x^^}` and `${x,,}`. */
function edited(shell: Expander, value: string, operator: string, argument: string): string {
  switch (operator) {
    case '^':
      return value.charAt(0).toUpperCase() + value.slice(1);
    case '^^':
      return value.toUpperCase();
    case ',':
      return value.charAt(0).toLowerCase() + value.slice(1);
    case ',,':
      return value.toLowerCase();
    case ':': {
      const [from = 0, length] = argument.split(':').map((text) => Number(evaluate(text, shell)));
      const start = from < 0 ? Math.max(0, value.length + from) : from;
      if (length === undefined) return value.slice(start);
      return length < 0 ? value.slice(start, length) : value.slice(start, start + length);
    }
    default: {
      const [, pattern = '', replacement = ''] = /^((?:\\.|[^/])*)\/?([\s\S]*)$/.exec(argument) ?? [];
      return replaceMatches(value, pattern, replacement, operator === '//');
    }
  }
}

async function nested(shell: Expander, word: Word, quoted: boolean): Promise<readonly Piece[]> {
  if (quoted) return [{ text: await expandText(shell, word), quoted }];
  return pieces(shell, word);
}

/** `{a,b}` and `{1..3}` in the unquoted text of a word. */
function expandBraces(word: Word): readonly Word[] {
  const words: Word[] = [];
  let length = 0;
  const expand = (rest: Word): void => {
    for (const [index, part] of rest.entries()) {
      const braces = part.kind === 'text' && !part.quoted ? firstBraces(part.text) : undefined;
      if (braces === undefined || part.kind !== 'text') continue;
      for (const choice of braces.choices) {
        const text = `${braces.before}${choice}${braces.after}`;
        checkLength((length += text.length + rest.length));
        deeper(() => expand(rest.with(index, { ...part, text })));
      }
      return;
    }
    checkItems(words.push(rest));
  };
  expand(word);
  return words;
}

function firstBraces(text: string): { before: string; choices: readonly string[]; after: string } | undefined {
  if (!text.includes('{')) return undefined;
  for (const { 0: whole, 1: inside = '', index } of text.matchAll(/\{([^{}]*)\}/g)) {
    const range = /^(-?\d+)\.\.(-?\d+)$/.exec(inside);
    if (range === null && !inside.includes(',')) continue;
    const choices = range === null ? inside.split(',') : numbersBetween(Number(range[1]), Number(range[2]));
    return { before: text.slice(0, index), choices, after: text.slice(index + whole.length) };
  }
  return undefined;
}

function numbersBetween(from: number, to: number): string[] {
  const step = from <= to ? 1 : -1;
  const length = Math.abs(to - from) + 1;
  checkItems(length);
  return Array.from({ length }, (_, i) => String(from + i * step));
}

/** Returns the fields as patterns with escaped quoted characters. */
function splitFields(parts: readonly Piece[], separators: string): string[] {
  const fields: string[] = [];
  let field: string | undefined;
  for (const { text, quoted, breakBefore } of parts) {
    if (breakBefore === true) {
      fields.push(field ?? '');
      field = undefined;
    }
    if (quoted) {
      field = (field ?? '') + literalPattern(text);
      continue;
    }
    let start = 0;
    for (let at = 0; at <= text.length; at++) {
      if (at < text.length && !separators.includes(text.charAt(at))) continue;
      if (at > start) field = (field ?? '') + text.slice(start, at).replaceAll('\\', '\\\\');
      start = at + 1;
      if (at === text.length || field === undefined) continue;
      checkItems(fields.push(field));
      field = undefined;
    }
  }
  if (field !== undefined) fields.push(field);
  return fields;
}

/** The work of listing a directory. */
const LIST_STEPS = 200;

async function globField(shell: Expander, field: string): Promise<readonly string[]> {
  let found = [field.startsWith('/') ? '/' : ''];
  const segments = field.split('/').filter((part) => part !== '');
  for (const [index, segment] of segments.entries()) {
    const next: string[] = [];
    for (const base of found) {
      const isPlain = !hasWildcard(segment);
      const plain = unescapePattern(segment);
      // A plain name must exist only at the end, because no directory lists `..`.
      const names =
        isPlain && index < segments.length - 1 ? [plain] : ((await shell.list(resolvePath(shell.cwd, base))) ?? []);
      await shell.pace(LIST_STEPS + names.length);
      for (const name of names)
        if (
          isPlain ? name === plain : (!name.startsWith('.') || segment.startsWith('.')) && matchesPattern(segment, name)
        )
          checkItems(next.push(base === '' || base === '/' ? `${base}${name}` : `${base}/${name}`));
    }
    found = next;
  }
  return found.length === 0 ? [unescapePattern(field)] : found.sort(compareStrings);
}
