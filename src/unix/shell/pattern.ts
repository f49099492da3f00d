import { Glob } from '../../lib/glob.ts';
import { limited } from '../../lib/limits.ts';

/** Matches a shell pattern (`*`, `?`, `[a-z]`, backslash) against the whole text. */
export function matchesPattern(pattern: string, text: string): boolean {
  return new Glob(pattern).test(text);
}

/** Replaces the first match of a pattern, or all. */
export function replaceMatches(text: string, pattern: string, replacement: string, all: boolean): string {
  if (pattern === '') return text;
  const glob = new Glob(pattern);
  let [out, done] = ['', 0];
  for (let at = 0; at < Math.max(1, text.length); at = Math.max(at + 1, done)) {
    const length = glob.prefix(text, true, at);
    // A pattern that starts with `*` and fails here also fails later.
    if (length === undefined && pattern.startsWith('*')) break;
    if (length === undefined) continue;
    out = limited(out + text.slice(done, at) + replacement);
    done = at + length;
    if (!all) break;
  }
  return out + text.slice(done);
}

export function hasWildcard(pattern: string): boolean {
  return /[*?[]/.test(pattern.replace(/\\./g, ''));
}

/** Removes the shortest or longest match of the pattern from the start or end. */
export function trimPattern(text: string, pattern: string, from: 'start' | 'end', longest: boolean): string {
  const glob = new Glob(pattern);
  if (from === 'start') return text.slice(glob.prefix(text, longest) ?? 0);
  return text.slice(0, text.length - (glob.suffix(text, longest) ?? 0));
}

/** Escapes a text so that it matches literally. */
export function literalPattern(text: string): string {
  return text.replace(/[*?[\]\\]/g, '\\$&');
}

export function unescapePattern(pattern: string): string {
  return pattern.replace(/\\(.)/gs, '$1');
}
