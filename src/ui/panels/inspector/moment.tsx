import type { ReactNode } from 'react';
import { instant } from '../../graph/selectors/time-text.ts';
import { lookAt } from '../../session/playhead.ts';
import type { Micros } from '../../../sim/env.ts';

/** The time of a record. A click shows the cluster at that moment. */
export function Moment({ at }: { readonly at: Micros }): ReactNode {
  return (
    <button type="button" title="Show the cluster at this moment" onClick={() => lookAt(at)}>
      <time>{instant(at)}</time>
    </button>
  );
}
