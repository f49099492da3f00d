// Regular expressions for code that every worker has, and that rarely needs them.
import { must } from './assert.ts';
import type { Regexp, regexpOf } from './regexp.ts';

let compile: typeof regexpOf | undefined;

/** `loader`: the process's `Env`. Code outside the simulation needs none. */
export async function loadRegexps(loader: { load?<T>(get: () => Promise<T>): Promise<T> } = {}): Promise<void> {
  const get = () => import('./regexp.ts');
  compile = (await (loader.load?.(get) ?? get())).regexpOf;
}

/** `regexpOf` for a process that has called `loadRegexps`. */
export function lateRegexpOf(pattern: string): Regexp | undefined {
  return must(compile, 'regular expressions are not loaded')(pattern);
}
