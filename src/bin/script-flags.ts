import { Flags } from '../lib/flags.ts';
import { tokenize } from '../lib/node-arguments.ts';

/** For the development scripts, which warn about a bad argument and continue. A flag without a value is `true`. */
export function readFlags(words: readonly string[], numbers: readonly string[], texts: readonly string[]): Flags {
  const known = [...numbers, ...texts];
  const values = new Map<string, string[]>();
  for (const word of joinValues(words)) {
    // These scripts also accept a single dash, as in `-seed=7`.
    const [token] = tokenize([word.replace(/^--?/, '--')]);
    if (token?.kind !== 'option' || !known.includes(token.name)) {
      console.error(`warning: ${word} is ignored: unknown flag`);
      continue;
    }
    const { name, value = 'true' } = token;
    if (numbers.includes(name) && !Number.isSafeInteger(Number(value)))
      console.error(`warning: ${word} is ignored: --${name} needs a whole number`);
    values.set(name, [value]);
  }
  return new Flags(values);
}

/** Turns `--seed 7` into `--seed=7`. parseArgs has no optional values, but both `--etcd` and `--etcd true` must work. */
function joinValues(words: readonly string[]): string[] {
  const joined: string[] = [];
  for (const word of words) {
    const followsBareFlag = /^--[^=]*$/.test(joined.at(-1) ?? '');
    if (followsBareFlag && !word.startsWith('--')) joined[joined.length - 1] += `=${word}`;
    else joined.push(word);
  }
  return joined;
}
