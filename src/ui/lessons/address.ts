// The addresses of lessons. fixtures/link-1.txt is the link of fixtures/pull-the-plug.md.
import { seal, unseal } from '../../lib/sealed-text.ts';

/** A lesson of the course, or the text of any lesson. */
export type Source = { readonly name: string } | { readonly text: string };

export const MAX_LESSON_BYTES = 1_000_000;

/** Throws if the link is damaged. */
export function sourceOf(words: URLSearchParams): Source {
  const sealed = words.get('lesson-text');
  if (sealed === null) return { name: words.get('lesson') ?? '' };
  return { text: unseal(sealed, { maxBytes: MAX_LESSON_BYTES }) };
}

/** The part of the address after `#`. */
export function fragmentOf(source: Source): string {
  return 'name' in source ? `lesson=${encodeURIComponent(source.name)}` : `lesson-text=${seal(source.text)}`;
}
