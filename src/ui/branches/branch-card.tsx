import { useEffect, useState, type ReactNode } from 'react';
import app from '../widgets/app.module.css';
import { duration, thousands } from '../../observe/selectors/time-text.ts';
import { useRunState } from '../session/use-run.ts';
import css from './branches.module.css';
import { useBranches, useBranchesState } from './use-branches.ts';

/** Milliseconds. A shorter wait needs no explanation. */
const SHORT_WAIT = 300;
const NOTE_TIMEOUT = 8_000;

/** The wait for a replay has been long enough to show it. */
export function useIsWaiting(): boolean {
  const done = useRunState((state) => (state.isRestoring ? undefined : state.arriving?.done));
  const [slow, setSlow] = useState<unknown>();
  useEffect(() => {
    const timer = setTimeout(setSlow, SHORT_WAIT, done);
    return () => clearTimeout(timer);
  }, [done]);
  return done !== undefined && slow === done;
}

/** Says how the shown branch began, and how far its replay is. */
export function BranchCard(): ReactNode {
  const branches = useBranches();
  const note = useBranchesState((state) => state.note);
  const arriving = useRunState((state) => state.arriving);
  const isWaiting = useIsWaiting();
  const hasArrived = arriving === undefined;
  useEffect(() => {
    if (note === undefined || !hasArrived) return undefined;
    const timer = setTimeout(() => branches.state.setState({ note: undefined }), NOTE_TIMEOUT);
    return () => clearTimeout(timer);
  }, [branches, note, hasArrived]);
  if (note === undefined && !isWaiting) return null;
  return (
    <section className={css.card} aria-label="Branch">
      {note !== undefined && <p>{note}</p>}
      {isWaiting && arriving !== undefined && (
        <div className={css.wait}>
          <span>
            {duration(arriving.now)} of {duration(arriving.until)} · {thousands(arriving.events)} events
          </span>
          <progress aria-label="progress of the branch" value={arriving.now} max={arriving.until} />
          {branches.canGiveUp && (
            <button type="button" className={app.button} aria-keyshortcuts="Escape" onClick={() => branches.giveUp()}>
              Cancel <kbd translate="no">Esc</kbd>
            </button>
          )}
        </div>
      )}
    </section>
  );
}
