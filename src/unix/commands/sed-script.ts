// Reads the script of sed.
import type { Regexp } from '../../lib/regexp.ts';
import { posixRegexp } from './regexp.ts';
import { plainText, withCharacters } from './sed-escapes.ts';

/** A script with a mistake. */
export class ScriptError extends Error {
  override readonly name = 'ScriptError';
  /** The script is right, and the message names what Kubarium lacks. */
  readonly isMissing: boolean;

  constructor(message: string, isMissing = false) {
    super(message);
    this.isMissing = isMissing;
  }
}

export type Address =
  | { readonly kind: 'line'; readonly number: number; readonly step?: number }
  | { readonly kind: 'last' }
  | { readonly kind: 'match'; readonly pattern: Regexp }
  | { readonly kind: 'after'; readonly count: number };

export interface Step {
  readonly from: Address | undefined;
  readonly to: Address | undefined;
  readonly negated: boolean;
  readonly name: string;
  /** The text of `a`, `i` and `c`, the label of `b`, `t` and `:`, the file of `r` and `w`, the exit code of `q`. */
  readonly text: string;
  readonly substitution?: Substitution;
  /** Letters that `y` replaces. */
  readonly letters?: ReadonlyMap<string, string>;
  /** For `{`: the place after its `}`. */
  end: number;
  /** The number of the last line of the open range. */
  until: number | 'open' | undefined;
}

interface Substitution {
  readonly pattern: Regexp;
  readonly replacement: string;
  readonly all: boolean;
  /** Replaces only this match. */
  readonly nth: number;
  readonly prints: boolean;
}

/** The end of an expression or a replacement, or -1. A mark between brackets does not end an expression. */
function endOf(text: string, mark: string, hasBrackets: boolean): number {
  const brackets = /\[\^?\]?(?:\[:\w+:\]|(?!\[:\w+:\])[^\]\n])*\]/y;
  let mayClose = hasBrackets;
  for (let at = 0; at < text.length; at++) {
    if (text[at] === mark) return at;
    if (text[at] === '\\') at++;
    else if (mayClose && text[at] === '[') {
      brackets.lastIndex = at;
      mayClose = brackets.test(text);
      if (mayClose) at = brackets.lastIndex - 1;
    }
  }
  return -1;
}

/** The unread part of a script. */
class Reader {
  rest: string;

  constructor(script: string) {
    this.rest = script;
  }

  cut(pattern: RegExp): RegExpExecArray | undefined {
    const found = pattern.exec(this.rest) ?? undefined;
    if (found !== undefined) this.rest = this.rest.slice(found[0].length);
    return found;
  }

  /** Takes the text before a mark, and the mark. Throws ScriptError. */
  until(mark: string, hasBrackets: boolean, problem: string): string {
    const end = mark === '' ? -1 : endOf(this.rest, mark, hasBrackets);
    if (end < 0) throw new ScriptError(problem);
    const text = this.rest.slice(0, end);
    this.rest = this.rest.slice(end + 1);
    return text;
  }
}

function addressOf(reader: Reader, extended: boolean): Address | undefined {
  const [, number, step, last, count, slash, mark = slash] =
    reader.cut(/^(?:(\d+)(?:~(\d+))?|(\$)|\+(\d+)|(\/)|\\(.))/) ?? [];
  if (number !== undefined)
    return { kind: 'line', number: Number(number), ...(step === undefined ? {} : { step: Number(step) }) };
  if (last !== undefined) return { kind: 'last' };
  if (count !== undefined) return { kind: 'after', count: Number(count) };
  if (mark === undefined) return undefined;
  const pattern = reader.until(mark, true, `unmatched '${mark}'`);
  return { kind: 'match', pattern: compile(pattern, extended, reader.cut(/^I/) !== undefined) };
}

/** Throws ScriptError. */
export function parse(script: string, extended: boolean): readonly Step[] {
  const steps: Step[] = [];
  const open: Step[] = [];
  const reader = new Reader(script);
  const cut = (pattern: RegExp): RegExpExecArray | undefined => reader.cut(pattern);
  for (cut(/^[\s;]+/); reader.rest !== ''; cut(/^[\s;]+/)) {
    const from = addressOf(reader, extended);
    const to = cut(/^\s*,\s*/) === undefined ? undefined : addressOf(reader, extended);
    const negated = cut(/^\s*!\s*/) !== undefined;
    cut(/^\s+/);
    const name = cut(/^./s)?.[0] ?? '';
    const base = { from, to, negated, name, text: '', end: 0, until: undefined };
    if (name === '}') {
      const block = open.pop();
      if (block === undefined) throw new ScriptError("unexpected '}'");
      block.end = steps.length;
      continue;
    }
    let step: Step = base;
    if (name === 's') step = { ...base, ...substitutionOf(reader, extended) };
    else if (name === 'y') step = { ...base, letters: lettersOf(reader) };
    else if ('aic'.includes(name) && name !== '') {
      const text = cut(/^\s*\\?\n?((?:[^\\\n]|\\[\s\S])*)/)?.[1] ?? '';
      step = { ...base, text: plainText(text) };
    } else if (':bt'.includes(name)) step = { ...base, text: cut(/^\s*([^\s;}]*)/)?.[1] ?? '' };
    else if ('rw'.includes(name)) step = { ...base, text: cut(/^\s*([^\n]*)/)?.[1] ?? '' };
    else if ('qQ'.includes(name)) step = { ...base, text: cut(/^\s*(\d*)/)?.[1] ?? '' };
    else if ('eFlRTvWz'.includes(name)) throw new ScriptError(`the command ${name}`, true);
    else if (!'{dDpPnNgGhHx='.includes(name) || name === '') throw new ScriptError(`unsupported command ${name}`);
    steps.push(step);
    if (name === '{') open.push(step);
  }
  if (open.length > 0) throw new ScriptError('unterminated {');
  return steps;
}

function compile(pattern: string, extended: boolean, ignoreCase: boolean): Regexp {
  const regexp = posixRegexp(withCharacters(pattern), extended, ignoreCase);
  if (regexp === undefined) throw new ScriptError(`bad regex '${pattern}': Invalid regexp`);
  return regexp;
}

function substitutionOf(reader: Reader, extended: boolean): Pick<Step, 'text' | 'substitution'> {
  const problem = 'bad option in substitution expression';
  const [mark = ''] = reader.cut(/^[^\n\\]/) ?? [];
  const [from, replacement] = [reader.until(mark, true, problem), reader.until(mark, false, problem)];
  const [, flags = '', text = ''] = reader.cut(/^([gpiIme\d]*)(?:w\s*([^\n]*))?/) ?? [];
  const plain =
    mark === '/' || '.*[]^$+?(){}|'.includes(mark)
      ? from.replaceAll(`\\${mark}`, mark === '/' ? '/' : `\\${mark}`)
      : from.replaceAll(`\\${mark}`, mark);
  return {
    text,
    substitution: {
      pattern: compile(plain, extended, /i/i.test(flags)),
      replacement,
      all: flags.includes('g'),
      nth: Number(/\d+/.exec(flags)?.[0] ?? 1),
      prints: flags.includes('p'),
    },
  };
}

function lettersOf(reader: Reader): ReadonlyMap<string, string> {
  const problem = "unterminated `y' command";
  const [mark = ''] = reader.cut(/^[^\n\\]/) ?? [];
  const read = (): readonly string[] => [...plainText(reader.until(mark, false, problem))];
  const [from, letters] = [read(), read()];
  if (from.length !== letters.length) throw new ScriptError("strings for `y' command are different lengths");
  return new Map(from.map((letter, index) => [letter, letters[index] ?? letter]));
}
