import type { Judge, StepResult } from '../judge.ts';
import type { Guess, Mistake, Prediction, Step } from '../lesson.ts';
import { describes, guessText, namesOf } from '../verdict.ts';
import { spoilerIn } from './spoilers.ts';

const UNDECIDED: Readonly<Record<Prediction['kind'], string>> = {
  when: "this prediction's condition did not become true before the goal",
  number: 'the answer to this prediction is not a number',
  which: 'this prediction has no answer',
  choice: 'no option is true when the goal is reached',
};

/** The mistakes of a prediction in a step that has ended. */
export function checkPrediction(judge: Judge, step: Step, prediction: Prediction, result: StepResult): Mistake[] {
  const { kind, line, name, options, isPlain, intended } = prediction;
  if (isPlain) return [];
  const fact = result.facts[name];
  const holding = (result.trueOptions[name] ?? []).map((i) => options[i]?.line);
  if (holding.length > 1) return [{ line, message: `the options on lines ${holding.join(' and ')} are all true` }];
  if (fact === undefined) return [{ line, message: UNDECIDED[kind] }];
  if (intended !== undefined && fact !== intended)
    return [{ line, message: `the option on line ${holding.join()} is true, but the marked one is not` }];
  if (kind === 'when' && fact === 0) return [{ line, message: "this prediction's condition is true from the start" }];
  const among = result.among[name] ?? [];
  const shown = guessText(prediction, fact, judge.fill);
  const mistakes: Mistake[] = [];
  const notOffered = (names: readonly string[]): string => names.filter((one) => !among.includes(one)).join(', ');
  if (typeof fact !== 'number' && (among.length < 2 || notOffered(fact) !== ''))
    mistakes.push({ line, message: `the answer is "${shown}", but the choices are "${among.join(', ')}"` });
  for (const option of kind === 'choice' ? [] : options) {
    const unknown = kind === 'which' && option.label !== 'none' ? notOffered(namesOf(judge.fill(option.label))) : '';
    if (unknown !== '') mistakes.push({ line: option.line, message: `the learner cannot pick "${unknown}"` });
    if (describes(prediction, option, fact, judge.fill))
      mistakes.push({ line: option.line, message: `this guess is not wrong: the run's answer is ${shown}` });
  }
  return [...mistakes, ...spoilers(judge, step, prediction, fact, among)];
}

function spoilers(judge: Judge, step: Step, prediction: Prediction, fact: Guess, among: readonly string[]): Mistake[] {
  const { title, summary } = judge.lesson;
  const texts = [
    { line: 1, markdown: `${title}. ${summary}` },
    { line: step.line, markdown: step.title },
    ...step.intro.filter((part) => part.kind === 'text'),
    ...step.predictions.map(({ line, question }) => ({ line: line + 1, markdown: question })),
  ];
  return texts.flatMap(({ line, markdown }) => {
    const words = spoilerIn(judge.fill(markdown), prediction, { fact, among, fill: judge.fill });
    if (words === undefined) return [];
    const advice = 'If it means something else, add "given: WORDS" to the prediction';
    return [{ line, message: `"${words}" reveals the answer to the prediction on line ${prediction.line}. ${advice}` }];
  });
}
