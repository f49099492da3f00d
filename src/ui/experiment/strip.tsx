import type { ReactNode } from 'react';
import { duration } from '../../observe/selectors/time-text.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { useRun } from '../session/use-run.ts';
import css from './column.module.css';
import { deliberate } from './outcome.ts';
import { slicesOf, type Slice } from './strip-slices.ts';
import { useComparisonState } from './use-comparison.ts';
import type { Reading } from './use-reading.ts';

/** The axis has this length until the run is longer. */
const LEAST_SPAN = 20 * SECOND;

/** A cluster's good, slow and failed requests over time. It is also the playhead of all columns. */
export function Strip({ id, reading }: { readonly id: string; readonly reading: Reading }): ReactNode {
  const { trace, playhead } = useRun();
  const from = useComparisonState((state) => state.from);
  const start = useComparisonState((state) => state.start);
  const moves = useComparisonState((state) => state.moves);
  const { now, end, isPast } = reading;
  const length = Math.max(LEAST_SPAN, end - from);
  const x = (at: Micros): number => Math.max(0, (100 * (at - from)) / length);
  const slices = slicesOf(trace.getState().live.model.history.visits, { from, until: end });
  const bars = (heightOf: (slice: Slice) => number): string =>
    slices
      .filter((slice) => heightOf(slice) > 0)
      .map((slice) => `M${x(slice.from)} 1H${x(slice.until)}v${-heightOf(slice)}H${x(slice.from)}z`)
      .join('');
  return (
    <div className={css.strip}>
      <svg viewBox="0 0 100 1" preserveAspectRatio="none" aria-hidden="true" data-keeps-colours>
        <path d={bars(() => 1)} fill="var(--pod)" />
        <path d={bars(({ failed, slow }) => failed + slow)} fill="var(--kubelet)" />
        <path d={bars(({ failed }) => failed)} fill="var(--failed-bar)" />
      </svg>
      {deliberate(moves).map(({ after }, i) => (
        <i key={i} className={css.move} style={{ left: `${x(start + after)}%` }} />
      ))}
      <i className={css.playhead} style={{ left: `${x(now)}%` }} data-past={isPast || undefined} />
      <input
        type="range"
        aria-label={`Requests in ${id} over time`}
        aria-valuetext={isPast ? duration(now) : 'now'}
        title="Green: served, yellow: slow, red: failed. Click or drag to look back."
        max={Math.ceil(length / SECOND)}
        value={Math.ceil((now - from) / SECOND)}
        onChange={({ target }) => playhead.lookAt(from + target.valueAsNumber * SECOND)}
      />
    </div>
  );
}
