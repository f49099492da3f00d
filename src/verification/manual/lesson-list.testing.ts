import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { lessonName, parseHeader } from '../../course/header.ts';
import { must } from '../../lib/assert.ts';
import { code, DOCS, table } from './pages.testing.ts';

const LESSONS = join(DOCS, '..', 'src', 'lessons');

/** One table for each part of the course. */
export function lessonList(): string {
  const files = readdirSync(LESSONS).filter((file) => file.endsWith('.md'));
  const all = files.sort().map((file) => ({ file, ...must(parseHeader(readFileSync(join(LESSONS, file), 'utf8'))) }));
  const rowsOf = (name: string): string[][] =>
    all
      .filter(({ part }) => part === name)
      .map(({ file, title, summary, minutes }) => [title, code(lessonName(file)), String(minutes), summary]);
  return [...new Set(all.map(({ part }) => part))]
    .map((part) => `### ${part}\n\n${table([['Title', 'Name', 'Minutes', 'Summary'], ...rowsOf(part)])}`)
    .join('\n\n');
}
