import type { ReactNode } from 'react';
import { canSave } from '../../course/experiment/what-if.ts';
import { useComparisonState, useExperiment } from '../experiment/use-comparison.ts';

export function SaveButton(): ReactNode {
  const { comparison } = useExperiment();
  const isReady = useComparisonState(({ phase }) => phase === 'ready');
  const save = async (): Promise<void> => (await import('./what-if.ts')).saveWhatIf(comparison);
  return (
    canSave(comparison.experiment) && (
      <button type="button" disabled={!isReady} onClick={() => void save()}>
        Save as an experiment
      </button>
    )
  );
}
