import { parseInput } from '../cli/terminal/messages.ts';
import type { Input, Timeline } from '../sim/session.ts';

/** The input is a change that Why? has tested, which Try it adds to a branch. */
export function isTestedChange(input: Input): boolean {
  if (input.kind !== 'text' || input.process !== 'laptop/terminal') return false;
  // Every autosave asks this of every input, and some inputs are whole files.
  return input.text.includes('"edits"') && parseInput(input.text)?.kind === 'edits';
}

/**
 * Gives a timeline the format that its inputs need. Releases before 0.11.0 would skip a tested change and replay another run,
 * so only timelines with one are `kubarium/3`, which older releases refuse.
 */
export function withNeededFormat<T extends Timeline>(timeline: T): T {
  if (timeline.inputs.some(isTestedChange)) return { ...timeline, format: 'kubarium/3' };
  return timeline.format === 'kubarium/3' ? { ...timeline, format: 'kubarium/2' } : timeline;
}
