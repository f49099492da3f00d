import { useMemo, type ReactNode } from 'react';
import { explainWords, type Explanation } from '../../explain/questions/index.ts';
import type { Step } from '../../explain/why.ts';
import { messageOf } from '../session/messages.ts';
import { startFollowing } from '../follow/open.ts';
import { CauseSearchBox } from '../proof/cause-search.tsx';
import { FieldSearchBox } from '../proof/field-search.tsx';
import { useRun } from '../session/use-run.ts';
import { useVeil } from '../stores/guide.ts';
import type { Target } from '../../observe/model/target.ts';
import inspector from '../widgets/details.module.css';
import { DiagramButton } from '../space-time/diagram-button.tsx';
import { AnswerBox } from './answer-box.tsx';
import { TrialButton, WithoutButton } from './branch-buttons.tsx';
import { CauseLine, ProofSlot, useGoal, useProvableEffect } from './slot.tsx';
import { Steps } from './steps.tsx';
import { useFacts, useHeld, type Held } from './use-facts.ts';
import css from './why.module.css';

interface Props extends Pick<Held<unknown>, 'current' | 'show'> {
  readonly explanation: Explanation;
  /** The moment of the answer. */
  readonly now: number;
  readonly target?: Target;
}

function withoutStep({ at, says }: Step): ReactNode {
  const command = says.code ?? says.does;
  return <WithoutButton action={{ at, command }} text={command} />;
}

/** One sentence, its steps, and the ways to go on from there. */
export function ExplanationView({ explanation, now, target, current, show }: Props): ReactNode {
  const { diagram, steps, origin, trial, list, bad, effect, blame, details = [], suspects = [] } = explanation;
  const run = useRun();
  // Branches, proofs, diagrams and journeys need the whole page, which a column of an experiment doesn't have.
  const isAlone = run.peers === undefined;
  const [effectToProve, goalToReach] = [useProvableEffect(explanation, target), useGoal(explanation, target)];
  const provable = isAlone ? effectToProve : undefined;
  const goal = isAlone ? goalToReach : undefined;
  const searches = provable !== undefined && suspects.length > 0;
  // A heal is no action of its own: it belongs to its fault.
  const doubts = list !== 'actions' && (bad || effect !== undefined) && origin?.command !== 'heal';
  const predicts = useVeil() === undefined;
  const shown = predicts ? explanation : { ...explanation, steps: steps.filter(({ by }) => by !== 'future') };
  return (
    <>
      {/* The search box replaces the last detail, which lists the suspects as text. */}
      <AnswerBox answer={searches ? { ...explanation, details: details.slice(0, -1) } : explanation} now={now} />
      {searches && <CauseSearchBox effect={provable} suspects={suspects} />}
      <div className={css.findings}>
        {goal !== undefined && <FieldSearchBox goal={goal} isManual={searches} />}
        {blame === 'evident' && origin !== undefined && <CauseLine origin={origin} />}
        <Steps
          key={explanation.question}
          explanation={shown}
          current={current}
          show={show}
          action={list === 'actions' && isAlone ? withoutStep : undefined}
        />
      </div>
      {isAlone && (
        <div className={`${css.actions} ${list === 'history' ? '' : css.sticky}`}>
          {doubts && origin !== undefined && <WithoutButton action={origin} text={origin.text} />}
          {trial !== undefined && <TrialButton command={trial} />}
          {target?.kind === 'request' && predicts && (
            <button type="button" className={css.button} onClick={() => startFollowing(run, target)}>
              Follow this request
            </button>
          )}
          {diagram !== undefined && <DiagramButton of={diagram} className={css.button} />}
        </div>
      )}
      <ProofSlot explanation={explanation} effect={provable} />
    </>
  );
}

/** The answer about a subject in words, such as `node worker-2`. */
export function ExplanationOf({ words }: { readonly words: string }): ReactNode {
  const facts = useFacts(5);
  const present = useMemo(() => {
    try {
      return { explanation: explainWords(facts, words), now: facts.world.now };
    } catch (error) {
      return { problem: messageOf(error) };
    }
  }, [facts, words]);
  const { shown, current, show } = useHeld(present);
  if (shown.explanation === undefined)
    return <p className={inspector.empty}>No explanation is available: {shown.problem}.</p>;
  return <ExplanationView explanation={shown.explanation} now={shown.now} current={current} show={show} />;
}
