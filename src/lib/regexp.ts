// Users' regular expressions. RE2 matches them in linear time, and the same way in every browser. The library is large, so only modules
// that load late may import this file. Others use late-regexp.ts.
import { RE2JS, RE2JSException, RE2JSSyntaxException } from 're2js';
import { Budget, checkItems, limited, LimitError, limitText } from './limits.ts';
import { Backtracker, PatternSyntaxError } from './regexp-backtrack.ts';

export const MAX_PATTERN_LENGTH = 65_536;
/** The size of the compiled pattern times the characters that the searches in one text may read. */
const MAX_WORK = 1_000_000_000;
const NEEDS_BACKTRACKING = /\\[1-9k]|\(\?<?[=!]/;

/** The whole match and its groups, as `RegExp.exec` returns them. */
export type Match = readonly [string, ...(string | undefined)[]] & {
  readonly index: number;
  /** Where each group begins, or -1. */
  readonly starts: readonly number[];
  readonly groups: Readonly<Record<string, string | undefined>>;
};

interface Engine {
  /** The numbers of named groups. */
  readonly names: Readonly<Record<string, number>>;
  test(text: string): boolean;
  /** Returns a search in the text. It finds the start and end of each group of the next match. */
  searchIn(text: string): (from: number) => readonly number[] | undefined;
}

/** A compiled expression. Its methods throw LimitError. */
export class Regexp {
  readonly source: string;
  readonly #engine: Engine;

  constructor(source: string, engine: Engine) {
    this.source = source;
    this.#engine = engine;
  }

  get names(): Readonly<Record<string, number>> {
    return this.#engine.names;
  }

  test(text: string): boolean {
    return this.#engine.test(text);
  }

  exec(text: string): Match | null {
    for (const match of this.matchAll(text)) return match;
    return null;
  }

  *matchAll(text: string): Generator<Match, void, undefined> {
    const search = this.#engine.searchIn(text);
    for (let [from, count] = [0, 1]; from <= text.length; checkItems(count++)) {
      const places = search(from);
      if (places === undefined) return;
      const [index = 0, end = 0] = places;
      const starts = places.filter((_, at) => at % 2 === 0);
      const parts = starts.map((start, group) => (start < 0 ? undefined : text.slice(start, places[2 * group + 1])));
      const groups = Object.fromEntries(Object.entries(this.names).map(([name, group]) => [name, parts[group]]));
      yield Object.assign([text.slice(index, end), ...parts.slice(1)] as const, { index, starts, groups });
      from = end > index ? end : end + ((text.codePointAt(end) ?? 0) > 0xffff ? 2 : 1);
    }
  }

  /** Replaces the first `count` matches. */
  replace(text: string, replacement: (match: Match) => string, count = Infinity): string {
    let [out, done, left] = ['', 0, count];
    for (const match of this.matchAll(text)) {
      out = limited(out + text.slice(done, match.index) + replacement(match));
      done = match.index + match[0].length;
      if (--left <= 0) break;
    }
    return limited(out + text.slice(done));
  }

  /** Splits at matches that are not empty. */
  split(text: string): string[] {
    const parts: string[] = [];
    let done = 0;
    for (const { 0: found, index } of this.matchAll(text)) {
      if (found === '') continue;
      parts.push(text.slice(done, index));
      done = index + found.length;
    }
    return [...parts, text.slice(done)];
  }

  toJSON(): string {
    return this.source;
  }
}

/** Compiles the syntax of RE2, with back-references and look-around. `flags`: any of `ims`. Undefined: it is invalid or too long. */
export function regexpOf(pattern: string, flags = ''): Regexp | undefined {
  if (pattern.length > MAX_PATTERN_LENGTH) return undefined;
  const linear = NEEDS_BACKTRACKING.test(pattern.replace(/\\[^1-9k]/gs, '')) ? undefined : compile(pattern, flags);
  if (linear !== undefined) return new Regexp(pattern, linearEngine(linear, pattern));
  try {
    return new Regexp(pattern, new Backtracker(pattern, flags, characterTest));
  } catch (error) {
    if (error instanceof PatternSyntaxError || error instanceof LimitError) return undefined;
    throw error;
  }
}

export interface GoRegexp {
  readonly regexp: Regexp;
  /** A search needs at most so many steps for each character. */
  readonly size: number;
}

/** Compiles exactly the syntax of Go. A text is Go's error. */
export function goRegexpOf(pattern: string): GoRegexp | string {
  if (pattern.length > MAX_PATTERN_LENGTH) return limitText(`${MAX_PATTERN_LENGTH} characters in a pattern`);
  try {
    const compiled = RE2JS.compile(pattern);
    return { regexp: new Regexp(pattern, linearEngine(compiled, pattern)), size: compiled.programSize() };
  } catch (error) {
    if (error instanceof RE2JSSyntaxException) return `error parsing regexp: ${error.error}: \`${error.input ?? ''}\``;
    if (error instanceof RE2JSException) return error.message;
    throw error;
  }
}

function compile(pattern: string, flags: string): RE2JS | undefined {
  // A bracket at the start of a class is a member, as in POSIX. The translation would read it as the end.
  const source = pattern.replace(/\\.|\[\^?\](?=[^\]]*\])/gs, (part) =>
    part[0] === '[' ? `${part.slice(0, -1)}\\]` : part,
  );
  try {
    return RE2JS.compile(`${flags === '' ? '' : `(?${flags})`}${RE2JS.translateRegExp(source)}`);
  } catch (error) {
    if (error instanceof RE2JSException) return undefined;
    throw error;
  }
}

function characterTest(atom: string, flags: string): ((character: string) => boolean) | undefined {
  const compiled = compile(atom, flags);
  return compiled && ((character) => compiled.testExact(character));
}

function linearEngine(compiled: RE2JS, pattern: string): Engine {
  const size = compiled.programSize();
  const budget = (text: string): Budget => {
    const left = new Budget(MAX_WORK, 'steps to match a regular expression');
    // Large patterns are too slow for long texts, even in linear time.
    left.spend(text.length * size * (size < 100 ? 1 : 10));
    return left;
  };
  // `x*y|x` reads the rest of the text for each short match.
  const readsAhead = /[*+]|,\}/.test(pattern) && /\||\)[?*+{]/.test(pattern);
  return {
    names: compiled.namedGroups(),
    test: (text) => (budget(text), compiled.test(text)),
    searchIn(text) {
      const left = budget(text);
      const matcher = compiled.matcher(text);
      return (from) => {
        if (readsAhead) left.spend(4 * (text.length - from));
        if (!matcher.find(from)) return undefined;
        const places: number[] = [];
        for (let group = 0; group <= compiled.groupCount(); group++)
          places.push(matcher.start(group), matcher.end(group));
        return places;
      };
    },
  };
}
