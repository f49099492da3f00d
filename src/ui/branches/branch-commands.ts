import { useEffect } from 'react';
import { isIn, takeKeys } from '../commands/keyboard.ts';
import { useCommands, type Command } from '../commands/registry.ts';
import { branchesOf } from '../session/branches/branches.ts';
import { useBranches } from './use-branches.ts';

export const UNDO: Command = {
  name: 'Undo the last action',
  label: 'Undo',
  key: 'Control+Z',
  // While a command runs in a terminal, people press Ctrl+Z to suspend it.
  overrides: '[aria-busy="false"] > .xterm',
  act: ({ page }) => void branchesOf(page).undo(),
};

export const BRANCH_COMMANDS: readonly Command[] = [UNDO];

/** Escape gives up a branch that is on its way. */
export function useBranchKeys(): void {
  const branches = useBranches();
  useCommands(BRANCH_COMMANDS);
  useEffect(
    () =>
      takeKeys(
        'mode',
        (event) => event.key === 'Escape' && !isIn(event, 'dialog, [popover], [role="menu"]') && branches.giveUp(),
      ),
    [branches],
  );
}
