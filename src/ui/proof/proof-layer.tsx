import { lazy, Suspense, useEffect, type ReactNode } from 'react';
import { useRun } from '../session/use-run.ts';
import { useVeil } from '../stores/guide.ts';
import { useProof } from './proof-store.ts';
import css from './proof.module.css';

const ProofCard = lazy(() =>
  import('./proof-card.tsx').then(
    (loaded) => ({ default: loaded.ProofCard }),
    () => ({ default: NoProof }),
  ),
);

function NoProof(): ReactNode {
  return (
    <section className={css.card} role="alert">
      <header>
        <p>The proof could not be loaded. Reload the page when you are online.</p>
        <button type="button" onClick={() => useProof.setState({ request: undefined })}>
          Close
        </button>
      </header>
    </section>
  );
}

/** Loads the proof's card when a user asks for a proof. */
export function ProofLayer(): ReactNode {
  const { view } = useRun();
  const request = useProof((state) => state.request);
  const canProve = useCanProve();
  // All branches of a run share one view. A new cluster has another one, and ends the proof.
  const isStale = request !== undefined && request.run.view !== view;
  useEffect(() => {
    if (isStale) useProof.setState({ request: undefined });
  }, [isStale]);
  if (request === undefined || isStale || !canProve) return null;
  return (
    <Suspense>
      <ProofCard request={request} />
    </Suspense>
  );
}

/** A lesson can hide explanations. */
export function useCanProve(): boolean {
  const veil = useVeil();
  return veil !== 'prediction' && veil !== 'exercise';
}
