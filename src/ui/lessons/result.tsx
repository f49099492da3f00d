import { useEffect, type ReactNode } from 'react';
import type { Judge, StepResult } from '../../course/judge.ts';
import type { Guess, Prediction } from '../../course/lesson.ts';
import { needsProof, verdictOf } from '../../course/verdict.ts';
import { SECOND } from '../../sim/env.ts';
import { useSlowNow } from '../session/use-world.ts';
import { announce } from '../base/announce.ts';
import css from './lesson.module.css';
import { LessonText } from './lesson-text.tsx';
import { guessOf, questionOf } from './predictions.ts';
import { guessText, orderDifference, secondsText } from './question.ts';
import { TimeScale, type Mark } from './time-scale.tsx';
import { withoutMarkdown } from './without-markdown.ts';

interface Props {
  readonly judge: Judge;
  readonly index: number;
  readonly prediction: Prediction;
  /** Undefined: the learner has skipped the question. */
  readonly guess: Guess | undefined;
  readonly proofProblem?: string | undefined;
}

/** The text of a guess or a fact, as Markdown without a full stop. */
function textOf({ judge, index, prediction }: Props, value: Guess): string {
  return guessText(questionOf('', judge, index, prediction), guessOf(prediction, value)).replace(/\.$/, '');
}

function markOf(value: Guess | undefined, who: string, kind: Mark['kind']): Mark[] {
  if (typeof value !== 'number') return [];
  return [{ seconds: value / SECOND, label: `${who}${secondsText(value / SECOND)}`, kind }];
}

/** A guess that waits for its fact. */
export function Pending(props: Props & { readonly isTimed: boolean }): ReactNode {
  const { judge, index, prediction, guess, isTimed } = props;
  const result = judge.results[index];
  if (guess === undefined || result === undefined) return null;
  return (
    <div className={css.pending}>
      <LessonText isOurs text={`You said: **${textOf(props, guess)}**.`} />
      {prediction.kind === 'when' && isTimed && <Stopwatch guess={guess} result={result} name={prediction.name} />}
    </div>
  );
}

/** It stops when the prediction's condition comes true, also if the step waits for more. */
function Stopwatch({
  guess,
  result,
  name,
}: {
  readonly guess: Guess;
  readonly result: StepResult;
  readonly name: string;
}): ReactNode {
  const passed = Math.max(0, useSlowNow() - result.origin);
  const mark = Object.hasOwn(result.times, name)
    ? markOf(result.times[name], 'Actual: ', 'fact')
    : markOf(passed, '', 'passed');
  return <TimeScale marks={[...markOf(guess, 'You: ', 'guess'), ...mark]} />;
}

/** The guess and the fact together, and the answer to a typical mistake. */
export function Result(props: Props): ReactNode {
  const { judge, index, prediction, guess } = props;
  const fact = judge.results[index]?.facts[prediction.name];
  const fill = (text: string): string => judge.fill(text);
  const verdict = guess === undefined || fact === undefined ? undefined : verdictOf(prediction, guess, fact, fill);
  const isTime = prediction.kind === 'when';
  const sentence = sentenceOf(props, fact, verdict?.isRight === true);
  useEffect(() => announce(withoutMarkdown(sentence)), [sentence]);
  return (
    <div className={css.result} role="group" aria-label="result" data-right={verdict?.isRight}>
      <div className={css.asked}>
        <LessonText text={fill(prediction.question)} />
      </div>
      <LessonText isOurs text={sentence} />
      {prediction.isOrdered && verdict?.isRight === false && typeof guess === 'object' && typeof fact === 'object' && (
        <LessonText isOurs text={orderDifference(guess, fact)} />
      )}
      {isTime && <TimeScale marks={[...markOf(guess, 'You: ', 'guess'), ...markOf(fact, 'Actual: ', 'fact')]} />}
      {verdict !== undefined && verdict.say !== '' && <LessonText text={verdict.say} />}
    </div>
  );
}

function sentenceOf(props: Props, fact: Guess | undefined, isRight: boolean): string {
  const { prediction, guess } = props;
  const [said, was] = [guess, fact].map((value) => (value === undefined ? undefined : textOf(props, value)));
  const isList = prediction.kind === 'choice' || prediction.kind === 'which';
  const first = said === undefined ? '' : `You said${isList ? ':' : ''} **${said}**.`;
  if (was === undefined) return `${first} ${whyNoFact(props)}`;
  if (isRight && said === was) return `${first} That is right.`;
  // The guess comes last, because the answer to a mistake follows and refers to it.
  if (isList) return `${prediction.isPlain ? 'The answer is' : 'The run shows'}: **${was}**.\n\n${first}`;
  return `${first} It ${prediction.kind === 'when' ? 'took' : 'was'} **${was}**.${isRight ? ' That is close.' : ''}`;
}

function whyNoFact({ prediction, proofProblem }: Props): string {
  if (!needsProof(prediction)) return "Your run took a different path, so it doesn't answer this question.";
  if (proofProblem !== undefined) return `The extra runs failed: ${proofProblem}`;
  return 'Running more simulations to find the answer. This takes a moment.';
}

/** The fact of the lesson's own run beside the fact of a branch. */
export function Difference({ other, ...props }: Props & { readonly other: Judge }): ReactNode {
  const { judge, index, prediction } = props;
  const [first, here] = [judge, other].map(({ results }) => results[index]?.facts[prediction.name]);
  if (here === undefined) return null;
  const before = first === undefined ? '' : `First run: **${textOf(props, first)}**.\n\n`;
  return (
    <div className={css.result} role="group" aria-label="result">
      <div className={css.asked}>
        <LessonText text={judge.fill(prediction.question)} />
      </div>
      <LessonText isOurs text={`${before}This branch: **${textOf(props, here)}**.`} />
      {prediction.kind === 'when' && (
        <TimeScale marks={[...markOf(first, 'First run: ', 'guess'), ...markOf(here, 'This branch: ', 'fact')]} />
      )}
    </div>
  );
}
