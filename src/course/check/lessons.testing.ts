import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { parseLesson } from '../parse.ts';
import { checkLesson } from './check.ts';

export const FOLDER = fileURLToPath(new URL('../../lessons/', import.meta.url));
export const FILES = readdirSync(FOLDER)
  .filter((name) => name.endsWith('.md'))
  .sort();
/** These run with every `npm test`. */
export const QUICK = ['10-it-comes-back.md'];
const SHARES = 3;
/** Milliseconds. The final task runs a whole drill. */
const TIMEOUT = 600_000;

/** One of three parts of the other lessons, so that several cores work. */
export const share = (index: number): string[] =>
  FILES.filter((name) => !QUICK.includes(name)).filter((_, i) => i % SHARES === index);

const textOf = (name: string): string => readFileSync(`${FOLDER}${name}`, 'utf8');

const hasAlternatives = (name: string): boolean =>
  parseLesson(textOf(name)).lesson?.steps.some(
    ({ cheats, otherwise }) => cheats.length > 0 || otherwise !== undefined,
  ) === true;

/** `LESSON_SEEDS=3` checks each lesson with three seeds. */
async function check(name: string, mainOnly: boolean): Promise<void> {
  const seeds = Number(process.env['LESSON_SEEDS'] ?? 1);
  const { mistakes, measured } = await checkLesson(textOf(name), { seeds, mainOnly });
  expect(mistakes.map(({ line, message }) => `${name}:${line}: ${message}`)).toEqual([]);
  expect(measured.join('\n')).toContain('ends');
}

export function describeLessons(files: readonly string[]): void {
  describe('lessons', { timeout: TIMEOUT }, () => {
    it.each(files)('%s passes its checks', (name) => check(name, !QUICK.includes(name)));
    it.each(files.filter((name) => !QUICK.includes(name) && hasAlternatives(name)))(
      '%s rejects its cheats and accepts its alternatives @sweep',
      (name) => check(name, false),
    );
  });
}
