import { lessonName, parseHeader } from '../../course/header.ts';
import type { Header } from '../../course/lesson.ts';
import { must } from '../../lib/assert.ts';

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

/** Links and stored progress can have a lesson's earlier name. */
const RENAMED: ReadonlyMap<string, string> = new Map([['wrong-selector', 'no-answer']]);

export const presentName = (name: string): string => RENAMED.get(name) ?? name;

export const entryNamed = (name: string): Entry | undefined => COURSE.find((entry) => entry.name === presentName(name));

/** The name of an exercise that the seed chooses. */
export const SURPRISE = 'surprise';
const VARIANTS = 3;
const EXERCISES = COURSE.filter(({ kind }) => kind === 'exercise');
/** Shared links must keep their exercise, so only seeds that nobody is likely to have typed choose among the later ones too. */
const FIRST_EDITION = { lastSeed: 900_000_000, exercises: 20 };
/** The first seed that can choose each of the exercises that were added since. */
const FIRST_SEEDS: ReadonlyMap<string, number> = new Map([
  ['no-pod-network', 900_001_001],
  ['will-not-join', 900_001_001],
  ['half-upgraded', 900_002_001],
  ['no-shell', 900_003_001],
]);

/** The exercise behind a surprise, and its own seed. */
export function surpriseOf(seed: number): { readonly name: string; readonly seed: number } {
  const exercises = EXERCISES.filter(({ name }) => seed >= (FIRST_SEEDS.get(name) ?? 0));
  const count = seed <= FIRST_EDITION.lastSeed ? FIRST_EDITION.exercises : exercises.length;
  const { name, seed: first } = must(exercises[seed % count]);
  return { name, seed: first + (Math.floor(seed / count) % VARIANTS) };
}

/** The seed of a surprise. It avoids the exercises with these names, unless that leaves none. */
export function surpriseSeed(known: readonly string[]): number {
  const seeds = Array.from({ length: 1_000 }, (_, i) => Math.max(...FIRST_SEEDS.values()) + i);
  const fresh = seeds.filter((seed) => !known.map(presentName).includes(surpriseOf(seed).name));
  const left = fresh.length > 0 ? fresh : seeds;
  return must(left[Math.floor(Math.random() * left.length)]);
}
