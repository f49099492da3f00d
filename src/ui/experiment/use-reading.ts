import { useCallback, useMemo, useSyncExternalStore } from 'react';
import type { Results } from '../../course/experiment/score.ts';
import { must } from '../../lib/assert.ts';
import { measure } from '../../observe/selectors/measures.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import type { Run } from '../session/run.ts';
import { stepOf } from '../session/use-world.ts';
import { isPast } from '../stores/trace-store.ts';
import type { Column } from './comparison.ts';
import { useComparisonState } from './use-comparison.ts';

/** All columns at the displayed moment. */
export interface Reading {
  readonly now: Micros;
  /** The present, which is later than `now` while the user looks at the past. */
  readonly end: Micros;
  readonly isRunning: boolean;
  readonly isPast: boolean;
  readonly results: Results;
}

/** There are about ten ticks per second. */
const TICKS = 5;

export const leadOf = (columns: readonly Column[]): Run =>
  (columns.find(({ failure }) => failure === undefined) ?? must(columns[0])).run;

/** It is a new object once a second at 1×, twice at other speeds, and after each change of a paused run. Undefined: there is nothing to read yet. */
export function useReading(): Reading | undefined {
  const columns = useComparisonState((state) => state.columns);
  const from = useComparisonState((state) => state.from);
  const isPreparing = useComparisonState((state) => state.phase === 'preparing');
  const subscribe = useCallback(
    (changed: () => void) => {
      const stops = columns.map(({ run }) => run.trace.subscribe(changed));
      return () => stops.forEach((stop) => stop());
    },
    [columns],
  );
  const beat = useSyncExternalStore(subscribe, () => (isPreparing ? undefined : beatOf(columns)));
  return useMemo(() => (beat === undefined ? undefined : read(columns, from)), [beat, columns, from]);
}

function beatOf(columns: readonly Column[]): number | string {
  const { status, ticks } = leadOf(columns).trace.getState();
  if (status.running) return stepOf(status, SECOND, Math.floor(ticks.any / TICKS));
  return columns.map(({ run }) => `${run.trace.getState().ticks.any} ${run.trace.getState().status.now}`).join();
}

function read(columns: readonly Column[], from: Micros): Reading {
  const lead = leadOf(columns).trace.getState();
  const traces = columns.map(({ run, failure }) => (failure === undefined ? run.trace.getState() : undefined));
  // The columns' records arrive one after another, and their figures must cover the same span.
  const now = Math.min(lead.status.now, ...traces.map((trace) => trace?.status.now ?? Infinity));
  const span = { from, until: Math.max(from, now) };
  return {
    now,
    end: lead.live.status.now,
    isRunning: lead.status.running,
    isPast: isPast(lead),
    results: traces.map((trace) => trace && measure(trace.live.model, span)),
  };
}
