// Finds an answer in a text, as far as words and numbers can tell.
import type { Guess, Prediction } from '../lesson.ts';
import { guessText, isRightGuess } from '../verdict.ts';
import { MILLISECOND, MINUTE, SECOND } from '../../sim/env.ts';

const NUMBERS = 'zero one two three four five six seven eight nine ten eleven twelve'.split(' ');
const TENS = 'twenty thirty forty fifty sixty seventy eighty ninety'.split(' ');
const UNITS: ReadonlyMap<string, number> = new Map([
  ...['ms', 'millisecond', 'milliseconds'].map((word) => [word, MILLISECOND] as const),
  ...['s', 'sec', 'second', 'seconds'].map((word) => [word, SECOND] as const),
  ...['m', 'min', 'minute', 'minutes'].map((word) => [word, MINUTE] as const),
]);

/** Names such as `worker-2` and addresses stay whole. `47s` gives two words. */
function wordsOf(text: string): string[] {
  const words = text.toLowerCase().match(/[a-z\d]+(?:[-.:/][a-z\d]+)*/g) ?? [];
  return words.flatMap((word) => /^(\d+(?:\.\d+)?)(ms|s|m)$/.exec(word)?.slice(1) ?? [word]);
}

function numberOf(word: string): number {
  if (/^\d+(\.\d+)?$/.test(word)) return Number(word);
  if (TENS.includes(word)) return (TENS.indexOf(word) + 2) * 10;
  return NUMBERS.includes(word) ? NUMBERS.indexOf(word) : NaN;
}

function statedNumber(prediction: Prediction, fact: number, words: readonly string[]): string | undefined {
  for (const [i, word] of words.entries()) {
    const unit = UNITS.get(words[i + 1] ?? '');
    if (prediction.kind === 'when' && unit !== undefined && isRightGuess(prediction, numberOf(word) * unit, fact))
      return `${word} ${words[i + 1] ?? ''}`;
    // "One" is mostly no number.
    if (prediction.kind === 'number' && unit === undefined && word !== 'one' && numberOf(word) === fact) return word;
  }
  return undefined;
}

/** The words of the text that give the answer away. `among`: the names that the learner can pick. */
export function spoilerIn(
  text: string,
  prediction: Prediction,
  { fact, among, fill }: { fact: Guess; among: readonly string[]; fill: (text: string) => string },
): string | undefined {
  const words = wordsOf(prediction.given.reduce((rest, given) => rest.replaceAll(fill(given), ' '), text));
  const placeOf = (name: string): number => ` ${words.join(' ')} `.indexOf(` ${wordsOf(name).join(' ')} `);
  if (typeof fact === 'number' && prediction.kind !== 'choice') return statedNumber(prediction, fact, words);
  if (typeof fact === 'number') {
    const named = prediction.options.flatMap(({ label }, i) => (placeOf(fill(label)) < 0 ? [] : [i]));
    const label = guessText(prediction, fact, fill);
    return named.length === 1 && named[0] === fact && wordsOf(label).length > 1 ? label : undefined;
  }
  const named = among.filter((name) => placeOf(name) >= 0).sort((a, b) => placeOf(a) - placeOf(b));
  return named.length > 0 && isRightGuess(prediction, named, fact) ? named.join(', ') : undefined;
}
