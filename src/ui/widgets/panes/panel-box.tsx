import type { ReactNode } from 'react';
import type { Panel, PanelFrame } from './frame.ts';
import css from './frame.module.css';
import { useIsPhone } from './phone.ts';
import { Separator } from './separator.tsx';

interface PanelBoxProps {
  readonly panel: Panel;
  readonly frame: PanelFrame;
  readonly label?: string | undefined;
  readonly children: ReactNode;
}

/** A panel with the edge that resizes and collapses it. What is in it lives on while it is collapsed. */
export function PanelBox({ panel, frame, label, children }: PanelBoxProps): ReactNode {
  const hasEdge = !useIsPhone() && frame.taken > 0;
  return (
    <>
      <div className={css.panel} data-panel={panel} hidden={!frame.open}>
        {children}
      </div>
      {hasEdge && <Separator panel={panel} frame={frame} label={label} />}
    </>
  );
}
