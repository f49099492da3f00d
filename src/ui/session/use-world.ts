import { useMemo } from 'react';
import { SECOND, type Micros } from '../../sim/env.ts';
import type { SessionStatus } from '../../sim/session.ts';
import { useRun, useTrace } from './use-run.ts';
import type { Slice } from '../../observe/model/fold-world.ts';
import type { TraceState } from '../stores/trace-store.ts';
import type { World } from '../../observe/model/world.ts';

/** The world at the displayed moment. Renders again after a change of one of the slices. */
export function useWorld(...slices: readonly Slice[]): World {
  useTick(...slices);
  return useTrace((state) => state.model.world);
}

/** A number that changes with the slices, for memos that read the mutable world. */
export function useTick(...slices: readonly (Slice | 'any')[]): number {
  return useTrace((state) => slices.reduce((sum, slice) => sum + state.ticks[slice], 0));
}

/** Changes at every so many ticks only (ten at most): for panels that need not be quick. There are about ten ticks per second. */
export function useSlowTick(every: number): number {
  return useTrace((state) => Math.floor(state.ticks.any / every));
}

/**
 * The displayed time, for the clocks of machines that are off or paused. Renders again only when one of them moves on. The slices and
 * `world.now` cannot tell this, because a cluster without a control plane changes nothing.
 */
export function useOutageNow(): Micros {
  const nowOf = ({ model, status }: TraceState): Micros => Math.max(model.world.now, status.now);
  const { trace } = useRun();
  const seconds = useTrace((state) => {
    let sum = 0;
    for (const machine of state.model.world.machines.values())
      if (machine.state !== 'on') sum += Math.floor((nowOf(state) - machine.since) / SECOND);
    return sum;
  });
  const changes = useTick('machines');
  // eslint-disable-next-line react-hooks/exhaustive-deps -- the numbers tell that a clock has changed
  return useMemo(() => nowOf(trace.getState()), [trace, seconds, changes]);
}

const BEATS = 3;

/** The present virtual time, once per second at 1× and about three times at other speeds. It is exact while the run is paused. */
export function useSlowNow(): Micros {
  useTrace(({ live: { status, beat } }) =>
    stepOf(status, SECOND, status.running ? Math.floor(beat / BEATS) : -status.now),
  );
  return useRun().trace.getState().live.status.now;
}

/**
 * Changes with each `step` of virtual time while the run goes at 1×, and otherwise with `other`. Panels that follow the same step redraw in
 * one frame.
 */
export function stepOf({ running, speed, now }: SessionStatus, step: Micros, other: number | string): number | string {
  return running && speed === 1 ? `step ${Math.floor(now / step)}` : other;
}
