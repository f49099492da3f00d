// A prediction as plain data. Its input and its result need no run.
import type { Vote, ClassQuestion } from '../../class/protocol.ts';

export type Question = ClassQuestion;
export type Option = Question['options'][number];
export type Guess = Vote;

/** `300 ms`, `1.5 s`, `47 s`, `5 min 40 s` */
export function secondsText(seconds: number): string {
  if (seconds < 0.9995) return `${Math.round(seconds * 1_000)} ms`;
  if (seconds < 9.95) return `${Math.round(seconds * 10) / 10} s`;
  const whole = Math.round(seconds);
  if (whole < 60) return `${whole} s`;
  return `${Math.floor(whole / 60)} min${whole % 60 === 0 ? '' : ` ${whole % 60} s`}`;
}

export function guessText({ kind, options, ordered }: Question, guess: Guess): string {
  if (typeof guess === 'number') return kind === 'when' ? secondsText(guess) : String(guess);
  const labels = guess.map((id) => options.find((option) => option.id === id)?.label ?? id);
  return labels.length === 0 ? 'none' : labels.join(ordered ? ' → ' : ', ');
}

/** Says where a guessed order first departs from the real one, in Markdown. Empty if they are the same. */
export function orderDifference(guess: readonly string[], fact: readonly string[]): string {
  const index = (guess.length > fact.length ? guess : fact).findIndex((_, i) => guess[i] !== fact[i]);
  if (index < 0) return '';
  const [guessed, actual] = [guess[index], fact[index]];
  if (guessed === undefined) return `Your order stops before **${actual}**.`;
  if (actual === undefined) return `The real order ends before **${guessed}**.`;
  const place = index === 0 ? 'at the start' : `after ${fact[index - 1]}`;
  return `The first difference is ${place}: it was **${actual}**, not **${guessed}**.`;
}

export function isGuessFor({ kind, options, many }: Question, value: unknown): value is Guess {
  if (kind === 'when' || kind === 'number') return typeof value === 'number' && Number.isFinite(value) && value >= 0;
  if (!Array.isArray(value) || new Set(value).size < value.length || (!many && value.length !== 1)) return false;
  return value.every((id) => options.some((option) => option.id === id));
}

/** The options after a click on one of them. */
export function toggled({ many }: Question, chosen: readonly string[], id: string): readonly string[] {
  if (!many) return [id];
  return chosen.includes(id) ? chosen.filter((one) => one !== id) : [...chosen, id];
}
