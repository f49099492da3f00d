import { useMemo, type ReactNode } from 'react';
import { nameOf, REMOVAL_NOTES, removeCommands, removedParts, restoreCommands } from '../../builder/removal.ts';
import type { Target } from '../../observe/model/target.ts';
import type { World } from '../../observe/model/world.ts';
import { addonOf, PART_NAMES, partOfObject, partState } from '../../observe/selectors/installed-parts.ts';
import { objectOf } from '../../observe/store/stored.ts';
import { runOnLaptop } from '../builder/run-on-laptop.ts';
import { stable, useDerived } from '../machines/shown-map.ts';
import type { Action } from '../selectors/command-lines.ts';
import { useRun } from '../session/use-run.ts';
import { useVeil } from '../stores/guide.ts';
import type { TraceState } from '../stores/trace-store.ts';
import css from './actions.module.css';

/** Takes the selected component or add-on out of the cluster, and puts it back. */
export function PartActions({ target }: { readonly target: Target }): ReactNode {
  const run = useRun();
  const read = useMemo(() => stable(({ model }: TraceState) => partActionsOf(model.world, target)), [target]);
  const { actions, notes } = useDerived(read, []);
  // Put back would name an exercise's fault and repair it.
  if (useVeil() === 'exercise' || actions.length === 0) return null;
  return (
    <div className={css.actions} role="group" aria-label="remove or put back">
      {actions.map(({ label, commands }, index) => (
        // Remove turns into Put back, and keeps the focus.
        <button
          key={index}
          type="button"
          title={['Types into the terminal:', ...commands].join('\n')}
          onClick={() => void runOnLaptop(run, commands, `“${label}”`)}
        >
          {label}
        </button>
      ))}
      {notes !== '' && <small>{notes}</small>}
    </div>
  );
}

function partActionsOf(world: World, target: Target): { actions: Action[]; notes: string } {
  const stored = 'key' in target ? world.objects.get(target.key) : undefined;
  const host = target.kind === 'component' ? target.host : undefined;
  const part =
    target.kind === 'component'
      ? PART_NAMES.find((name) => name === target.program)
      : stored && partOfObject(objectOf(stored));
  const removed = removedParts(world).filter((name) => {
    if (target.kind === 'machine') return partState(world, name, target.host) === 'removed';
    // The selected Pod disappears with its add-on.
    return target.kind === 'pod' && stored === undefined ? addonOf(world, name) !== undefined : name === part;
  });
  const actions = removed.map((name) => ({
    label: `Put back ${nameOf(name)}`,
    commands: restoreCommands(world, name),
  }));
  if (part !== undefined) {
    const everywhere = part === 'kubelet' ? [] : removeCommands(world, part);
    const here = removeCommands(world, part, host);
    actions.push({
      label: host === undefined ? `Remove ${nameOf(part)}` : 'Remove from the cluster',
      commands: everywhere,
    });
    if (host !== undefined && here.join() !== everywhere.join())
      actions.push({ label: `Remove from ${host}`, commands: here });
  }
  const [only] = removed.length === 1 ? removed : [];
  return { actions: actions.filter(({ commands }) => commands.length > 0), notes: (only && REMOVAL_NOTES[only]) ?? '' };
}
