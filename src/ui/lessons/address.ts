// The addresses of lessons. fixtures/link-1.txt is the link of fixtures/pull-the-plug.md.
import { seal, unseal } from '../../lib/sealed-text.ts';

/** A lesson of the course, or the text of any lesson. */
export type Source = { readonly name: string } | { readonly text: string };

/** The lesson that `#build=` opens. */
export const BUILDER = 'build-a-cluster';

export const MAX_LESSON_BYTES = 1_000_000;

/** Throws if the link is damaged. */
export function sourceOf(words: URLSearchParams): Source {
  const build = words.get('build');
  if (build === '') return { name: BUILDER };
  if (build !== null) throw new Error(`build takes no value: got ${build.slice(0, 80)}`);
  const sealed = words.get('lesson-text');
  if (sealed === null) return { name: words.get('lesson') ?? '' };
  return { text: unseal(sealed, { maxBytes: MAX_LESSON_BYTES }) };
}

/** The part of the address after `#`. */
export function fragmentOf(source: Source): string {
  if ('name' in source && source.name === BUILDER) return 'build=';
  return 'name' in source ? `lesson=${encodeURIComponent(source.name)}` : `lesson-text=${seal(source.text)}`;
}
