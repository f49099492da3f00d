import type { ReactNode } from 'react';
import { silentMachines } from './columns.ts';
import { controlPlaneOf, type Part } from './control-plane.ts';
import type { Run } from '../session/run.ts';
import { useRun, useRunState } from '../session/use-run.ts';
import { useSlowTick, useWorld } from '../session/use-world.ts';
import css from './control-trouble.module.css';

export function useControlPlane(): Part[] {
  useSlowTick(5);
  const world = useWorld('machines', 'faults');
  const machines = useRunState((state) => state.machines);
  return controlPlaneOf(world, machines, silentMachines(world, machines));
}

/** Opens the Machines view, and selects the part that is in trouble. */
export function showOnMachines({ view }: Run, parts: readonly Part[]): void {
  const troubled = parts.find(({ bad }) => bad);
  view.getState().set({ mode: 'machines', ...(troubled && { selected: troubled.target }) });
}

/** Apps and Calls don't draw the control plane, so a bar names its parts that are in trouble. */
export function ControlTrouble(): ReactNode {
  const run = useRun();
  const troubled = useControlPlane().filter(({ bad }) => bad);
  if (troubled.length === 0) return null;
  return (
    <div className={css.room}>
      <button
        type="button"
        className={css.trouble}
        title={['Show it in the Machines view', ...troubled.map(({ name, text }) => `${name} ${text}`)].join('\n')}
        onClick={() => showOnMachines(run, troubled)}
      >
        <b>{troubled.every(({ isAddOn }) => isAddOn) ? 'Add-on' : 'Control plane'}</b>
        {troubled.map(({ name, text }) => (
          <span key={name}>
            {' '}
            <span translate="no">{name}</span> {text}
          </span>
        ))}
      </button>
    </div>
  );
}
