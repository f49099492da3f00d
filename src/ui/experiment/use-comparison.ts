import { createContext, useContext } from 'react';
import { useStore } from 'zustand';
import { assert } from '../../lib/assert.ts';
import type { Comparison, ComparisonState } from './comparison.ts';

/** An experiment on the screen, and the ways out of it. */
export interface OpenExperiment {
  readonly comparison: Comparison;
  /** Returns to the user's own run. */
  leave(): void;
  /** Continues one column as an ordinary run. */
  openCluster(index: number): void;
}

export const ExperimentContext = createContext<OpenExperiment | undefined>(undefined);

export function useExperiment(): OpenExperiment {
  const experiment = useContext(ExperimentContext);
  assert(experiment !== undefined, 'the component is outside of an experiment');
  return experiment;
}

export function useComparisonState<T>(select: (state: ComparisonState) => T): T {
  return useStore(useExperiment().comparison.state, select);
}
