import { lessonName, parseHeader } from '../../course/header.ts';
import type { Header } from '../../course/lesson.ts';

// vite.config.ts cuts the headers out of the files, so the list loads no experiment's text.
const HEADERS = import.meta.glob<string>('../../experiments/*.md', {
  query: '?header',
  import: 'default',
  eager: true,
});
const TEXTS = import.meta.glob<string>('../../experiments/*.md', { query: '?raw', import: 'default' });

export interface ExperimentEntry extends Header {
  readonly name: string;
  load(): Promise<string>;
}

/** The experiments that come with the page. */
export const EXPERIMENTS: readonly ExperimentEntry[] = Object.entries(TEXTS)
  .sort(([a], [b]) => (a < b ? -1 : 1))
  .flatMap(([path, load]) => {
    const header = parseHeader(HEADERS[path] ?? '');
    return header === undefined ? [] : [{ ...header, name: lessonName(path), load }];
  });
