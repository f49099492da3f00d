import type { ReactNode } from 'react';
import type { Named } from '../../proof/actions.ts';
import { usePage, useRun } from '../session/use-run.ts';
import css from './why.module.css';

const load = () => import('../session/branches/branches.ts');

/** Runs a branch without one of the user's actions, and compares it with the shown one. */
export function WithoutButton({ action, text }: { readonly action: Named; readonly text: string }): ReactNode {
  const page = usePage();
  return (
    <button
      type="button"
      className={css.button}
      title={`Replays the run in a branch without this action: ${text}`}
      onClick={() => void load().then(({ branchesOf }) => branchesOf(page).without(action))}
    >
      Without it?
    </button>
  );
}

/** Starts a branch with a fault at the shown moment. */
export function TrialButton({ command }: { readonly command: string }): ReactNode {
  const page = usePage();
  const { trace } = useRun();
  const start = async (): Promise<void> => {
    const { branchesOf } = await load();
    const at = trace.getState().status.now;
    await branchesOf(page).start({
      at,
      inputs: [{ at, kind: 'fault', command }],
      name: `with: ${command}`,
      running: true,
    });
  };
  return (
    <button type="button" className={css.button} title={`fault ${command}`} onClick={() => void start()}>
      Try it in a branch
    </button>
  );
}
