import { useEffect, useState, type ReactNode } from 'react';
import { usePage, useRun, useView } from '../session/use-run.ts';
import css from '../widgets/keeping.module.css';
import { complain } from '../widgets/modal.tsx';
import { isSnapshot } from './is-snapshot.ts';
import { addLabFiles } from './lab-files.ts';
import { droppedFiles, takeFiles, type Picked } from './user-files.ts';

interface Props {
  /** It gets the files in place of the laptop. */
  readonly take: ((files: Promise<Picked[]>) => Promise<void>) | undefined;
}

/** The whole page takes dropped files. Otherwise, the browser would leave the page to show them. */
export function DropZone({ take }: Props): ReactNode {
  const page = usePage();
  const run = useRun();
  const [isOver, setOver] = useState(false);
  useEffect(() => {
    const route = async (files: Promise<Picked[]>): Promise<void> => {
      const isForLab = run.view.getState().dialog === 'lab-start';
      if (take === undefined) return isForLab ? addLabFiles(run, await files) : takeFiles(page, run, await files);
      if (!(await files.then(isSnapshot, () => false))) return take(files);
      (await import('../drill/open-drill.ts')).closeDrill();
      return takeFiles(page, run, await files);
    };
    const listen = (event: DragEvent): void => {
      const { type, dataTransfer, relatedTarget } = event;
      if (dataTransfer?.types.includes('Files') !== true) return;
      event.preventDefault();
      event.stopPropagation();
      setOver(type === 'dragover' || (type === 'dragleave' && relatedTarget !== null));
      if (type !== 'drop') return;
      route(droppedFiles(dataTransfer)).catch((error: unknown) => complain(run, error));
    };
    const listening = new AbortController();
    for (const type of ['dragover', 'dragleave', 'drop'] as const)
      addEventListener(type, listen, { capture: true, signal: listening.signal });
    return () => listening.abort();
  }, [page, run, take]);
  // That dialog has a target of its own.
  const opensSnapshot = useView((view) => view.dialog === 'snapshot');
  return (
    isOver &&
    !opensSnapshot && (
      <div className={css.drop} data-drop>
        {take
          ? 'Drop manifests to run a drill on them'
          : 'Drop files or folders to copy them to the laptop. Snapshots, recordings, lessons, homework and progress files will open.'}
      </div>
    )
  );
}
