import { expect, it } from 'vitest';
import { stableStringify } from '../lib/json.ts';
import { lessonHash } from './homework/hand-in.ts';
import { loadLesson } from './load-lesson.ts';

const lessonOn = (machines: string) => loadLesson(`---\ntitle: T\nmachines: ${machines}\n---\n\n## Look\n\nText.\n`);

it('starts a lesson from the production example, on the version that it names', async () => {
  const { lesson } = await lessonOn('example=production version=1.35');
  expect(lesson?.machines).toMatchObject({ version: '1.35', nodes: 'light', workers: 18 });
});

it.each(['example=shop', 'example=production workers=2'])('rejects machines: %s', async (machines) => {
  const { mistakes } = await lessonOn(machines);
  expect(mistakes[0]?.message).toContain('the only example is "example=production"');
});

// The grader compares a submission's cluster with this one. Before you change the hash, make it accept the earlier cluster too.
it('generates the same example as every earlier release', async () => {
  const { lesson } = await lessonOn('example=production version=1.36');
  expect(lessonHash(stableStringify(lesson?.machines))).toBe('2ffea773af209734');
});
