/** `1 pod`, `2 pods` */
export function count(number: number, word: string): string {
  return `${number} ${word}${number === 1 ? '' : 's'}`;
}

const MAX_NAMES = 4;

/** `a, b and c`. A long list ends with `and 5 more`. */
export function listed(texts: readonly string[], most = MAX_NAMES): string {
  const shown = texts.length > most ? [...texts.slice(0, most - 1), `${texts.length - most + 1} more`] : texts;
  return shown.length < 2 ? shown.join('') : `${shown.slice(0, -1).join(', ')} and ${shown.at(-1) ?? ''}`;
}
