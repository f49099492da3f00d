import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseLesson } from '../parse.ts';
import { parseExperiment } from './parse.ts';

/** Files of this format are in teachers' hands, so the fixture never changes. */
const FIXTURE = readFileSync(`${import.meta.dirname}/../fixtures/experiment.md`, 'utf8');

const block = (head: string, ...rows: string[]): string => ['```' + head, ...rows, '```', ''].join('\n');
const lineOf = (text: string, part: string): number => text.slice(0, text.lastIndexOf(part)).split('\n').length;
const withVariant = (...rows: string[]): string => FIXTURE + block('variant Third', ...rows);
const withKey = (row: string): string => FIXTURE.replace('view: apps', row);

test('reads the released format, however an editor has saved it', () => {
  const { experiment } = parseExperiment(FIXTURE);
  expect(experiment).toMatchObject({
    ...{ question: 'Does a second replica help?', score: 'failed', speed: 2, view: 'apps' },
    variants: [{ name: 'One replica', edits: [] }, { edits: [{ path: ['spec', 'replicas'], value: 2 }, {}] }],
    actions: [{ label: 'Delete a Pod' }],
    conclusions: [{ claims: [{ operator: '>', right: { factor: 2, of: { variant: 1, score: 'failed' } } }] }],
  });
  expect(parseExperiment(`\uFEFF${FIXTURE.replaceAll('\n', '\r\n')}`).experiment).toEqual(experiment);
});

test.each([
  ['metadata.annotations[example.com/owner]', ['metadata', 'annotations', 'example.com/owner']],
  ['metadata.annotations.example.com/owner', ['metadata', 'annotations', 'example.com/owner']],
  ['metadata.labels[app]', ['metadata', 'labels', 'app']],
  ['containers[0].env[log.level].value', ['containers', 0, 'env', { name: 'log.level' }, 'value']],
])('reads the path %s', (text, path) => {
  const { experiment } = parseExperiment(withVariant(`change Deployment.apps/shop -n sales ${text}: a`));
  const object = '/apis/apps/v1/namespaces/sales/deployments/shop';
  expect(experiment?.variants[2]?.edits).toMatchObject([{ object, path, value: 'a' }]);
});

test.each([
  [withVariant('change deployment/shop spec.replicas'), 'change dep', 'expected "change'],
  [withVariant('change shop/shop spec.replicas: 1'), 'change shop', 'not a built-in kind'],
  [withVariant('change deployment/shop spec..replicas: 1'), 'change dep', 'expected a path'],
  [withVariant('change deployment/shop spec.strategy: {type'), 'change dep', 'YAML on one line'],
  [withVariant('machines workers=99'), 'machines w', 'at most 12 workers'],
  [withVariant(`echo ${'a'.repeat(2_000)}`), 'echo', 'at most 2000 characters'],
  [withVariant() + block('variant Fourth'), 'variant Fourth', 'at most 3'],
  [withVariant('let pod = pods') + block('action Own', 'echo {{pod}}'), 'echo', 'has no value'],
  [FIXTURE + block('variant'), '```variant', 'expected "variant NAME"'],
  [FIXTURE + block('action Delete a Pod', 'run 1s'), '```action', 'is taken'],
  [FIXTURE + block('action Nothing'), '```action', 'is empty'],
  [FIXTURE + block('conclusion', 'It works.'), '```conclusion', 'a claim to test'],
  [FIXTURE + block('conclusion', 'if A.failed > 1'), '```conclusion', 'needs a sentence'],
  [FIXTURE + block('conclusion', 'So.', 'if C.failed > 1'), 'if C', 'the variants A, B and'],
  [FIXTURE + block('conclusion', 'So.', 'if 0 < A.failed < 2'), 'if 0', 'expected a claim'],
  [FIXTURE + block('conclusion', 'So.', 'if 1 < 2'), 'if 1', 'expected a claim'],
  [FIXTURE + block('vary', 'a: 1 | 2'), '```vary', 'unknown block "vary"'],
  [FIXTURE + block('until', 'pods 1'), '```until', 'unknown block "until"'],
  [`${FIXTURE}## Step`, '## Step', 'has no steps'],
  [FIXTURE.replace('```variant One replica', '```text'), '```variant', 'two or three'],
  [FIXTURE.replace('speed: 2', 'speed: 0'), 'speed', 'from 1 to 100'],
  [FIXTURE.replace('lesson/2', 'lesson/1'), 'format', 'kubarium-lesson/2'],
  [withKey('learned: A lot.'), 'learned', 'has no "learned"'],
])('a mistake names its line: %#', (text, part, message) => {
  expect(parseExperiment(text)).toEqual({
    mistakes: [{ line: lineOf(text, part), message: expect.stringContaining(message) }],
  });
});

test('an action can use a name that every variant defines', () => {
  const text = FIXTURE.replace(/```variant .*\n/g, '$&let pod = pods\n') + block('action Own', 'echo {{pod}}');
  expect(parseExperiment(text).mistakes).toEqual([]);
});

test('a variant cannot change the machines of a recording', () => {
  const recording = { format: 'kubarium/2', seed: 1, epoch: 0, topology: {}, inputs: [], until: 0, hash: '' };
  const text =
    withVariant('machines workers=1').replace(/machines: .*/, '') + block('recording', JSON.stringify(recording));
  expect(parseExperiment(text).mistakes).toMatchObject([{ line: lineOf(text, 'machines w') }]);
});

test('a lesson is not an experiment, and has none of its keys', () => {
  expect(parseLesson(FIXTURE).mistakes[0]).toEqual({
    line: 3,
    message: 'expected a lesson, but this is an experiment',
  });
  expect(parseLesson('---\ntitle: a\nspeed: 2\n---\nText').mistakes).toEqual([
    { line: 3, message: '"speed" needs "kind: experiment"' },
  ]);
});
