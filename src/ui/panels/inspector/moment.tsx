import type { ReactNode } from 'react';
import { instant } from '../../graph/selectors/time-text.ts';
import { useRun } from '../../session/use-run.ts';
import type { Micros } from '../../../sim/env.ts';

/** The time of a record. A click shows the cluster at that moment. */
export function Moment({ at }: { readonly at: Micros }): ReactNode {
  const run = useRun();
  return (
    <button type="button" title="Show the cluster at this moment" onClick={() => run.playhead.lookAt(at)}>
      <time>{instant(at)}</time>
    </button>
  );
}
