import { useEffect, useRef, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { CommandButton } from '../commands/command-button.tsx';
import { AFTER_TOUR } from '../examples/first-lesson-command.ts';
import bar from '../follow/follow.module.css';
import { Stepper } from '../follow/stepper.tsx';
import { usePresentQuestion } from '../lessons/present-question.ts';
import { TOUR_MINUTES } from '../saved-work/bookmark.ts';
import { useRun } from '../session/use-run.ts';
import { presentTemporarily } from '../widgets/panes/frame-store.ts';
import { MiniMap } from './mini-map.tsx';
import { verdictText } from './questions.ts';
import type { Slide } from './stop.ts';
import { STOPS } from './stops.ts';
import css from './tour.module.css';
import { tours, type Tour, type TourState } from './tour.ts';

const TITLE = `The architecture in ${TOUR_MINUTES} minutes`;

/** A branch of the tour's run has no tour. */
export function TourBar(): ReactNode {
  const tour = tours.get(useRun());
  return tour && <Narration tour={tour} />;
}

function Narration({ tour }: { readonly tour: Tour }): ReactNode {
  const state = useStore(tour.state);
  const { slides, index, isBusy, problem } = state;
  const slide = slides[index];
  const { stop = slides.at(-1)?.stop ?? 0, text = 'The cluster is starting.', command, question } = slide ?? {};
  const step = index - slides.findIndex((other) => other.stop === stop) + 1;
  const isAtEnd = index === slides.length - 1 && !tour.hasMore();
  const next = useRef<HTMLButtonElement>(null);
  useEffect(() => presentTemporarily(), []);
  useEffect(() => offerToClass(slides.slice(0, index + 1)), [slides, index]);
  // Both the button that opened the tour and an answered question disappear while they have the focus.
  useEffect(() => {
    if (question === undefined) next.current?.focus();
  }, [question]);
  const close = (): void => {
    tour.close();
    requestAnimationFrame(() =>
      document.querySelector<HTMLElement>('[aria-label="toolbar"] [aria-selected="true"]')?.focus(),
    );
  };
  return (
    <div
      className={`${bar.follow} ${css.tour} ${problem ? bar.bad : ''}`}
      role="group"
      aria-label={TITLE}
      aria-busy={isBusy}
      data-needs-room={slide?.lit !== undefined || question !== undefined}
    >
      <MiniMap places={slide?.places ?? STOPS[stop]?.places ?? []} />
      <div role="status" className={css.narration}>
        {/* Replacing it as a whole makes screen readers speak a slide once. */}
        <div key={index}>
          <strong>{headingOf(state)}</strong> {command && <code translate="no">{command}</code>}
          <div>
            {problem ?? text} {index === 0 && directions()}
          </div>
        </div>
      </div>
      <div className={css.controls}>
        <small>
          {`${stop + 1} of ${STOPS.length}`}
          <br />
          {isBusy ? 'running…' : `step ${step}`}
        </small>
        <Stepper
          canGoBack={!isBusy && index > 0}
          canGoOn={!isBusy && !isAtEnd}
          move={(by) => void tour.move(by)}
          nextRef={next}
          nextLabel={question ? 'Skip' : 'Next'}
        />
        {isAtEnd && <CommandButton command={AFTER_TOUR} className={css.lesson} />}
        <button type="button" onClick={close}>
          Close
        </button>
      </div>
    </div>
  );
}

const directions = (): string =>
  matchMedia('(pointer: coarse)').matches
    ? 'Tap Next to go on.'
    : 'Step through the tour with Next, the arrow keys or a presenter’s remote.';

function headingOf({ slides, index, guesses }: TourState): string | undefined {
  const slide = slides[index];
  if (slide === undefined) return `${TITLE}.`;
  // The stop's title would give the answer away.
  if (slide.question) return 'Make a prediction.';
  const guess = slide.answer && guesses[slide.answer.question.id];
  return slide.answer && guess ? verdictText(slide.answer, guess) : STOPS[slide.stop]?.title;
}

/** Lets a teacher poll the class on the open question, and reveal the answers shown so far. Returns the function that undoes it. */
function offerToClass(shown: readonly Slide[]): () => void {
  const answers = shown.flatMap(({ answer }) => answer ?? []);
  const facts = Object.fromEntries(answers.map(({ question, fact }) => [question.id, fact]));
  usePresentQuestion.setState({ question: shown.at(-1)?.question, facts }, true);
  return () => usePresentQuestion.setState({ facts: {} }, true);
}
