import type { ReactNode } from 'react';
import { offerText } from '../lessons/draft.ts';
import { useExperiment } from './use-comparison.ts';

/** Opens the experiment's file in the lesson editor. */
export function EditButton(): ReactNode {
  const { comparison } = useExperiment();
  const { source } = comparison.play;
  if (source.kind !== 'file' || comparison.options.isReadOnly) return null;
  const edit = (): void => {
    offerText(source.text);
    comparison.view.getState().set({ dialog: 'lesson-editor' });
  };
  return (
    <button type="button" onClick={edit}>
      Edit the variants
    </button>
  );
}
