import { useCallback, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { goalsOf } from '../../course/goals.ts';
import type { Judge } from '../../course/judge.ts';
import type { Part, Prediction, Script, Step } from '../../course/lesson.ts';
import { useRun, useRunState, useTrace } from '../session/use-run.ts';
import { useSlowNow } from '../session/use-world.ts';
import { askForDiagnosis, useGuide, useHidesCluster } from '../stores/guide.ts';
import { DrillNote } from './drill-note.tsx';
import { GoalList } from './goal-list.tsx';
import { Ladder } from './ladder.tsx';
import css from './lesson.module.css';
import { LessonText, Parts } from './lesson-text.tsx';
import { Button, CommandText, Sheet } from './parts.tsx';
import type { Player } from './player.ts';
import type { Position } from './position.ts';
import { PredictionInput } from './prediction-input.tsx';
import { optionAt, questionOf } from './predictions.ts';
import { Difference, Pending, Result } from './result.tsx';
import { RoundView } from './round-view.tsx';
import { unsavedFiles } from './unsaved-files.ts';

interface Props {
  readonly player: Player;
  /** The judge of the lesson's own run. */
  readonly judge: Judge;
  readonly position: Position;
}

export function StepView(props: Props): ReactNode {
  const { index, step, stage, open } = props.position;
  const isTrial = useStore(props.player.state, ({ trial }) => trial !== undefined);
  const isPlaying = useStore(props.player.state, ({ solution }) => solution === 'running');
  if (isTrial) return <TrialView {...props} />;
  if (step.round !== undefined && (isPlaying || props.judge.results[index]?.doneAt === undefined))
    return (
      <RoundView
        key={index}
        {...props}
        skipButton={<SkipButton player={props.player} isMain />}
        trouble={<Trouble {...props} isStuck={false} />}
      />
    );
  if (open !== undefined) return <PredictView key={open.name} {...props} prediction={open} />;
  return stage === 'act' || isPlaying ? <ActView key={index} {...props} /> : <RevealView key={index} {...props} />;
}

interface EarlierProps {
  readonly judge: Judge;
  readonly parts: readonly Part[];
  readonly label?: string;
}

/** Texts that the learner has read already. */
function Earlier({ judge, parts, label = 'Read again' }: EarlierProps): ReactNode {
  if (!parts.some(({ kind }) => kind === 'text')) return null;
  return (
    <details className={css.earlier}>
      <summary>{label}</summary>
      <Parts judge={judge} parts={parts} />
    </details>
  );
}

function PredictView({ player, judge, position, prediction }: Props & { readonly prediction: Prediction }): ReactNode {
  const { view } = useRun();
  const { index, step } = position;
  const watchPicks = useCallback(
    (pick: (id: string) => void) =>
      view.subscribe(({ selected, select }, before) => {
        const { options } = questionOf('', judge, index, prediction);
        const id = selected && selected !== before.selected ? optionAt(options, selected) : undefined;
        if (id === undefined) return;
        pick(id);
        select(undefined);
      }),
    [view, judge, index, prediction],
  );
  return (
    <Sheet title={judge.fill(step.title)}>
      {prediction === step.predictions[0] ? (
        <Parts judge={judge} parts={step.intro} />
      ) : (
        <Earlier judge={judge} parts={step.intro} />
      )}
      <PredictionInput
        question={questionOf('', judge, index, prediction)}
        watchPicks={prediction.kind === 'which' ? watchPicks : undefined}
        submit={prediction.isPlain ? 'Answer' : 'Predict'}
        onGuess={(guess) => player.guess(prediction, guess)}
      />
      <p className={css.note}>
        The cluster is waiting for you.{' '}
        <button type="button" className={css.link} onClick={() => player.guess(prediction, undefined)}>
          Continue without a guess
        </button>
      </p>
    </Sheet>
  );
}

function ActView({ player, judge, position: { index, step } }: Props): ReactNode {
  const { guesses, hints, solution, help } = useStore(player.state);
  const isVeiled = useGuide(({ veil }) => veil === 'exercise');
  const { actedAt, isLate = false } = judge.results[index] ?? {};
  const goals = useGoals(judge, index);
  const isMissed = goals.some(({ mark }) => mark === 'missed');
  const isWaiting = actedAt !== undefined || step.solution.length === 0;
  const hasAsked = step.predictions.length > 0;
  const isLadder = step.goal?.isLadder === true;
  const [isConfirming, setConfirming] = useState(false);
  const showMe = (): void => {
    const asks = !isConfirming && player.opening.homework !== undefined && help.shown.length === 0;
    setConfirming(asks);
    if (!asks) void player.showMe();
  };
  const buttons =
    solution === 'running' ? (
      <Button onClick={() => player.stopScript()}>Stop</Button>
    ) : (
      <>
        {hints < step.hints.length && <Button onClick={() => player.hint()}>{hints ? 'Next hint' : 'Hint'}</Button>}
        {step.solution.length > 0 && <Button onClick={() => isConfirming || showMe()}>Show me</Button>}
        <SkipButton
          player={player}
          isMain={!isMissed && !isLadder && (isWaiting || goals.some(({ isLasting }) => isLasting))}
        />
      </>
    );
  return (
    <Sheet
      title={judge.fill(step.title)}
      buttons={buttons}
      news={(isLadder ? [isConfirming] : [hints, solution, isMissed, isWaiting, isConfirming]).join()}
    >
      <Earlier judge={judge} parts={textsOf(judge.lesson.steps[index - 1])} label="Previous step" />
      {hasAsked && <Earlier judge={judge} parts={step.intro} />}
      <Parts judge={judge} parts={hasAsked ? step.task : [...step.intro, ...step.task]} />
      {step.predictions.map((prediction) => (
        <Pending
          key={prediction.name}
          {...{ judge, index, prediction }}
          guess={guesses.get(prediction.name) ?? undefined}
          isTimed={isWaiting}
        />
      ))}
      <div style={{ display: 'contents' }} aria-live="polite">
        {step.hints.slice(0, hints).map(({ line, markdown }) => (
          <div key={line} className={css.hint} role="note" aria-label="hint">
            <LessonText text={judge.fill(markdown)} />
          </div>
        ))}
        {solution !== 'hidden' && <Solution judge={judge} script={step.solution} />}
      </div>
      {isLadder ? <Ladder goals={goals} onHint={() => player.hint()} /> : <GoalList goals={goals} />}
      <DrillNote judge={judge} />
      <Unsaved />
      {solution !== 'running' && <Status hasGoals={goals.length > 0} isWaiting={isWaiting} />}
      <Trouble player={player} judge={judge} isStuck={isLate && isWaiting} />
      {isConfirming && (
        <div className={css.hint} role="alert">
          <p>If you look at the solution, this task is graded as “shown” instead of “solved”. You can’t undo that.</p>
          <p className={css.row}>
            <Button onClick={showMe}>Show it anyway</Button>
            <Button onClick={() => setConfirming(false)}>Keep trying</Button>
          </p>
        </div>
      )}
      {isVeiled && (
        <p className={css.note}>
          Explanations are hidden.{' '}
          <button type="button" className={css.link} onClick={askForDiagnosis}>
            Show the diagnosis
          </button>
        </p>
      )}
    </Sheet>
  );
}

const textsOf = (step: Step | undefined): Part[] =>
  step === undefined ? [] : [...step.intro, ...step.task, ...step.reveal].filter(({ kind }) => kind === 'text');

/** The goals change with the cluster, also while the judge's results stay. */
function useGoals(judge: Judge, index: number): ReturnType<typeof goalsOf> {
  useSlowNow();
  return goalsOf(judge, index);
}

/** Beginners edit a file and then type a command, which reads the old text. */
function Unsaved(): ReactNode {
  const drafts = useStore(useRun().work.state, (state) => state.drafts);
  const paths = unsavedFiles(drafts).map(([path]) => path);
  if (paths.length === 0) return null;
  return (
    <p className={css.note}>
      Commands see your changes to <code translate="no">{paths.join(', ')}</code> only after you save them.
    </p>
  );
}

function Status({ hasGoals, isWaiting }: { readonly hasGoals: boolean; readonly isWaiting: boolean }): ReactNode {
  const { control } = useRun();
  const isHolding = useGuide((guide) => guide.isHolding === true);
  const isSkipping = useRunState(({ skipping }) => skipping);
  const isPaused = useTrace(({ live }) => !live.status.running) && !isHolding && !isSkipping;
  const turn = isWaiting ? 'Waiting for the cluster.' : 'Your turn.';
  return (
    <p className={isPaused || !hasGoals ? css.status : 'visually-hidden'} role="status">
      {isPaused ? 'The cluster is paused. Your next command resumes it. ' : turn}
      {isPaused && (
        <button type="button" className={css.link} onClick={() => void control.toggle()}>
          Resume now
        </button>
      )}
    </p>
  );
}

/** Offers a way out when a script or a query has failed, or the cluster cannot reach the goal. */
function Trouble({ player, judge, isStuck }: Omit<Props, 'position'> & { readonly isStuck: boolean }): ReactNode {
  const [failed] = [...judge.errors].map(([text, error]) => `The lesson cannot check "${text}": ${error}`);
  const problem = useStore(player.state, (state) => state.problem) ?? failed;
  if (problem === undefined && !isStuck) return null;
  return (
    <>
      {problem !== undefined && (
        <p className={css.status} data-bad role="alert">
          {problem}
        </p>
      )}
      <p className={css.row}>
        <Button onClick={() => player.restartStep()}>Restart the step</Button>
      </p>
    </>
  );
}

/** A step with a drill waits for that, and not for time. */
function SkipButton({ player, isMain }: { readonly player: Player; readonly isMain: boolean }): ReactNode {
  const { playhead } = useRun();
  const isSkipping = useRunState(({ skipping }) => skipping);
  if (player.shown?.judge.drill !== undefined && !isSkipping)
    return (
      <Button isMain isLast onClick={() => void player.drill()}>
        Run the drill
      </Button>
    );
  return (
    <Button isMain={isMain} isLast onClick={() => void (isSkipping ? playhead.stopSkip() : player.skip())}>
      {isSkipping ? 'Stop skipping' : 'Skip the wait'}
    </Button>
  );
}

function Solution({ judge, script }: { readonly judge: Judge; readonly script: Script }): ReactNode {
  const lines = script.flatMap((command) => (command.kind === 'line' ? judge.command(command.text) : []));
  return (
    <div translate="no" className={css.solution} role="note" aria-label="solution">
      {script.map(
        (file) =>
          file.kind === 'write' && (
            <pre key={file.line}>
              <small>{file.path}</small>
              {judge.command(file.text)}
            </pre>
          ),
      )}
      <pre>
        <CommandText text={lines.join('\n')} />
      </pre>
    </div>
  );
}

function RevealView({ player, judge, position: { index, step } }: Props): ReactNode {
  const { guesses, solution, proofProblem } = useStore(player.state);
  const isHolding = useGuide((guide) => guide.isHolding === true);
  const hasGoal = step.goal !== undefined;
  const hasAsked = step.predictions.length > 0;
  const [earlier, first] = hasGoal
    ? [[...step.intro, ...step.task], []]
    : hasAsked
      ? [step.intro, step.task]
      : [[], [...step.intro, ...step.task]];
  const buttons = (
    <>
      {index > 0 && <Button onClick={() => player.goTo(index - 1)}>Back</Button>}
      {hasGoal && step.round === undefined && (
        <Button onClick={() => void player.tryDifferently(false)}>Try it differently</Button>
      )}
      <Button isMain isLast onClick={() => player.goTo(index + 1)}>
        Next
      </Button>
    </>
  );
  return (
    <Sheet title={judge.fill(step.title)} buttons={buttons}>
      <Earlier judge={judge} parts={earlier} />
      {hasGoal && !hasAsked && <p className={css.done}>Done.</p>}
      <Parts judge={judge} parts={first} />
      {step.predictions.map((prediction) => (
        <Result
          key={prediction.name}
          {...{ judge, index, prediction, proofProblem }}
          guess={guesses.get(prediction.name) ?? undefined}
        />
      ))}
      {solution === 'shown' && step.round === undefined && <Solution judge={judge} script={step.solution} />}
      <Parts judge={judge} parts={step.reveal} />
      {step.goal?.isLadder && <FinishedLadder judge={judge} index={index} />}
      {step.otherwise !== undefined && (
        <p className={css.row}>
          <Button onClick={() => void player.tryDifferently(true)}>What if: {judge.fill(step.otherwise.label)}</Button>
        </p>
      )}
      {isHolding && <p className={css.note}>The cluster is waiting for your next prediction. Commands still work.</p>}
    </Sheet>
  );
}

/** Its goals stay live, so that the learner can see what removing a part breaks. Hints are free by now. */
function FinishedLadder({ judge, index }: { readonly judge: Judge; readonly index: number }): ReactNode {
  const goals = useGoals(judge, index);
  return useHidesCluster() ? null : <Ladder goals={goals} />;
}

function TrialView({ player, judge, position: { index, step } }: Props): ReactNode {
  const { trial, solution, problem } = useStore(player.state);
  const isArriving = useRunState(({ arriving }) => arriving !== undefined);
  const other = player.shown?.judge === judge ? undefined : player.shown?.judge;
  const isDone = other?.results[index]?.doneAt !== undefined;
  const otherwise = trial?.isScripted === true ? step.otherwise : undefined;
  const buttons = (
    <>
      <Button isMain={isDone} onClick={() => player.backToLesson()}>
        Back to the lesson
      </Button>
      {!isDone && !isArriving && solution !== 'running' && <SkipButton player={player} isMain={false} />}
    </>
  );
  const goals = useGoals(other ?? judge, index);
  const title = otherwise === undefined ? 'Try it differently' : `What if: ${judge.fill(otherwise.label)}`;
  return (
    <Sheet key={String(isDone)} isOurs title={title} buttons={buttons}>
      <p className={css.status} role="status">
        {isArriving || other === undefined
          ? 'Rewinding to the start of this step.'
          : "This branch begins at the start of the step. The lesson's original run is unchanged."}
      </p>
      {otherwise === undefined ? (
        <Earlier judge={judge} parts={[...step.intro, ...step.task]} />
      ) : (
        <Solution judge={other ?? judge} script={otherwise.script} />
      )}
      {problem !== undefined && (
        <p className={css.status} data-bad role="alert">
          {problem}
        </p>
      )}
      {!isArriving && <GoalList goals={goals} />}
      {isDone && step.predictions.length === 0 && <p className={css.done}>This branch has reached the goal, too.</p>}
      {isDone &&
        step.predictions.map((prediction) => (
          <Difference key={prediction.name} {...{ judge, other, index, prediction }} guess={undefined} />
        ))}
      {isDone && otherwise !== undefined && (
        <Parts parts={otherwise.reveal} fill={(text) => judge.fill(text, other)} judge={other} />
      )}
    </Sheet>
  );
}
