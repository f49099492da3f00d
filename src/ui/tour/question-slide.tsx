import { useEffect, useRef, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { PredictionInput } from '../lessons/prediction-input.tsx';
import css from './tour.module.css';
import type { Tour } from './tour.ts';

/** It replaces the picture, which might give the answer away. */
export function QuestionSlide({ tour }: { readonly tour: Tour }): ReactNode {
  const question = useStore(tour.state, ({ slides, index }) => slides[index]?.question);
  const group = useRef<HTMLDivElement>(null);
  // The group takes the focus instead of an option, so that the arrow keys still move through the tour.
  useEffect(() => group.current?.focus({ preventScroll: true }), [question]);
  if (question === undefined) return null;
  return (
    <div ref={group} className={css.question} role="group" aria-label={question.text} tabIndex={-1}>
      <PredictionInput key={question.id} question={question} onGuess={(guess) => void tour.predict(question, guess)} />
    </div>
  );
}
