import type { ReactNode } from 'react';
import { useRunState, useTrace } from '../../session/use-run.ts';
import { useGuide } from '../../stores/guide.ts';
import css from './terminal.module.css';

/** Says what becomes of typed lines, and how the keyboard enters and leaves the terminal. */
export function TerminalStatus(): ReactNode {
  const ready = useRunState((run) => run.session !== undefined);
  const isHeld = useGuide((guide) => guide.isHolding === true);
  const paused = useTrace((state) => !state.live.status.running) && !isHeld;
  return (
    <span className={css.status}>
      <b role="status">{ready && paused && 'The run is paused: commands run after you resume it.'}</b>
      <span hidden={ready && paused}>
        Try <code>help</code>. <kbd>`</kbd> enters,{' '}
        <span className={css.keys}>
          <kbd>Esc</kbd> leaves<span> the terminal</span>
        </span>
      </span>
    </span>
  );
}
