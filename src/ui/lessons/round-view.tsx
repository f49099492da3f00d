import { useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Judge } from '../../course/judge.ts';
import { ROUND_PARTS, type RoundPart } from '../../course/round-parts.ts';
import { missingParts } from '../../course/rounds.ts';
import { must } from '../../lib/assert.ts';
import { useRun } from '../session/use-run.ts';
import css from './lesson.module.css';
import { LessonText, Parts } from './lesson-text.tsx';
import { Button, Sheet } from './parts.tsx';
import type { Player } from './player.ts';
import type { Position } from './position.ts';
import { PredictionInput } from './prediction-input.tsx';
import { questionOf, valueOf } from './predictions.ts';
import type { Guess } from './question.ts';

interface Props {
  readonly player: Player;
  readonly judge: Judge;
  readonly position: Position;
  readonly skipButton: ReactNode;
  /** Reports a failed script, and offers to restart the step. */
  readonly trouble: ReactNode;
}

/** An unfinished round of the builder. It waits to be started, asks until the answer is right, and then puts the part back. */
export function RoundView({ player, judge, position: { index, step, open }, skipButton, trouble }: Props): ReactNode {
  const { view } = useRun();
  const { solution, hints, isPreparing } = useStore(player.state);
  const [ruledOut, setRuledOut] = useState<readonly RoundPart[]>([]);
  const prediction = must(step.predictions[0]);
  const missing = must(missingParts(judge.lesson, player.opening.seed)[must(step.round) - 1]);
  const wrong = ruledOut.at(-1);

  if (isPreparing || judge.results[index]?.actedAt === undefined) {
    const start = (
      <Button isMain isLast onClick={() => void player.startRound()}>
        Start the round
      </Button>
    );
    return (
      <Sheet key="start" isOurs title={step.title} buttons={isPreparing ? undefined : start}>
        <LessonText
          isOurs
          text="A real cluster has no map. This round heals your cluster, secretly removes one part and deploys the shop again. Find that part with kubectl. Your first answer is the one that is recorded."
        />
        {player.opening.homework !== undefined && <p className={css.note}>Each wrong answer counts as a hint.</p>}
        <p className={css.status} role="status">
          {isPreparing && 'Removing a part and deploying the shop.'}
        </p>
        {isPreparing && <progress aria-label="preparing the round" />}
        {trouble}
      </Sheet>
    );
  }

  if (solution !== 'hidden')
    return (
      <Sheet key="right" isOurs title={step.title} buttons={solution === 'shown' ? skipButton : undefined}>
        <p className={css.done}>That is right.</p>
        <LessonText isOurs text={`${missing.evidence}\n\nWatch the shop recover as the part comes back.`} />
        {trouble}
      </Sheet>
    );

  const answer = (guess: Guess): void => {
    const part = must(ROUND_PARTS[Number(valueOf(prediction, guess))]);
    // Progress, grades and the class see the first answer.
    if (open !== undefined) player.guess(prediction, guess);
    if (part === missing) {
      view.getState().say('That is right. Putting the part back.');
      return void player.restorePart();
    }
    if (!ruledOut.includes(part)) player.countHint();
    setRuledOut([...ruledOut, part]);
  };
  return (
    <Sheet
      key="ask"
      isOurs
      title={step.title}
      news={[hints, ruledOut.length].join()}
      buttons={<Button onClick={() => hints === 0 && player.hint()}>Hint</Button>}
    >
      <Parts judge={judge} parts={step.intro} />
      <PredictionInput question={questionOf('', judge, index, prediction)} submit="Answer" onGuess={answer} />
      <div aria-live="polite">
        {wrong !== undefined && (
          <div key={ruledOut.length} className={css.hint} role="note" aria-label="wrong answer">
            <LessonText isOurs text={`**Not that one.** ${wrong.evidence} Compare that with what you see.`} />
          </div>
        )}
        {hints > 0 && (
          <div className={css.hint} role="note" aria-label="hint">
            <Parts judge={judge} parts={step.hints} />
          </div>
        )}
      </div>
    </Sheet>
  );
}
