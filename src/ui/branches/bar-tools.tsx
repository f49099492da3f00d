import type { ReactNode } from 'react';
import { CommandButton } from '../commands/command-button.tsx';
import { opens } from '../commands/registry.ts';
import { UNDO } from './branch-commands.ts';
import { useBranchesState } from './use-branches.ts';

/** Undo after the first action, and the shown branch when there are several. */
export function BarTools(): ReactNode {
  const last = useBranchesState((state) => state.last?.text);
  const shown = useBranchesState((state) => state.shown);
  const hasSeveral = useBranchesState((state) => state.list.length > 1);
  const hint = last === undefined ? 'There is nothing to undo' : `Go back to before: ${last}`;
  return (
    <>
      {hasSeveral && (
        <CommandButton
          command={{ ...opens('Show, compare, rename and delete branches', 'branches'), label: `Branch ${shown}` }}
          data-focus="branches"
          aria-haspopup="dialog"
        />
      )}
      {(last !== undefined || hasSeveral) && (
        <CommandButton command={{ ...UNDO, hint }} data-focus="undo" aria-disabled={last === undefined} />
      )}
    </>
  );
}
