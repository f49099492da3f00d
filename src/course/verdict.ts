// Compares a guess with the fact.
import { spanText } from '../observe/queries/value.ts';
import { parseDuration } from '../lib/duration.ts';
import type { Guess, Option, Prediction } from './lesson.ts';

export interface GuessResult {
  readonly isRight: boolean;
  /** `5 s`, `worker-1, worker-2`, or the text of a choice. */
  readonly guessed: string;
  readonly fact: string;
  /** Markdown: the lesson's answer to this guess. May be empty. */
  readonly say: string;
}

type Fill = (text: string) => string;

const WITHOUT = /^without /;

/** `fact` is undefined if the learner's run did not decide the question. */
export function verdictOf(prediction: Prediction, guess: Guess, fact: Guess | undefined, fill: Fill): GuessResult {
  const isRight = fact !== undefined && isRightGuess(prediction, guess, fact);
  const option = prediction.options.find((one, i) =>
    prediction.kind === 'choice' ? i === guess : !isRight && describes(prediction, one, guess, fill),
  );
  return {
    isRight,
    guessed: guessText(prediction, guess, fill),
    fact: fact === undefined ? 'This run was inconclusive.' : guessText(prediction, fact, fill),
    say: fact === undefined ? '' : fill(option?.say ?? ''),
  };
}

export function guessText({ kind, options }: Prediction, guess: Guess, fill: Fill): string {
  if (typeof guess !== 'number') return guess.join(', ') || 'none';
  if (kind === 'choice') return fill(options[guess]?.label ?? '');
  return kind === 'when' ? spanText(guess) : String(guess);
}

export function isRightGuess({ kind, tolerance, isOrdered }: Prediction, guess: Guess, fact: Guess): boolean {
  if (typeof guess === 'number' && typeof fact === 'number')
    return Math.abs(guess - fact) <= (tolerance ?? (kind === 'when' ? fact / 4 : 0));
  if (typeof guess === 'number' || typeof fact === 'number' || guess.length !== fact.length) return false;
  return fact.every((name, i) => (isOrdered ? guess[i] === name : guess.includes(name)));
}

/**
 * Whether a typical mistake describes this guess. Names describe each guess that contains them, or starts with them.
 * After `without`, they describe each guess that lacks one of them.
 */
export function describes({ kind, isOrdered }: Prediction, { label }: Option, guess: Guess, fill: Fill): boolean {
  if (typeof guess === 'number') {
    const [least, most] = rangeOf(kind, fill(label)) ?? [NaN, NaN];
    return guess >= least && guess <= most;
  }
  if (label === 'none') return guess.length === 0;
  if (WITHOUT.test(label)) return namesOf(fill(label)).some((name) => !guess.includes(name));
  return namesOf(fill(label)).every((name, i) => (isOrdered ? guess[i] === name : guess.includes(name)));
}

export const namesOf = (label: string): string[] =>
  label
    .replace(WITHOUT, '')
    .split(',')
    .map((name) => name.trim());

/** Reads `0s..5s`, `3`, `4..6` or `10..`. */
export function rangeOf(kind: Prediction['kind'], label: string): readonly [number, number] | undefined {
  const read = (text: string): number => (kind === 'when' ? parseDuration(text) : text === '' ? NaN : Number(text));
  const [first = '', second = first, ...more] = label.split('..').map((part) => part.trim());
  try {
    const range = [read(first), second === '' ? Infinity : read(second)] as const;
    return more.length === 0 && range[0] <= range[1] ? range : undefined;
  } catch {
    return undefined;
  }
}

/** The condition after `needed`. Only runs without each suspect of the set-up can answer such a prediction. */
export function neededClaim({ kind, answer }: Pick<Prediction, 'kind' | 'answer'>): string | undefined {
  return kind === 'which' ? /^needed (.*)$/.exec(answer?.text ?? '')?.[1] : undefined;
}

export const needsProof = (prediction: Prediction): boolean => neededClaim(prediction) !== undefined;
