import type { ReactNode } from 'react';
import app from '../widgets/app.module.css';
import css from '../widgets/keeping.module.css';
import { chooseOffline, useOfflineCopy, type OfflineCopy } from './offline.ts';

/** A browser test compares it with the build. */
const SIZE = '22\u00a0MB';

/** The question on a small device, and with Save-Data. */
export function OfflineCard(): ReactNode {
  const { last, isWanted, pace } = useOfflineCopy();
  if (isWanted !== undefined || pace === 'waiting' || last?.state !== 'loaded') return null;
  return (
    <section className={css.card} aria-label="Keep Kubarium for offline use?">
      <h2 aria-live="polite">Keep Kubarium for offline use?</h2>
      <p>This downloads up to {SIZE} in the background. You can change this later under Saved runs.</p>
      <div className={css.buttons}>
        <button type="button" className={`${app.button} ${app.main}`} onClick={() => chooseOffline(true)}>
          Keep it
        </button>
        <button type="button" className={app.button} onClick={() => chooseOffline(false)}>
          No, thanks
        </button>
      </div>
    </section>
  );
}

export function OfflineChoice(): ReactNode {
  const copy = useOfflineCopy();
  const { last, isWanted, pace } = copy;
  if (last === undefined) return null;
  const isHurried = pace === 'hurried' && last.state === 'loaded';
  return (
    <section className={css.choice} aria-label="Offline use">
      <label>
        <input type="checkbox" checked={isWanted === true} onChange={({ target }) => chooseOffline(target.checked)} />
        Keep all of Kubarium for offline use (up to {SIZE})
      </label>
      <p role="status">{textOf(copy)}</p>
      {last.state !== 'whole' && (
        <div className={css.buttons}>
          <button
            type="button"
            className={app.button}
            disabled={isHurried}
            onClick={() => chooseOffline(true, 'hurried')}
          >
            Keep it now
          </button>
          {isWanted === true && <progress aria-label="progress of the offline copy" value={last.part} />}
        </div>
      )}
    </section>
  );
}

function textOf({ last, isWanted, pace }: OfflineCopy): string {
  if (last?.state === 'whole') return 'All of Kubarium is available offline.';
  if (last?.state === 'failed') return "The download stopped because the server isn't responding or storage is full.";
  if (isWanted !== true) return 'This browser keeps only the parts that you use.';
  return pace === 'hurried' ? 'Downloading the rest now.' : 'The rest will download within ten minutes.';
}
