import { parseFlags, type Flags } from '../../lib/flags.ts';
import { FAULT_STYLES, type FaultStyle } from './faults.ts';
import type { RandomPlan } from './plan.ts';

/** Reads `--seed 7` as `--seed=7`. */
function joinValues(words: readonly string[]): string[] {
  const joined: string[] = [];
  for (let i = 0; i < words.length; i++) {
    const word = words[i] ?? '';
    const next = words[i + 1];
    if (word.startsWith('--') && !word.includes('=') && next !== undefined && !next.startsWith('--')) {
      joined.push(`${word}=${next}`);
      i++;
    } else {
      joined.push(word);
    }
  }
  return joined;
}

/** Warns of each word that has no effect. Else a mistyped flag would run other seeds than the user thinks. */
export function readFlags(words: readonly string[], numbers: readonly string[], texts: readonly string[]): Flags {
  const joined = joinValues(words);
  for (const word of joined) {
    const flag = parseFlags([word]);
    const name = [...numbers, ...texts].find((known) => flag.get(known) !== undefined);
    if (name === undefined) console.error(`warning: ${word} is ignored: unknown flag`);
    else if (numbers.includes(name) && Number.isNaN(flag.int(name, NaN)))
      console.error(`warning: ${word} is ignored: --${name} needs a whole number`);
  }
  return parseFlags(joined);
}

/** Reads `--faults any|leaders|clocks`. Other values end the process with a message. */
export function faultStyleOf(flags: Flags): FaultStyle {
  const given = flags.get('faults') ?? 'any';
  const style = FAULT_STYLES.find((name) => name === given);
  if (style !== undefined) return style;
  console.error(`--faults must be one of ${FAULT_STYLES.join(', ')}: got ${given}`);
  return process.exit(2);
}

/** The command that replays the run. */
export function replayCommand({ seed, style }: RandomPlan, minutes: number, keep = ''): string {
  const flags = [`--seed ${seed}`, `--minutes ${minutes}`];
  if (style !== 'any') flags.push(`--faults ${style}`);
  if (keep !== '') flags.push(`--keep ${keep}`);
  return `replay: npm run sim -- ${flags.join(' ')}`;
}
