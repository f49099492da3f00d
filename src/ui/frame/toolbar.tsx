import type { ReactNode } from 'react';
import { FaultTools } from '../palette/fault-tools.tsx';
import { Boundary } from '../widgets/boundary.tsx';
import { BeliefSwitch, ModeSwitch } from './bar/switches.tsx';
import css from './stage.module.css';

/** The picture's own toolbar: its views, and the faults. */
export function Toolbar(): ReactNode {
  return (
    <nav className={css.toolbar} aria-label="toolbar">
      <Boundary part="The toolbar">
        <div className={css.row}>
          <ModeSwitch />
          <BeliefSwitch />
          <FaultTools />
        </div>
      </Boundary>
    </nav>
  );
}
