import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { checkLesson } from './check.ts';

export const FOLDER = fileURLToPath(new URL('../../lessons/', import.meta.url));
export const FILES = readdirSync(FOLDER)
  .filter((name) => name.endsWith('.md'))
  .sort();
/** These run with every `npm test`. The others need `--full`. */
export const QUICK = ['10-it-comes-back.md'];
const SHARES = 3;
/** Milliseconds. The final task runs a whole drill. */
const TIMEOUT = 600_000;

/** One of three parts of the other lessons, so that several cores work. */
export const share = (index: number): string[] =>
  FILES.filter((name) => !QUICK.includes(name)).filter((_, i) => i % SHARES === index);

/** `LESSON_SEEDS=3` checks each lesson with three seeds. */
export function describeLessons(files: readonly string[]): void {
  describe('lessons', () => {
    it.each(files)(
      '%s passes its checks',
      async (name) => {
        const seeds = Number(process.env['LESSON_SEEDS'] ?? 1);
        const { mistakes, measured } = await checkLesson(readFileSync(`${FOLDER}${name}`, 'utf8'), { seeds });
        expect(mistakes.map(({ line, message }) => `${name}:${line}: ${message}`)).toEqual([]);
        expect(measured.join('\n')).toContain('ends');
      },
      TIMEOUT,
    );
  });
}
