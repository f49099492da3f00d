import { isObject, type JsonObject } from '../lib/json.ts';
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
 * Gives a timeline the format that it needs. Older releases would skip a tested change, or ignore light nodes and a snapshot, and
 * replay another run. So only such timelines are `kubarium/3`, which 0.11.0 and earlier refuse.
 */
export function withNeededFormat<T extends Timeline & { readonly topology?: JsonObject }>(timeline: T): T {
  const isLight = timeline.topology?.['nodes'] === 'light';
  if (isLight || timeline.inputs.some(isTestedChange)) return { ...timeline, format: 'kubarium/3' };
  return timeline.format === 'kubarium/3' ? { ...timeline, format: 'kubarium/2' } : timeline;
}
