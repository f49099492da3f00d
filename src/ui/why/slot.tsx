import type { ReactNode } from 'react';
import type { Explanation } from '../../explain/questions/index.ts';
import { effectOf } from '../../explain/proof/effect-of.ts';
import { useCanProve } from '../proof/proof-layer.tsx';
import { openProof } from '../proof/proof-store.ts';
import proof from '../proof/proof.module.css';
import { useRun } from '../session/use-run.ts';
import type { Target } from '../../observe/model/target.ts';
import css from './why.module.css';
import { shownNames } from '../../observe/model/shown-names.ts';

interface Props {
  readonly explanation: Explanation;
  /** The answer is about this part. */
  readonly target?: Target | undefined;
}

/** Offers to prove an answer: without the action that its steps start from, or with all actions. */
export function ProofSlot({ explanation, target }: Props): ReactNode {
  const run = useRun();
  const { bad, origin, steps } = explanation;
  const { world, history } = run.trace.getState().model;
  const effect = explanation.effect ?? (bad && target !== undefined ? effectOf(world, history, target) : undefined);
  if (!useCanProve() || effect === undefined) return null;
  return (
    <div className={proof.offer} role="group" aria-label="prove it">
      Prove it:
      {origin !== undefined && origin.command !== 'heal' && origin.at <= effect.at && (
        <button
          type="button"
          className={css.button}
          title={`Replays the run without this action and checks the outcome: ${origin.text}`}
          onClick={() => openProof({ run, effect, steps, only: origin })}
        >
          without{' '}
          {origin.command.startsWith('kubectl ') ? origin.command.slice('kubectl '.length) : shownNames(origin.command)}
        </button>
      )}
      <button
        type="button"
        className={css.button}
        title="Replays the run without your actions to find out which ones caused this"
        onClick={() => openProof({ run, effect, steps })}
      >
        all actions
      </button>
    </div>
  );
}
