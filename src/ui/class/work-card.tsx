import { useState, type ReactNode } from 'react';
import { RunDownloads, RunSummary, useSavedRuns } from '../saved-work/saved-work.tsx';
import css from './class.module.css';
import { useHasEnded, WorkList } from './work-list.tsx';

/** The button in the student's bar, and its card. The card opens by itself when the class ends. */
export function WorkCard(): ReactNode {
  const hasEnded = useHasEnded();
  const [choice, choose] = useState({ hasEnded, isOpen: false });
  if (choice.hasEnded !== hasEnded) choose({ hasEnded, isOpen: hasEnded });
  const { isOpen } = choice;
  return (
    <>
      <button type="button" className={css.button} onClick={() => choose({ hasEnded, isOpen: !isOpen })}>
        {isOpen ? 'Hide my work' : 'My work'}
      </button>
      {isOpen && <OpenCard hasEnded={hasEnded} />}
    </>
  );
}

/** Only an open card reads the runs. */
function OpenCard({ hasEnded }: { readonly hasEnded: boolean }): ReactNode {
  const { runs, problem } = useSavedRuns();
  if (runs === undefined) return null;
  const rows = runs.map((saved) => (
    <li key={saved.id}>
      <RunSummary saved={saved} />
      <RunDownloads saved={saved} look={css.button} />
    </li>
  ));
  return (
    <div className={css.card}>
      {problem !== undefined && <p className={css.trouble}>{`Browser storage is blocked: ${problem}`}</p>}
      <WorkList runs={rows} hasEnded={hasEnded} otherwise={<p>You have no saved work yet.</p>} />
    </div>
  );
}
