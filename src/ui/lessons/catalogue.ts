import { lessonName, parseHeader } from '../../course/header.ts';
import type { Header } from '../../course/lesson.ts';

// vite.config.ts cuts the headers out of the files, so the list loads no lesson's text.
const HEADERS = import.meta.glob<string>('../../lessons/*.md', { query: '?header', import: 'default', eager: true });
const TEXTS = import.meta.glob<string>('../../lessons/*.md', { query: '?raw', import: 'default' });

export interface Entry extends Header {
  readonly name: string;
  load(): Promise<string>;
}

/** The lessons and exercises that come with the page, in the order of the course. */
export const COURSE: readonly Entry[] = Object.entries(TEXTS)
  .sort(([a], [b]) => (a < b ? -1 : 1))
  .flatMap(([path, load]) => {
    const header = parseHeader(HEADERS[path] ?? '');
    return header === undefined ? [] : [{ ...header, name: lessonName(path), load }];
  });

export function entryAfter(name: string | undefined): Entry | undefined {
  const index = COURSE.findIndex((entry) => entry.name === name);
  return index < 0 ? undefined : COURSE[index + 1];
}
