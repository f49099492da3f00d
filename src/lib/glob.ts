import { Budget } from './limits.ts';

/** One character, or any number of characters. `skips`: the next parts may be absent together with this one. */
interface Part {
  readonly accepts: (character: string) => boolean;
  readonly repeats?: boolean;
  readonly skips?: number;
}

const MAX_STEPS = 50_000_000;
const anything = (): boolean => true;
const inName = (character: string): boolean => character !== '/';
const exactly = (wanted: string): Part => ({ accepts: (character) => character === wanted });

/**
 * A pattern with `*`, `?`, `[a-z]` and backslashes. It follows all ways through the pattern at once, so it never backtracks. In a pattern of
 * `paths`, `*` and `?` match within a name, and `**` matches any number of folders.
 */
export class Glob {
  readonly #parts: Part[] = [];
  readonly #budget = new Budget(MAX_STEPS, 'steps to match a pattern');

  constructor(pattern: string, kind: 'text' | 'paths' = 'text') {
    const one = kind === 'paths' ? inName : anything;
    for (let at = 0; at < pattern.length; at++) {
      this.#budget.spend(100);
      const character = pattern.charAt(at);
      const end = character === '[' ? pattern.indexOf(']', at + (/[!^]/.test(pattern.charAt(at + 1)) ? 3 : 2)) : -1;
      if (kind === 'paths' && pattern.startsWith('**/', at)) {
        this.#parts.push(
          { accepts: () => false, repeats: true, skips: 2 },
          { accepts: anything, repeats: true },
          exactly('/'),
        );
        at += 2;
      } else if (character === '*')
        this.#parts.push({ accepts: pattern[at + 1] === '*' ? anything : one, repeats: true });
      else if (character === '?') this.#parts.push({ accepts: one });
      else if (end >= 0) {
        this.#parts.push(bracket(pattern.slice(at + 1, end)));
        at = end;
      } else this.#parts.push(exactly(character === '\\' ? (pattern[++at] ?? '\\') : character));
    }
  }

  /** Whether the whole text matches. Throws LimitError. */
  test(text: string): boolean {
    this.#budget.renew();
    return this.prefix(text, true) === text.length;
  }

  /** The length of the longest or shortest match that begins at `from`. */
  prefix(text: string, longest: boolean, from = 0): number | undefined {
    return this.#length(this.#parts, text.length - from, (at) => text.charAt(from + at), longest);
  }

  /** The length of the longest or shortest match that ends with the text. */
  suffix(text: string, longest: boolean): number | undefined {
    return this.#length(this.#parts.toReversed(), text.length, (at) => text.charAt(text.length - 1 - at), longest);
  }

  #length(parts: readonly Part[], size: number, read: (at: number) => string, longest: boolean): number | undefined {
    let found: number | undefined;
    let places = new Set([0]);
    for (let at = 0; places.size > 0; at++) {
      const next = new Set<number>();
      const character = read(at);
      // The loop also visits the places that it adds.
      for (const place of places) {
        this.#budget.spend(4);
        const part = parts[place];
        if (part === undefined) found = at;
        if (part?.repeats === true) places.add(place + 1).add(place + 1 + (part.skips ?? 0));
        if (at < size && part?.accepts(character) === true) next.add(part.repeats === true ? place : place + 1);
      }
      if (found !== undefined && !longest) break;
      places = next;
    }
    return found;
  }
}

/** The inside of `[!a-z_]`. */
function bracket(inside: string): Part {
  const isNegated = /^[!^]/.test(inside);
  const ranges = [...inside.slice(Number(isNegated)).matchAll(/([^])(?:-([^]))?/g)];
  return {
    accepts: (character) =>
      ranges.some(([, from = '', to = from]) => character >= from && character <= to) !== isNegated,
  };
}
