import { isObject } from '../lib/json.ts';
import type { Input, Timeline } from '../sim/session.ts';

/** The input is a change that Why? has tested, which Try it adds to a branch. */
export function isTestedChange(input: Input): boolean {
  if (input.kind !== 'text' || input.process !== 'laptop/terminal') return false;
  // Every autosave asks this of every input, and some inputs are whole files.
  if (!input.text.includes('"edits"')) return false;
  try {
    const message: unknown = JSON.parse(input.text);
    return isObject(message) && message['kind'] === 'edits';
  } catch {
    // The terminal ignores such a text in every release.
    return false;
  }
}

/**
 * Gives a timeline the format that its inputs need. Releases before 0.11.0 would skip a tested change and replay another run,
 * so only timelines with one are `kubarium/3`, which older releases refuse.
 */
export function withNeededFormat<T extends Timeline>(timeline: T): T {
  if (timeline.inputs.some(isTestedChange)) return { ...timeline, format: 'kubarium/3' };
  return timeline.format === 'kubarium/3' ? { ...timeline, format: 'kubarium/2' } : timeline;
}
