import type { Flags } from '../../lib/flags.ts';
import { FAULT_STYLES, type FaultStyle } from './faults.ts';
import type { RandomPlan } from './plan.ts';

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
