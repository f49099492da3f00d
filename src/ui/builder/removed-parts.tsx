import type { ReactNode } from 'react';
import { nameOf, removedParts, restoreCommands } from '../../builder/removal.ts';
import type { Command } from '../commands/registry.ts';
import { useSlowNow, useWorld } from '../session/use-world.ts';
import { runOnLaptop } from './run-on-laptop.ts';

/** Passes its child a command for each part that can be put back. It is a component so that the toolbar can load it late. */
export function RemovedParts({ children }: { readonly children: (commands: Command[]) => ReactNode }): ReactNode {
  const world = useWorld('faults');
  useSlowNow();
  return children(
    removedParts(world).map((part) => ({
      name: `Put back: ${nameOf(part)}`,
      act: ({ run }) => void runOnLaptop(run, restoreCommands(world, part), `Putting back ${nameOf(part)}`),
    })),
  );
}
