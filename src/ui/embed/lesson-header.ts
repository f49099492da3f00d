import { parseLessonOrExperiment } from '../../course/experiment/parse.ts';
import type { Header } from '../../course/lesson.ts';
import { sourceOf } from '../lessons/address.ts';
import { COURSE } from '../lessons/catalogue.ts';

/** Throws if the address names no lesson that can start. */
export function lessonHeader(words: URLSearchParams): Header {
  const source = sourceOf(words);
  if ('name' in source) {
    const entry = COURSE.find(({ name }) => name === source.name);
    if (entry === undefined) throw new Error(`There is no lesson "${source.name}".`);
    return entry;
  }
  const { lesson, mistakes } = parseLessonOrExperiment(source.text);
  if (lesson !== undefined) return lesson;
  throw new Error(`This lesson has an error on line ${mistakes[0]?.line}: ${mistakes[0]?.message}`);
}
