import { useEffect, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { defaultTopology, parseTopology } from '../../cluster/topology.ts';
import { humanBytes } from '../../lib/human-bytes.ts';
import type { UserAction } from '../../proof/actions.ts';
import { downloadRun } from '../saved-work/rescue.ts';
import { saveNow, useAutosave } from '../session/autosave.ts';
import { actionsIn, titleOf } from '../session/branches/actions.ts';
import { branchesOf } from '../session/branches/branches.ts';
import { suggestedWorkers } from '../session/memory-guard.ts';
import { messageOf } from '../session/messages.ts';
import type { Page } from '../session/page.ts';
import type { MemoryWarning } from '../session/run-state.ts';
import type { Run } from '../session/run.ts';
import { tabLimit } from '../session/tab-memory.ts';
import { usePage, useRun } from '../session/use-run.ts';
import app from '../widgets/app.module.css';
import { Dialog } from '../widgets/dialog.tsx';
import css from '../widgets/keeping.module.css';
import { openSmallerCluster } from './smaller-cluster.ts';

interface Props {
  readonly warning: MemoryWarning;
  /** False for an exam task, a drill or a student's run, which the user can't replace or rewind. */
  readonly isOwnRun: boolean;
}

const MAIN = `${app.button} ${app.main}`;

export function MemoryDialog(props: Props): ReactNode {
  return props.warning.isBeforeStart ? <TooLarge {...props} /> : <AlmostFull {...props} />;
}

function limitText(): string {
  const { bytes, source } = tabLimit();
  if (source === 'crash') return `this tab seems to have crashed at about ${humanBytes(bytes)}`;
  return `this tab ${source === 'assumed' ? 'probably has' : 'has'} at most ${humanBytes(bytes)}`;
}

function TooLarge({ warning }: Props): ReactNode {
  const page = usePage();
  const run = useRun();
  const topology = parseTopology(run.options.topology);
  const sizes = new Set([defaultTopology.workers, Math.max(defaultTopology.workers, suggestedWorkers(topology))]);
  const shrink = (workers: number): void => {
    warning.answer(false);
    openSmallerCluster(page, run, workers);
  };
  return (
    <Dialog
      title="This cluster may not fit in memory"
      className={app.dialog}
      close={() => shrink(defaultTopology.workers)}
    >
      <p>{`${topology.workers.toLocaleString('en')} workers need about ${humanBytes(warning.bytes)}, and ${limitText()}. If memory runs out, the tab will crash.`}</p>
      {run.options.recording !== undefined && <p>A smaller cluster starts without the recorded actions.</p>}
      <div className={css.buttons}>
        {[...sizes].map((workers, index) => (
          <button
            key={workers}
            type="button"
            className={index === 0 ? MAIN : app.button}
            onClick={() => shrink(workers)}
          >
            {`Use ${workers.toLocaleString('en')} workers`}
          </button>
        ))}
        <button type="button" className={app.button} onClick={() => warning.answer(true)}>
          Start anyway
        </button>
      </div>
    </Dialog>
  );
}

function AlmostFull({ warning, isOwnRun }: Props): ReactNode {
  const page = usePage();
  const run = useRun();
  const { work } = run;
  // The trace tells where each command began, and its last part arrives after the pause.
  useStore(run.trace, ({ live }) => live.status.now);
  const lastChange = isOwnRun
    ? actionsIn(run).findLast(({ at, isReadOnly }) => !isReadOnly && at > work.setUpUntil)
    : undefined;
  const isAutosaved = useAutosave(({ id }) => id !== undefined) && isOwnRun && work.state.getState().actions > 0;
  const [saved, setSaved] = useState('');
  useEffect(() => {
    if (!isAutosaved) return;
    saveNow().then(
      () => setSaved('Your run and your files are saved in this browser.'),
      (error: unknown) => setSaved(`Your run isn't saved, so download it. ${messageOf(error)}`),
    );
  }, [isAutosaved]);
  const undo = (action: UserAction): void => {
    warning.answer(false);
    void goBackBefore(page, run, action);
  };
  return (
    <Dialog title="Paused: memory is almost full" className={app.dialog} close={() => warning.answer(false)}>
      {/* The dialog can interrupt typing, so the focus must not start on a button. */}
      <p
        tabIndex={0}
      >{`The cluster uses an estimated ${humanBytes(warning.bytes)}, and ${limitText()}. If it keeps growing, the tab will crash.`}</p>
      <p role="status">{saved}</p>
      {lastChange !== undefined && (
        <p>
          Undo goes back to before <code translate="no">{titleOf(lastChange)}</code> and keeps this run as a branch.
        </p>
      )}
      <div className={css.buttons}>
        {lastChange !== undefined && (
          <button type="button" className={MAIN} onClick={() => undo(lastChange)}>
            Undo
          </button>
        )}
        <button type="button" className={app.button} onClick={() => void downloadRun(page)}>
          Download the run
        </button>
        <button type="button" className={app.button} onClick={() => warning.answer(false)}>
          Stay paused
        </button>
        <button type="button" className={app.button} onClick={() => warning.answer(true)}>
          Continue anyway
        </button>
      </div>
    </Dialog>
  );
}

async function goBackBefore(page: Page, run: Run, action: UserAction): Promise<void> {
  const { replaying, endReplay } = run.state.getState();
  if (replaying) {
    endReplay?.();
    await page.state.getState().started?.ready;
  }
  const branches = branchesOf(page);
  const full = branches.get(branches.state.getState().shown);
  const text = titleOf(action);
  void branches.start({ at: action.at, name: `before: ${text}` }, `Back before: ${text}`);
  // A hidden branch usually keeps its memory for a minute.
  full?.sleep();
}
