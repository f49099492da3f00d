// The predictions that students make during a lab. The teacher receives only their counts.
import { isObject } from '../lib/json.ts';
import { isCount, plainText, type LabPrediction, type PredictionCounts } from './lab.ts';
import { groupBy } from '../lib/group-by.ts';

const MAX_QUESTION_LENGTH = 300;
const MAX_GUESS_LENGTH = 200;
/** For each student, and for the whole roster. */
export const MAX_PREDICTIONS = 100;

export const predictionKey = ({ item, number }: Pick<LabPrediction, 'item' | 'number'>): string => `${item}/${number}`;

/** Drops unknown fields and truncates long text. */
export function parsePrediction(value: unknown): LabPrediction | undefined {
  if (!isObject(value)) return undefined;
  const { item, number, question, guess, isRight } = value;
  if (!isCount(item) || !isCount(number) || typeof question !== 'string' || typeof guess !== 'string') return undefined;
  return {
    item,
    number,
    question: plainText(question.replace(/\s+/g, ' '), MAX_QUESTION_LENGTH),
    guess: plainText(guess, MAX_GUESS_LENGTH),
    isRight: typeof isRight === 'boolean' ? isRight : undefined,
  };
}

/** The questions in lesson order, each with its most frequent guess first. */
export function countPredictions(predictions: readonly LabPrediction[]): PredictionCounts[] {
  const questions = [...groupBy(predictions, predictionKey).values()].sort((a, b) => b.length - a.length);
  return questions
    .slice(0, MAX_PREDICTIONS)
    .map((answers) => {
      const [{ item, number, question }] = answers;
      const guesses = [...groupBy(answers, ({ guess }) => guess).values()].map((same) => ({
        guess: same[0].guess,
        count: same.length,
        right: same.filter(({ isRight }) => isRight === true).length,
        wrong: same.filter(({ isRight }) => isRight === false).length,
      }));
      return { item, number, question, guesses: guesses.sort((a, b) => b.count - a.count) };
    })
    .sort((a, b) => a.item - b.item || a.number - b.number);
}
