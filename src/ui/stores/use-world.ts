import type { Micros } from '../../sim/env.ts';
import { useRun, useTrace } from '../session/use-run.ts';
import type { Slice } from './fold-world.ts';
import type { World } from './world.ts';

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

const BEATS = 3;

/** The present virtual time, about three times per second. It is exact while the run is paused. */
export function useSlowNow(): Micros {
  useTrace(({ live: { status, beat } }) => (status.running ? Math.floor(beat / BEATS) : -status.now));
  return useRun().trace.getState().live.status.now;
}
