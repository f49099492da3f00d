// Plays the bundled experiments.
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { must } from '../../lib/assert.ts';
import { parseExperiment } from '../experiment/parse.ts';
import { lessonName } from '../header.ts';
import { checkExperiment } from './check-experiment.ts';
import { FILES as LESSON_FILES } from './lessons.testing.ts';

const FOLDER = fileURLToPath(new URL('../../experiments/', import.meta.url));
const FILES = readdirSync(FOLDER).filter((name) => name.endsWith('.md'));

const textOf = (file: string): string => readFileSync(`${FOLDER}${file}`, 'utf8');
const experimentIn = (file: string) => must(parseExperiment(textOf(file)).experiment);

async function check(file: string, seeds: number): Promise<void> {
  const { mistakes, measured } = await checkExperiment(textOf(file), { seeds });
  expect(mistakes.map(({ line, message }) => `${file}:${line}: ${message}`)).toEqual([]);
  expect(measured.join('\n')).toContain('holds on');
  expect(measured.join('\n')).not.toContain('long for a class');
}

describe('bundled experiments', { timeout: 600_000 }, () => {
  it.each(FILES)('%s bears out its conclusion', (file) => check(file, 1));

  it.each(FILES)('%s bears out its conclusion on nine of ten seeds @sweep', (file) => check(file, 10));

  it.each(FILES)('%s has the default seed, and leaves all numbers to the runs', (file) => {
    const { lesson, conclusions } = experimentIn(file);
    expect(lesson?.seed).toBe(1);
    for (const { text } of conclusions) expect(text).not.toMatch(/\d/);
  });

  it('name lessons that exist, each at most once', () => {
    const named = FILES.flatMap((file) => must(experimentIn(file).lesson).lessons);
    expect(LESSON_FILES.map(lessonName)).toEqual(expect.arrayContaining(named));
    expect(named).toEqual([...new Set(named)]);
  });
});
