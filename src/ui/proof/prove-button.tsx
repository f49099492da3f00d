import type { ReactNode } from 'react';
import { useRun } from '../session/use-run.ts';
import type { Target } from '../../observe/model/target.ts';
import { effectOf } from '../../explain/proof/effect-of.ts';
import { useCanProve } from './proof-layer.tsx';
import { openProof } from './proof-store.ts';

/** Proves the bad state of a part at the shown moment. The parent draws it again when the cluster changes. */
export function ProveButton({ target }: { readonly target: Target }): ReactNode {
  const run = useRun();
  const canProve = useCanProve();
  const { world, history } = run.trace.getState().model;
  const effect = canProve ? effectOf(world, history, target) : undefined;
  if (effect === undefined) return null;
  return (
    <button
      type="button"
      title="Replays the run without your actions to find out which ones caused this"
      onClick={() => openProof({ run, effect, target })}
    >
      Prove it
    </button>
  );
}
