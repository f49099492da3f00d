import type { Recording } from '../../sim/session.ts';

/** The text of a lesson that starts from a run. */
export function draftOf({ story: _story, ...recording }: Recording): string {
  const shared = { ...recording, topology: { ...recording.topology, door: false, secret: '' }, hash: '' };
  const fence = '```';
  return `---\ntitle: My lesson\n---\n\nSay here what the learner sees.\n\n${fence}recording\n${JSON.stringify(shared)}\n${fence}\n`;
}
