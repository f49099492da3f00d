import type { ReactNode } from 'react';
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
  useTick('machines', 'faults');
  const faults = FAULTS.filter((fault) => fault.common && affects(run, fault, target)).reverse();
  // A finger that aims at a machine often lands on one of its Pods or components.
  const host = target.kind === 'pod' || target.kind === 'component' ? target.host : '';
  const machine: Target = { kind: 'machine', host };
  const canPowerOff = host !== '' && FAULTS.some((fault) => fault.name === 'power-off' && affects(run, fault, machine));
  if (faults.length === 0 && !canPowerOff) return null;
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
    </div>
  );
}
