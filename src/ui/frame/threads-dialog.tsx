import type { ReactNode } from 'react';
import type { WorkersState } from '../../sim/placement/relay.ts';
import { chooseThreads, usesWorkers, useThreadChoice, type ThreadChoice } from '../session/threads.ts';
import { usePage, useRun, useRunState, useTrace } from '../session/use-run.ts';
import css from '../widgets/app.module.css';
import { closeDialog, complain, Modal } from '../widgets/modal.tsx';
import own from './threads-dialog.module.css';

/** Says where the cluster runs, and lets the user choose between Web Workers and one thread. */
export function ThreadsDialog(): ReactNode {
  const { hub } = usePage();
  const run = useRun();
  const chosen = useThreadChoice();
  const placement = useTrace((state) => state.live.status.placement);
  const threads = useTrace((state) => state.live.status.threads);
  const workers = useRunState((state) => state.workers);
  const choices: readonly (readonly [ThreadChoice, string, string])[] = [
    ['automatic', 'Automatic', `This device uses ${usesWorkers('automatic') ? 'Web Workers' : 'one thread'}.`],
    ['workers', 'Web Workers', 'Components run separately, as in a real cluster. This needs much more memory.'],
    ['one', 'One thread', 'For phones, tablets and computers with little memory.'],
  ];
  const choose = (choice: ThreadChoice): void => {
    chooseThreads(choice);
    hub?.allowWorkers(usesWorkers(choice)).catch((error: unknown) => complain(run, error));
  };
  return (
    <Modal title="Threads">
      <p role="status" className={own.now}>
        <b>
          {placement === 'in-thread'
            ? 'The cluster is running in one thread.'
            : `The cluster is running in ${threads} Web Workers.`}
        </b>{' '}
        {outlook(workers, placement === 'in-thread')}
      </p>
      <div role="radiogroup" aria-label="Threads" className={own.choices}>
        {choices.map(([choice, name, text]) => (
          <label key={choice}>
            <input type="radio" name="threads" checked={choice === chosen} onChange={() => choose(choice)} />
            <span>
              <b>{name}</b> {text}
            </span>
          </label>
        ))}
      </div>
      <p>Your choice does not change what happens in the cluster.</p>
      <div className={css.row}>
        {(workers?.kind === 'off' || workers?.kind === 'failed') && usesWorkers(chosen) && (
          <button type="button" className={css.button} onClick={() => choose(chosen)}>
            Start the workers
          </button>
        )}
        <button type="button" className={css.button} onClick={() => closeDialog(run)}>
          Close
        </button>
      </div>
    </Modal>
  );
}

function outlook(workers: WorkersState | undefined, isInThread: boolean): string {
  switch (workers?.kind) {
    case undefined:
      return "It can't switch mid-run, so your choice applies to the next cluster.";
    case 'off':
      return isInThread ? '' : 'It will switch to one thread when it resumes.';
    case 'rerunning':
      return `Web Workers are replaying the run before they take over: ${workers.percent}% done.`;
    case 'failed':
      return workers.reason;
    case 'waiting':
    case 'following':
      return isInThread
        ? 'Web Workers will take over at normal speed if this computer can keep up.'
        : 'Above normal speed it uses one thread, which is faster.';
  }
}
