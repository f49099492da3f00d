// A browser may delete a site's data unless it has promised to keep it.
import type { ReactNode } from 'react';
import { create } from 'zustand';
import { useProgress } from './progress.ts';
import { useWrites } from '../session/saved-runs.ts';
import { useView } from '../session/use-run.ts';
import app from '../widgets/app.module.css';
import css from '../widgets/keeping.module.css';
import { recall, remember } from '../base/remembered.ts';

const ASKED_AT = 'persistence-asked-at';
const WARNED = 'persistence-warned';
/** Milliseconds. Firefox shows a prompt each time. Other browsers decide alone, and may agree after more visits. */
const ASK_INTERVAL = 7 * 24 * 3_600_000;

export const DELETION = "Safari does this if you don't visit for seven days.";

interface Persistence {
  /** The browser has not promised to keep the data. */
  readonly isAtRisk: boolean;
  readonly showsCard: boolean;
}

export const usePersistence = create<Persistence>()(() => ({ isAtRisk: false, showsCard: false }));

/** Plain http has no `navigator.storage`, and a blocked storage throws. The page then says that the work is at risk. */
async function isGranted(method: 'persist' | 'persisted'): Promise<boolean> {
  try {
    return await navigator.storage[method]();
  } catch {
    return false;
  }
}

/** Asks when the user first has work to lose. Returns a function that ends the watch. */
export function watchWork(): () => void {
  void isGranted('persisted').then((isKept) => usePersistence.setState({ isAtRisk: !isKept }));
  const stops = [
    useWrites.subscribe(askToPersist),
    useProgress.subscribe((now, before) => now.lessons !== before.lessons && askToPersist()),
  ];
  return () => stops.forEach((stop) => stop());
}

let hasAsked = false;

export async function askToPersist(): Promise<void> {
  if (hasAsked || Date.now() - Number(recall(ASKED_AT) ?? 0) < ASK_INTERVAL) return;
  hasAsked = true;
  remember(ASKED_AT, String(Date.now()));
  const isAtRisk = !(await isGranted('persist'));
  // Only WebKit deletes data because time has passed. The other browsers do so when the disk is full.
  const showsCard = isAtRisk && navigator.vendor.startsWith('Apple') && recall(WARNED) === undefined;
  usePersistence.setState({ isAtRisk, showsCard });
}

/** It does not return after the user has closed it. */
export function PersistenceCard(): ReactNode {
  const set = useView((view) => view.set);
  const showsCard = usePersistence((state) => state.showsCard);
  if (!showsCard) return null;
  const close = (): void => {
    remember(WARNED, 'true');
    usePersistence.setState({ showsCard: false });
  };
  return (
    <section className={css.card} aria-label="This browser may delete your work">
      <h2 aria-live="polite">This browser may delete your work</h2>
      <p>{DELETION} Before you leave, download your runs under Saved runs, and your progress under Lessons.</p>
      <div className={css.buttons}>
        <button
          type="button"
          className={app.button}
          onClick={() => {
            close();
            set({ dialog: 'saved' });
          }}
        >
          Saved runs
        </button>
        <button type="button" className={app.button} onClick={close}>
          Close
        </button>
      </div>
    </section>
  );
}
