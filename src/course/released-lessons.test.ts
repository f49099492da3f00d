import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { MINOR_VERSIONS } from '../api/releases.ts';
import { isVersionOf, lessonHash } from './homework/hand-in.ts';
import { lessonTextFor } from './kubernetes-version.ts';
import { outlineOf } from './outline.testing.ts';
import { parseLesson } from './parse.ts';
import { releasedText } from './released-text.testing.ts';
import { lessonForWork } from './rounds.ts';

const read = (path: string): string => readFileSync(`${import.meta.dirname}/${path}`, 'utf8');
const released: Record<string, { hash: string; outline: string }> = JSON.parse(read('fixtures/released-lessons.json'));

it.each(Object.entries(released))('work on the released %s still counts', (name, { hash, outline }) => {
  const text = lessonTextFor(releasedText(name), '1.35');
  expect(isVersionOf(text, hash), `add "replaces: ${hash}" to the front matter`).toBe(true);
  expect(isVersionOf(text, outline)).toBe(false);
  const lesson = lessonForWork(parseLesson(text).lesson ?? expect.fail(), hash);
  expect(outlineOf(lesson), 'only its prose may change').toBe(outline);
});

it('accepts work on the wording of 0.7.0', () => {
  const hashes: Record<string, string> = JSON.parse(read('../verification/recordings/0.7.0/lesson-hashes.json'));
  const lost = Object.entries(hashes).filter(
    ([name, hash]) => !isVersionOf(lessonTextFor(releasedText(name), '1.35'), hash),
  );
  expect(lost, 'add each hash to "replaces"').toEqual([]);
});

it.each(['1.35', '1.36'] as const)('accepts work on the wording of 0.8.0 on Kubernetes %s', (version) => {
  const hashes: Record<string, string> = JSON.parse(read('fixtures/lesson-hashes-0.8.0.json'))[version];
  const lost = Object.entries(hashes).filter(
    ([name, hash]) => !isVersionOf(lessonTextFor(releasedText(name), version), hash),
  );
  expect(lost, 'add each hash to "replaces"').toEqual([]);
});

it.each(readdirSync(`${import.meta.dirname}/superseded`))('both editions of %s are worth the same', (name) => {
  const [earlier, current] = [releasedText(name), read(`../lessons/${name}`)];
  const predictionsByStep = (text: string) =>
    parseLesson(text).lesson?.steps.map(({ predictions }) => predictions.map(({ name }) => name));
  expect(predictionsByStep(current), 'one class may work on both').toEqual(predictionsByStep(earlier));
  expect(isVersionOf(current, lessonHash(earlier))).toBe(false);
  const taken = parseLesson(current).lesson?.replaces.filter((hash) =>
    MINOR_VERSIONS.some((version) => isVersionOf(lessonTextFor(earlier, version), hash)),
  );
  expect(taken, 'the earlier edition keeps its hashes').toEqual([]);
});

it('has no template whose braces Prettier has pulled apart', () => {
  const names = readdirSync(`${import.meta.dirname}/../lessons`).filter((name) => name.endsWith('.md'));
  expect(
    names.filter((name) => read(`../lessons/${name}`).includes('{ {')),
    'mark the block as text',
  ).toEqual([]);
});
