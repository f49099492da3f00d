// What the screen says about the prediction and the author's conclusion.
import { parseInput } from '../../cli/terminal/messages.ts';
import { VARIANT_IDS, type Experiment } from '../../course/experiment/experiment.ts';
import type { Move } from '../../course/experiment/play.ts';
import { holds, type Results } from '../../course/experiment/score.ts';
import { listed } from '../../observe/selectors/words.ts';
import type { ComparisonState } from './comparison.ts';

/** The moves that can change a cluster. Opening or resizing a terminal can't. */
export function deliberate(moves: readonly Move[]): Move[] {
  return moves.filter(
    (move) => move.kind === 'action' || move.input.kind !== 'text' || parseInput(move.input.text)?.kind === 'line',
  );
}

export const hasTaken = (moves: readonly Move[], index: number): boolean =>
  moves.some((move) => move.kind === 'action' && move.index === index);

/** In a tie, nobody wins. */
export function winnersAmong(best: readonly number[], results: Results): readonly number[] {
  return best.length < results.filter((measures) => measures !== undefined).length ? best : [];
}

/** `winners`: undefined until there is a final result. */
export function predictionText(guess: ComparisonState['guess'], winners: readonly number[] | undefined): string {
  if (guess === undefined) return '';
  const predicted = `You predicted ${guess === 'same' ? 'no difference' : VARIANT_IDS[guess]}`;
  if (winners === undefined) return `${predicted}.`;
  if (guess === 'same' ? winners.length === 0 : winners.includes(guess)) return `${predicted}, and you were right.`;
  if (winners.length === 0) return `${predicted}, but there was no clear difference.`;
  return `${predicted}, but ${listed(winners.map((index) => VARIANT_IDS[index] ?? ''))} did better.`;
}

/** The author's conclusions that the final results bear out. */
export function conclusionText({ conclusions, actions }: Experiment, moves: readonly Move[], results: Results): string {
  if (conclusions.length === 0) return '';
  const made = deliberate(moves);
  const isAsWritten = made.length === actions.length && made.every((move, i) => hasTaken([move], i));
  const held = conclusions.flatMap((conclusion) => (holds(conclusion, results) ? conclusion.text : [])).join(' ');
  if (held !== '') return isAsWritten ? held : `${held} Your own actions count in these figures too.`;
  const doubt = "These runs don't bear out the author's conclusion";
  return isAsWritten ? `${doubt}.` : `${doubt}, perhaps because of your own actions.`;
}
