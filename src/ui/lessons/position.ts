// Tells where a learner stands in a lesson. The judge can be ahead of the learner, and behind after an undo.
import type { StepResult } from '../../course/judge.ts';
import type { Lesson, Part, Prediction, Step } from '../../course/lesson.ts';
import type { Guide } from '../stores/guide.ts';
import type { Guesses } from './place.ts';

type Results = readonly (Pick<StepResult, 'doneAt' | 'actedAt'> | undefined)[];
type Steps = Pick<Lesson, 'steps' | 'kind'>;

export interface Position {
  readonly index: number;
  readonly step: Step;
  readonly stage: 'predict' | 'act' | 'reveal';
  /** The question that waits for a guess. */
  readonly open: Prediction | undefined;
}

/** Undefined: the first step has not begun. */
export function positionOf({ steps }: Steps, results: Results, cursor: number, guesses: Guesses): Position | undefined {
  const index = Math.min(
    cursor,
    steps.findLastIndex((_, i) => results[i] !== undefined),
  );
  const step = steps[index];
  if (step === undefined) return undefined;
  const open = openIn(step, guesses);
  const stage = open !== undefined ? 'predict' : results[index]?.doneAt === undefined ? 'act' : 'reveal';
  return { index, step, stage, open };
}

const openIn = (step: Step, guesses: Guesses): Prediction | undefined =>
  step.predictions.find(({ name }) => !guesses.has(name));

/** The run must wait while a question is open, and before a question that time alone would answer. */
export function mustHold({ steps }: Steps, results: Results, { stage }: Position, guesses: Guesses): boolean {
  const running = steps.find((_, i) => results[i]?.doneAt === undefined);
  return stage === 'predict' || (running?.solution.length === 0 && openIn(running, guesses) !== undefined);
}

/** `hasAsked`: the learner wants to see the diagnosis of an exercise. */
export function veilOf(
  { steps, kind, tray }: Steps & Partial<Pick<Lesson, 'tray'>>,
  results: Results,
  position: Position,
  { guesses, hasAsked }: { readonly guesses: Guesses; readonly hasAsked: boolean },
): Guide['veil'] {
  const { stage } = position;
  const isSolved = results[steps.length - 1]?.doneAt !== undefined;
  if (kind === 'exercise') return hasAsked || (isSolved && stage !== 'predict') ? undefined : 'exercise';
  const switches = partsUpTo({ steps, kind }, position).flatMap(
    (part) => (part.kind === 'show' && part.diagnosis) || [],
  );
  if (switches.at(-1) === 'off' && !hasAsked) return 'exercise';
  if (stage === 'predict') return 'prediction';
  if (tray && position.step.goal?.isLadder && stage === 'act' && !hasAsked) return 'symptoms';
  return steps.some((step) => step.round === undefined && openIn(step, guesses) !== undefined) ? 'future' : undefined;
}

/** Whether a round has removed its part and isn't over, whichever step the learner is looking at. */
export function isInRound({ steps }: Steps, results: Results): boolean {
  const { actedAt, doneAt } = results.at(-1) ?? {};
  return steps[results.length - 1]?.round !== undefined && actedAt !== undefined && doneAt === undefined;
}

/** All parts that the learner has met, in their order. */
export function partsUpTo({ steps }: Steps, { index, step, stage }: Position): Part[] {
  return [
    ...steps.slice(0, index).flatMap(({ intro, task, reveal }) => [...intro, ...task, ...reveal]),
    ...step.intro,
    ...(stage === 'predict' ? [] : step.task),
    ...(stage === 'reveal' ? step.reveal : []),
  ];
}
