import type { ReactNode } from 'react';
import { silentMachines } from './columns.ts';
import { controlPlaneOf } from './control-plane.ts';
import { useRunState, useView } from '../session/use-run.ts';
import { useSlowTick, useWorld } from '../session/use-world.ts';
import css from './apps.module.css';

/** The control plane in one strip. A click opens the Machines view, where its parts are. */
export function ControlStrip(): ReactNode {
  useSlowTick(5);
  const world = useWorld('machines', 'faults');
  const machines = useRunState((state) => state.machines);
  const set = useView((view) => view.set);
  const parts = controlPlaneOf(world, machines, silentMachines(world, machines));
  const troubled = parts.find(({ bad }) => bad);
  return (
    <button
      type="button"
      className={css.strip}
      title={[
        'Show the control plane and the add-ons in the Machines view',
        ...parts.map(({ name, text }) => `${name} ${text}`),
      ].join('\n')}
      data-bad={troubled !== undefined || undefined}
      onClick={() => set({ mode: 'machines', ...(troubled === undefined ? {} : { selected: troubled.target }) })}
    >
      <b>Control plane</b>
      {parts.map(({ name, text, bad, isAddOn }) => (
        <span key={name} data-bad={bad || undefined}>
          {' '}
          {isAddOn && <b>Add-on </b>}
          <span translate="no">{name}</span> {text}
        </span>
      ))}
    </button>
  );
}
