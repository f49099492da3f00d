import { useEffect, useState, type ReactNode } from 'react';
import { parseTopology } from '../../cluster/topology.ts';
import { thousands } from '../../observe/selectors/time-text.ts';
import { MAX_MEGABYTES, MAX_NODES, MAX_PODS, SNAPSHOT_COMMAND } from '../../snapshot/input.ts';
import { summarize } from '../../snapshot/summary.ts';
import { copyText } from '../base/copy-text.ts';
import { FilePicker } from '../files/files-dialog.tsx';
import { usePage, useRun, useView } from '../session/use-run.ts';
import app from '../widgets/app.module.css';
import keeping from '../widgets/keeping.module.css';
import { closeDialog, complain, Modal } from '../widgets/modal.tsx';
import { openSnapshot, useReading } from './open-snapshot.ts';
import css from './snapshot.module.css';

export function SnapshotDialog(): ReactNode {
  return useView((view) => view.dialog) === 'snapshot' ? <OpenDialog /> : <SummaryDialog />;
}

function OpenDialog(): ReactNode {
  const run = useRun();
  const reading = useReading((state) => state.reading);
  // Closing the dialog in any way cancels. An unmount alone may be React's rehearsal in development.
  useEffect(
    () => () => void (run.view.getState().dialog !== 'snapshot' && useReading.getState().reading?.cancel()),
    [run],
  );
  return (
    <Modal title="Open your cluster">
      <div className={css.body}>
        <p>See what happens to your own workloads when a node or a zone fails. First, take a read-only snapshot:</p>
        <Command />
        <Files />
        <p className={app.small}>
          Nothing leaves this browser. Kubarium keeps names, labels, images and what the scheduler needs, but never
          environment values, commands, annotations, Secrets or ConfigMaps. It reads JSON, YAML and{' '}
          <code translate="no">kubectl cluster-info dump</code>, up to {MAX_NODES} nodes, {thousands(MAX_PODS)} Pods and{' '}
          {MAX_MEGABYTES} MB.
        </p>
      </div>
      <div className={app.row}>
        <button type="button" className={app.button} onClick={() => (reading ? reading.cancel() : closeDialog(run))}>
          {reading ? 'Cancel' : 'Close'}
        </button>
      </div>
    </Modal>
  );
}

function Command(): ReactNode {
  const run = useRun();
  const [isCopied, setCopied] = useState(false);
  const copy = (): void =>
    void copyText(SNAPSHOT_COMMAND).then(
      () => setCopied(true),
      (error: unknown) => complain(run, error),
    );
  return (
    <div className={css.command}>
      <code translate="no">{SNAPSHOT_COMMAND.split(/(?<=,)/).flatMap((part) => [part, <wbr key={part} />])}</code>
      <button type="button" className={app.button} aria-live="polite" onClick={copy}>
        {isCopied ? 'Copied' : 'Copy'}
      </button>
    </div>
  );
}

function Files(): ReactNode {
  const page = usePage();
  const reading = useReading((state) => state.reading);
  return (
    <div className={css.target}>
      <p role="status">
        {reading ? 'Reading the snapshot…' : 'Then drop cluster.json here. It replaces the current run.'}
      </p>
      <div className={keeping.buttons}>
        <FilePicker label="Choose files" take={(picked) => openSnapshot(page, picked)} />
        <FilePicker label="Choose a folder" take={(picked) => openSnapshot(page, picked)} folder />
      </div>
      {reading && <progress aria-label="Reading the snapshot" value={reading.share} />}
    </div>
  );
}

function SummaryDialog(): ReactNode {
  const page = usePage();
  const tryAll = async () => (await import('../drill/try-every-fault.ts')).tryEveryFault(page);
  const run = useRun();
  const [summary] = useState(() => {
    const { machines = [], snapshot } = parseTopology(run.options.topology);
    return snapshot && summarize(machines, snapshot);
  });
  return (
    <Modal title="Snapshot summary">
      <div className={css.body}>
        <p className={css.loaded}>{summary?.loaded}</p>
        <div className={css.notes} role="region" aria-label="Notes" tabIndex={0}>
          {summary?.sections.map(({ title, notes }) => (
            <section key={title}>
              <h3>{title}</h3>
              <ul>
                {notes.map((note, index) => (
                  <li key={index}>{note}</li>
                ))}
              </ul>
            </section>
          ))}
        </div>
      </div>
      <div className={app.row}>
        <button type="button" className={`${app.button} ${app.main}`} onClick={() => closeDialog(run)}>
          Show the cluster
        </button>
        <button type="button" className={app.button} onClick={() => void tryAll()}>
          Try every node and zone
        </button>
      </div>
    </Modal>
  );
}
