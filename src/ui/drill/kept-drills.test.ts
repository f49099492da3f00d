// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import { keepManifests, keptDrills } from './kept-drills.ts';

const keep = (id: string, text = `# ${id}`) => keepManifests({ id, input: { files: { 'app.yaml': text } } });

test('new manifests never push out earlier ones', () => {
  const ids = Array.from({ length: 12 }, (_, i) => `drill ${i}`);
  expect(ids.every((id) => keep(id))).toBe(true);
  expect(keep('large', `# ${'x '.repeat(749_900)}`)).toBe(false);
  expect(keptDrills().map(({ id }) => id)).toEqual(ids.toReversed());
});
