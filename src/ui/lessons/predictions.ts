// Translates between a lesson's predictions and the questions that the page shows.
import type { Judge } from '../../course/judge.ts';
import type { Guess as Value, Prediction } from '../../course/lesson.ts';
import { SECOND } from '../../sim/env.ts';
import { targetName, type Target } from '../../observe/model/target.ts';
import type { Guess, Option, Question } from './question.ts';

/** `lesson`: the start of the question's id. `index`: its step. */
export function questionOf(lesson: string, judge: Judge, index: number, prediction: Prediction): Question {
  const { kind, name, question, options, isOrdered } = prediction;
  const names = kind === 'which' ? (judge.results[index]?.among[name] ?? []) : [];
  return {
    id: `${lesson}/${name}`,
    kind,
    text: judge.fill(question),
    options:
      kind === 'choice'
        ? options.map(({ label }, i) => ({ id: String(i), label: judge.fill(label) }))
        : names.map((id) => ({ id, label: id })),
    many: kind === 'which',
    ordered: isOrdered,
  };
}

export function valueOf({ kind }: Pick<Prediction, 'kind'>, guess: Guess): Value {
  if (typeof guess === 'number') return kind === 'when' ? Math.round(guess * SECOND) : guess;
  return kind === 'choice' ? Number(guess[0]) : guess;
}

export function guessOf({ kind }: Pick<Prediction, 'kind'>, value: Value): Guess {
  if (typeof value !== 'number') return value;
  return kind === 'choice' ? [String(value)] : kind === 'when' ? value / SECOND : value;
}

/** The option that a click on the map means. A click on a part of a machine can mean the machine. */
export function optionAt(options: readonly Option[], target: Target): string | undefined {
  return namesOf(target).find((name) => options.some(({ id }) => id === name));
}

/** An object's name without its kind and namespace. */
export const shortName = (target: Target): string => targetName(target).split('/').at(-1) ?? '';

function namesOf(target: Target): string[] {
  switch (target.kind) {
    case 'machine':
      return [target.host];
    case 'component':
      return [`${target.host}/${target.program}`, target.program, target.host];
    case 'pod':
      return [shortName(target), target.host];
    case 'object':
      return [shortName(target)];
    default:
      return [];
  }
}
