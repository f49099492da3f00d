import type { ReactNode } from 'react';
import type { Named } from '../../proof/actions.ts';
import { useIsPageRun } from '../session/use-page-run.ts';
import { usePage, useRun } from '../session/use-run.ts';
import css from './why.module.css';

/** Compares the shown run with one that lacks one of the user's actions. */
export function WithoutButton({ action, text }: { readonly action: Named; readonly text: string }): ReactNode {
  const page = usePage();
  const run = useRun();
  const compare = async (): Promise<void> =>
    (await import('../what-if/compare-runs.ts')).compareWithout(page, run, action);
  if (!useIsPageRun()) return null;
  return (
    <button
      type="button"
      className={css.button}
      title={`Replays the run without this action: ${text}`}
      onClick={() => void compare()}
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
    const { branchesOf } = await import('../session/branches/branches.ts');
    const at = trace.getState().status.now;
    await branchesOf(page).start({
      at,
      inputs: [{ at, kind: 'fault', command }],
      name: `with: ${command}`,
      running: true,
    });
  };
  if (!useIsPageRun()) return null;
  return (
    <button type="button" className={css.button} title={`fault ${command}`} onClick={() => void start()}>
      Try it in a branch
    </button>
  );
}
