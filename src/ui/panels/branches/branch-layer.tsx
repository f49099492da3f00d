// Everything of branches that the page draws. It loads after the first picture.
import { lazy, Suspense, useSyncExternalStore, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { useView } from '../../session/use-run.ts';
import { useBranchKeys, useKeptFocus } from './branch-keys.ts';
import { BranchesDialog } from './branches-dialog.tsx';
import { TimelineTools } from './timeline-tools.tsx';
import { useBranchesState } from './use-branches.ts';

const neverChanges = () => () => undefined;

const Compare = lazy(async () => ({ default: (await import('./compare.tsx')).Compare }));

export function BranchLayer(): ReactNode {
  const compared = useBranchesState((state) => state.compared);
  const isListed = useView((view) => view.dialog === 'branches');
  // React reads it again after the first render, when the timeline is in the document.
  const tools = useSyncExternalStore(neverChanges, () => document.getElementById('timeline-tools'));
  useBranchKeys();
  useKeptFocus();
  return (
    <>
      {tools !== null && createPortal(<TimelineTools />, tools)}
      <Suspense>{compared !== undefined && <Compare ids={compared} />}</Suspense>
      {isListed && <BranchesDialog />}
    </>
  );
}
