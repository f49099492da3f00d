// Everything of branches that the page draws. It loads after the first picture.
import { useSyncExternalStore, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { recoveries } from '../widgets/boundary.tsx';
import { useView } from '../session/use-run.ts';
import { BarTools } from './bar-tools.tsx';
import { useBranchKeys } from './branch-commands.ts';
import { BranchesDialog } from './branches-dialog.tsx';
import { useKeptFocus } from './kept-focus.ts';
import { TimelineTools } from './timeline-tools.tsx';

export function BranchLayer(): ReactNode {
  const isListed = useView((view) => view.dialog === 'branches');
  // React reads it again after the first render, when the timeline is in the document.
  const tools = useSyncExternalStore(recoveries.subscribe, () => document.getElementById('timeline-tools'));
  const bar = useSyncExternalStore(recoveries.subscribe, () => document.getElementById('bar-tools'));
  useBranchKeys();
  useKeptFocus();
  return (
    <>
      {tools !== null && createPortal(<TimelineTools />, tools)}
      {bar !== null && createPortal(<BarTools />, bar)}
      {isListed && <BranchesDialog />}
    </>
  );
}
