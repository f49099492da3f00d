import type { ReactNode } from 'react';
import { useView } from '../../session/use-run.ts';
import { Boundary } from '../../widgets/boundary.tsx';
import css from '../../widgets/panes/dock.module.css';
import type { Frame } from '../../widgets/panes/frame.ts';
import { useScreen } from '../../widgets/panes/frame-store.ts';
import { PanelBox } from '../../widgets/panes/panel-box.tsx';
import { useIsPhone } from '../../widgets/panes/phone.ts';
import { Pane } from './pane.tsx';

/** The terminals' pane, and one beside it for the records or the editor. The terminals' pane has tabs for the others. */
export function Dock({ frame }: { readonly frame: Frame }): ReactNode {
  const isPhone = useIsPhone();
  const isWork = useScreen((screen) => screen.isWork) && !isPhone;
  const side = (['records', 'editor'] as const).find((one) => frame[one].taken > 0);
  const isLarge = useView((view) => view.largeLeft) && side === 'editor';
  return (
    <section className={`${css.dock} ${isLarge ? css.large : ''}`} aria-label="dock">
      <Boundary part="The terminal" area="terminal">
        <Pane area="terminal" hasEditor={!isWork} hasRecords={side !== 'records'} />
      </Boundary>
      {side !== undefined && (
        <PanelBox key={side} panel={side} frame={frame[side]}>
          <Boundary part="This panel" area={side}>
            <Pane area={side} hasEditor={side === 'editor'} hasRecords={side === 'records'} />
          </Boundary>
        </PanelBox>
      )}
    </section>
  );
}
