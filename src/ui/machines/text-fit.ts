// The map says less instead of cutting a word, so it has to know what fits before it draws.

/** Fira Sans at weight 500, in em, rounded up. */
const WIDTHS: readonly (readonly [RegExp, number])[] = [
  [/[ijl.,:·’ ]/, 0.29],
  [/[frtI1-]/, 0.41],
  [/[cksvxyz]/, 0.51],
  [/[mwMW%]/, 0.83],
  [/[A-Z]/, 0.63],
];
const USUAL_WIDTH = 0.585;

export function textWidth(text: string, size: number): number {
  return size * [...text].reduce((sum, c) => sum + (WIDTHS.find(([group]) => group.test(c))?.[1] ?? USUAL_WIDTH), 0);
}

export interface Wordings {
  /** The same thing in fewer and fewer words. */
  readonly texts: readonly string[];
}

/** Fills a line from the left, with the longest wording of each item that still fits. `extra` is an item's width without its text. */
export function fitLine<T extends Wordings>(
  items: readonly T[],
  room: number,
  size: number,
  extra: (item: T) => number,
): (T & { readonly text: string; readonly width: number })[] {
  let left = room;
  return items.flatMap((item) => {
    const widthOf = (text: string): number => textWidth(text, size) + extra(item);
    const text = item.texts.find((wording) => widthOf(wording) <= left);
    if (text === undefined) return [];
    left -= widthOf(text);
    return { ...item, text, width: widthOf(text) };
  });
}

export const totalWidth = (items: readonly { readonly width: number }[]): number =>
  items.reduce((sum, { width }) => sum + width, 0);
