import type { ReactNode } from 'react';
import { CommandMenu } from '../commands/command-menu.tsx';
import { FAULTS } from '../selectors/fault-kinds.ts';
import { applyFault, affects } from '../palette/fault-drag.ts';
import { useRun } from '../session/use-run.ts';
import { useTick } from '../session/use-world.ts';
import type { Target } from '../../observe/model/target.ts';
import { closeInspector } from '../widgets/panes/close-inspector.tsx';
import css from './actions.module.css';

/** On a touch screen, users tap a target and then its fault. */
export function FaultActions({
  target,
  isInSheet,
}: {
  readonly target: Target;
  readonly isInSheet: boolean;
}): ReactNode {
  const run = useRun();
  useTick('machines', 'faults', 'pods');
  const possible = FAULTS.filter((fault) => affects(run, fault, target));
  const common = possible.filter((fault) => fault.common);
  // Applications accept many faults, and a phone's sheet has room for one line of buttons.
  const isApp = target.kind === 'pod' || target.kind === 'object';
  const faults = isApp ? common.filter(({ name }) => name === 'kill') : common.reverse();
  const others = isApp ? possible.filter((fault) => !faults.includes(fault)) : [];
  // A finger that aims at a machine often lands on one of its Pods or components.
  const host = target.kind === 'pod' || target.kind === 'component' ? target.host : '';
  const machine: Target = { kind: 'machine', host };
  const canPowerOff = host !== '' && FAULTS.some((fault) => fault.name === 'power-off' && affects(run, fault, machine));
  if (faults.length + others.length === 0 && !canPowerOff) return null;
  const apply = (name: string, to = target): void => {
    applyFault(run, name, to);
    // The map and the status line need the room to show the result.
    if (isInSheet) closeInspector(run);
  };
  return (
    <div className={`${css.actions} ${css.faults}`} role="group" aria-label="faults of the selection">
      {faults.map(({ name, label }) => (
        <button key={name} type="button" onClick={() => apply(name)}>
          {label}
        </button>
      ))}
      {canPowerOff && (
        <button type="button" onClick={() => apply('power-off', machine)}>
          Power off <span translate="no">{host}</span>
        </button>
      )}
      {others.length > 0 && (
        <CommandMenu
          label="Faults for the selection"
          className={css.more}
          groups={[others.map(({ name, label, icon }) => ({ name: label, icon, act: () => apply(name) }))]}
        >
          Faults
        </CommandMenu>
      )}
    </div>
  );
}
