import { expect, it } from 'vitest';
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
