import type { ReactNode } from 'react';
import { duration } from '../../observe/selectors/time-text.ts';
import { useRun, useTrace } from '../session/use-run.ts';
import { isOlderThanPackets } from '../stores/past.ts';
import { isPast } from '../stores/trace-store.ts';
import css from './timeline.module.css';

/** Says that the page shows an earlier moment, and how far behind the present it is. */
export function PastNote(): ReactNode {
  const run = useRun();
  const past = useTrace(isPast);
  const replaying = useTrace((state) => state.status.running);
  const behind = useTrace((state) => duration(state.live.status.now - state.status.now));
  const paused = useTrace((state) => !state.live.status.running);
  const packets = useTrace((state) => !isOlderThanPackets(state.live.model, state.status.now));
  if (!past) return null;
  return (
    <div className={css.past} role="group" aria-label="the past">
      <span
        title={`${paused ? 'The live cluster is paused.' : 'The live cluster is still running.'}${packets ? '' : ' Packets from this moment are no longer stored.'}`}
      >
        {replaying && <span data-optional>replaying, </span>}
        {behind} ago
        {!packets && <span data-optional> · no packets</span>}
      </span>
      <button type="button" onClick={run.playhead.backToNow} aria-keyshortcuts="Escape">
        Back to now
      </button>
    </div>
  );
}
