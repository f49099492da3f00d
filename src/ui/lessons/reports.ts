// Tells the learner's progress, and a class, about questions and their answers.
import type { Judge } from '../../course/judge.ts';
import { verdictOf } from '../../course/verdict.ts';
import type { Opening } from './lesson-run.ts';
import type { Place } from './place.ts';
import type { Position } from './position.ts';
import { guessOf, questionOf } from './predictions.ts';
import { usePresentQuestion } from './present-question.ts';
import { addProgress, type SavedGuess } from '../saved-work/progress.ts';

export const idOf = ({ name, lesson }: Opening): string => name ?? `file:${lesson.title}`;

/** A fact stays secret until the learner has reached its result. */
export function reportQuestion(opening: Opening, judge: Judge, position: Position): void {
  const { index, step, stage, open } = position;
  const shown = open ?? step.predictions.at(-1);
  if (shown === undefined) return;
  const facts = { ...usePresentQuestion.getState().facts };
  const question = questionOf(idOf(opening), judge, index, shown);
  for (const prediction of stage === 'reveal' ? step.predictions : []) {
    const fact = judge.results[index]?.facts[prediction.name];
    if (fact !== undefined) facts[`${idOf(opening)}/${prediction.name}`] = guessOf(prediction, fact);
  }
  const next = { question, fact: facts[question.id], facts };
  if (JSON.stringify(next) !== JSON.stringify(usePresentQuestion.getState())) usePresentQuestion.setState(next, true);
}

export function reportProgress(
  opening: Opening,
  judge: Judge,
  { index, step }: Position,
  { guesses, help }: Pick<Place, 'guesses' | 'help'>,
): void {
  if (opening.isDraft || opening.isShared === true) return;
  const answers = step.predictions.flatMap((prediction): SavedGuess[] => {
    const { name, question } = prediction;
    const [guess, fact] = [guesses.get(name) ?? undefined, judge.results[index]?.facts[name]];
    if (guess === undefined || fact === undefined) return [];
    const verdict = verdictOf(prediction, guess, fact, (text) => judge.fill(text));
    return [{ name, question: judge.fill(question), guess: verdict.guessed, fact: verdict.fact }];
  });
  const { title, steps } = opening.lesson;
  const [isAtEnd, isShown] = [index === steps.length - 1, help.shown.length > 0];
  addProgress({
    lesson: idOf(opening),
    title,
    isDone: isAtEnd && !isShown,
    ...(isAtEnd && isShown && { isShown }),
    answers,
  });
}
