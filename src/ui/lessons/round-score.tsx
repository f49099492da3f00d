import type { ReactNode } from 'react';
import type { Judge } from '../../course/judge.ts';
import { verdictOf } from '../../course/verdict.ts';
import { counted } from '../../observe/selectors/words.ts';
import { LessonText } from './lesson-text.tsx';
import type { Guesses } from './place.ts';

/** The first answer of each of the builder's rounds. Other lessons have no rounds, and no score. */
export function RoundScore({ judge, guesses }: { readonly judge: Judge; readonly guesses: Guesses }): ReactNode {
  const rounds = judge.lesson.steps.flatMap(({ round, predictions: [question] }, index) => {
    if (round === undefined || question === undefined) return [];
    const [guess, fact] = [guesses.get(question.name) ?? undefined, judge.results[index]?.facts[question.name]];
    if (guess === undefined || fact === undefined) return { isRight: false, text: `- Round ${round}: not answered.` };
    const verdict = verdictOf(question, guess, fact, (text) => judge.fill(text));
    const remark = verdict.isRight ? 'You were right.' : `You said: ${verdict.guessed}.`;
    return { isRight: verdict.isRight, text: `- Round ${round}: **${verdict.fact}**. ${remark}` };
  });
  if (rounds.length === 0) return null;
  const right = rounds.filter(({ isRight }) => isRight).length;
  const score = `**Your first answer was right in ${right} of ${counted(rounds.length, 'round')}.**`;
  return <LessonText isOurs text={[score, '', ...rounds.map(({ text }) => text)].join('\n')} />;
}
