import { lessonName } from '../../course/header.ts';
import { COURSE, type Entry } from './catalogue.ts';

const FILES = import.meta.glob<string>('../../lessons/*.md', { query: '?terms', import: 'default', eager: true });
const TERMS = new Map(Object.entries(FILES).map(([path, terms]) => [lessonName(path), terms]));

/** Whether the text contains every word of the search, in the singular or the plural. */
export function matchesSearch(text: string, search: string): boolean {
  const lowerCase = text.toLowerCase();
  return search
    .toLowerCase()
    .split(/\s+/)
    .every((word) => formsOf(word).some((form) => lowerCase.includes(form)));
}

function formsOf(word: string): string[] {
  // DNS and TLS aren't plurals.
  if (word.length <= 3) return [word];
  return [word.replace(/(ss)es$|s$/, '$1'), word.replace(/ies$/, 'y'), word.replace(/y$/, 'ies')];
}

/** Finds the lessons that are about a subject, or else those that mention it. */
export function searchCourse(search: string): readonly Entry[] {
  const find = (detailsOf: (entry: Entry) => string): readonly Entry[] =>
    COURSE.filter((entry) => {
      const { name, title, summary, part, kind } = entry;
      // What an exercise teaches would give its cause away.
      return matchesSearch([name, title, summary, part, kind === 'lesson' ? detailsOf(entry) : ''].join(' '), search);
    });
  const about = find(({ learned }) => learned);
  return about.length > 0 ? about : find(({ name, learned }) => `${learned} ${TERMS.get(name) ?? ''}`);
}
