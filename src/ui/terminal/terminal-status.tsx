import { useEffect, useState, type ReactNode } from 'react';
import { useIsUntouched, useRunState, useTrace, useView } from '../session/use-run.ts';
import { useGuide } from '../stores/guide.ts';
import { isPast } from '../stores/trace-store.ts';
import { isGuided } from '../stores/view-store.ts';
import css from './terminal.module.css';

const PAUSED = 'The run is paused: commands run after you resume it.';
const PAUSED_IN_LESSON = 'The run is paused: a command resumes it.';

/** Milliseconds. A run pauses briefly as it starts and between a lesson's steps, which isn't worth announcing. */
const BRIEF = 1_000;

function useLasting(isOn: boolean): boolean {
  const [hasLasted, setHasLasted] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setHasLasted(isOn), isOn ? BRIEF : 0);
    return () => clearTimeout(timer);
  }, [isOn]);
  return isOn && hasLasted;
}

/** Says what becomes of typed lines, and how the keyboard enters and leaves the terminal. */
export function TerminalStatus(): ReactNode {
  const ready = useRunState((run) => run.session !== undefined);
  const isHeld = useGuide((guide) => guide.isHolding === true);
  const pause = useGuide(({ isOpen }) => (isOpen ? PAUSED_IN_LESSON : PAUSED));
  const isSkipping = useRunState(({ skipping }) => skipping);
  const paused = useLasting(useTrace((state) => !state.live.status.running) && ready && !isHeld && !isSkipping);
  const guided = useView(isGuided);
  const past = useTrace(isPast) && !guided;
  const isReadOnly = useRunState((run) => run.isReadOnly === true);
  const note = past || isReadOnly ? 'A command starts a branch here.' : paused ? pause : '';
  const isUntouched = useIsUntouched();
  return (
    <span className={css.status}>
      <b role="status">{ready && note}</b>
      <span hidden={ready && note !== ''} className={isUntouched ? css.onFocus : undefined}>
        Try <code translate="no">help</code>. <kbd translate="no">`</kbd> enters,{' '}
        <span className={css.keys}>
          <kbd translate="no">Esc</kbd> leaves<span> the terminal</span>
        </span>
      </span>
    </span>
  );
}
