import { useMemo, useState } from 'react';
import { SECOND } from '../../sim/env.ts';
import { useRunState, useTrace, useView } from '../session/use-run.ts';
import { useVeil } from '../stores/guide.ts';
import type { Slice } from '../../observe/model/fold-world.ts';
import type { TraceState } from '../stores/trace-store.ts';
import { createBeliefViewer } from './believed-map.ts';
import { createMapViewer, type ShownMap } from './map-view.ts';

export interface Shown extends ShownMap {
  /** Set in Belief: the uids of Pods that have changed since the believer saw them. */
  readonly stale?: ReadonlySet<string>;
}

/** The machines as they are, or as the chosen component knows them. */
export function useShownMap(): Shown {
  const machines = useRunState((state) => state.machines);
  const believer = useView((view) => (view.belief ? view.believer : undefined));
  const isVeiled = useVeil() === 'exercise';
  const read = useMemo(() => {
    const [realOf, believedOf] = [createMapViewer(!isVeiled), createBeliefViewer()];
    return ({ model: { world, history }, status }: TraceState): Shown => {
      const real = realOf(world, machines, Math.max(world.now, status.now));
      return believer === undefined ? real : believedOf(world, history, machines, real.view, believer, isVeiled);
    };
  }, [machines, believer, isVeiled]);
  return useDerived(read, believer === undefined ? SLICES : [...SLICES, 'beliefs']);
}

const SLICES: readonly Slice[] = ['machines', 'raft', 'objects', 'pods', 'faults'];

/**
 * Reads the mutable model again after a change of the slices, and once in each second of the cluster's time. The component renders only
 * if `read` returns another object.
 */
export function useDerived<T>(read: (state: TraceState) => T, slices: readonly Slice[]): T {
  const [derive] = useState(createCache<T>);
  return useTrace((state) => {
    const { ticks, status, model } = state;
    // At high speed, every batch has another second.
    const clock = status.running && status.speed > 1 ? Math.floor(ticks.any / 5) : Math.floor(status.now / SECOND);
    const tick = status.running ? slices.reduce((sum, slice) => sum + ticks[slice], 0) : -ticks.any;
    return derive([read, model.world, clock, tick], () => read(state));
  });
}

function createCache<T>(): (key: readonly unknown[], compute: () => T) => T {
  let last: { readonly key: readonly unknown[]; readonly value: T } | undefined;
  return (key, compute) => {
    if (last === undefined || key.some((part, i) => part !== last?.key[i])) last = { key, value: compute() };
    return last.value;
  };
}

/** Wraps a reader so that it returns the same object for as long as the data are equal. */
export function stable<A, T>(read: (argument: A) => T): (argument: A) => T {
  let last: { readonly text: string; readonly value: T } | undefined;
  return (argument) => {
    const value = read(argument);
    const text = JSON.stringify(value);
    if (last?.text !== text) last = { text, value };
    return last.value;
  };
}
