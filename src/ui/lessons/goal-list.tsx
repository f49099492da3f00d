import type { ReactNode } from 'react';
import type { ShownGoal } from '../../course/goals.ts';
import { Icon } from '../base/icons.tsx';
import css from './lesson.module.css';
import { LessonText } from './lesson-text.tsx';

const MARKS: Readonly<Record<ShownGoal['mark'], string>> = {
  met: 'Met',
  missed: 'Not met',
  next: 'Next',
  later: 'Later',
};

/** The goals of a step. */
export function GoalList({ goals }: { readonly goals: readonly ShownGoal[] }): ReactNode {
  if (goals.length === 0) return null;
  return (
    <section className={css.goals} aria-label="goals">
      <h4>Your goal</h4>
      <ul>
        {goals.map(({ line, mark, words, note, isLasting }) => (
          <li key={line} data-mark={mark}>
            <GoalMark mark={mark} />
            {words !== '' && <LessonText text={words} />}
            {/* A countdown would keep a screen reader talking. */}
            <div className={css.instead} aria-live={isLasting ? 'off' : 'polite'}>
              {note !== '' && <LessonText text={note} />}
            </div>
          </li>
        ))}
      </ul>
    </section>
  );
}

export function GoalMark({ mark }: Pick<ShownGoal, 'mark'>): ReactNode {
  return (
    <span role="img" aria-label={MARKS[mark]}>
      {(mark === 'met' || mark === 'missed') && <Icon name={mark === 'met' ? 'check' : 'close'} />}
    </span>
  );
}
