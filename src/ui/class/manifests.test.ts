import { expect, it } from 'vitest';
import { MAX_MANIFEST_LENGTH } from '../../class/protocol.ts';
import { parseLesson } from '../../course/parse.ts';
import { must } from '../../lib/assert.ts';
import { manifestsOf } from './manifests.ts';

const QUESTION = '~~~question\nIs it valid?\n- [x] Yes\n- No\n~~~\n\nThe answer is in ~answer.yaml~.';
const INTROS = [
  'Hello.',
  '~~~show\neditor: a.yaml\n~~~',
  'Look again.',
  'Add this to long.yaml.\n\n~~~yaml\nb: 2\n~~~',
];

it('attaches the manifests that a learner would see before each question', () => {
  const steps = INTROS.map((intro) => `## Step\n\n${intro}\n\n${QUESTION}\n\n`).join('');
  const text = `---\ntitle: A\nsummary: B.\n---\n\n~~~file a.yaml\na: 0\n~~~\n\n${steps}`;
  const lesson = must(parseLesson(text.replaceAll('~', '`')).lesson);
  const files = new Map(Object.entries({ 'a.yaml': 'a: 1', 'answer.yaml': 'yes', 'long.yaml': 'x'.repeat(9_000) }));
  const found = lesson.steps.map(({ predictions }) => manifestsOf(lesson, must(predictions[0]), files, String));
  const edited = { path: 'a.yaml', text: 'a: 1' };
  const long = { path: 'long.yaml', text: expect.stringContaining('too long') };
  expect(found).toEqual([[], [edited], [edited], [long, { path: '', text: 'b: 2' }]]);
  expect(found[3]?.[0]?.text).toHaveLength(MAX_MANIFEST_LENGTH);
});
