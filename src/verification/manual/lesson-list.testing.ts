import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { lessonName, parseHeader } from '../../course/header.ts';
import { must } from '../../lib/assert.ts';
import { code, DOCS } from './pages.testing.ts';

const LESSONS = join(DOCS, '..', 'src', 'lessons');

/** One list for each part of the course. */
export function lessonList(): string {
  const files = readdirSync(LESSONS).filter((file) => file.endsWith('.md'));
  const all = files.sort().map((file) => ({ file, ...must(parseHeader(readFileSync(join(LESSONS, file), 'utf8'))) }));
  const itemsOf = (name: string): string[] =>
    all.filter(({ part }) => part === name).map(({ file, title }) => `- ${code(lessonName(file))}: ${title}`);
  return [...new Set(all.map(({ part }) => part))]
    .map((part) => `### ${part}\n\n${itemsOf(part).join('\n')}`)
    .join('\n\n');
}
