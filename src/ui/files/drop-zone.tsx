import { useEffect, useState, type ReactNode } from 'react';
import { usePage, useRun } from '../session/use-run.ts';
import css from '../widgets/keeping.module.css';
import { complain } from '../widgets/modal.tsx';
import { droppedFiles, takeFiles } from './user-files.ts';

/** The whole page takes dropped files. Otherwise, the browser would leave the page to show them. */
export function DropZone(): ReactNode {
  const page = usePage();
  const run = useRun();
  const [isOver, setOver] = useState(false);
  useEffect(() => {
    const listen = (event: DragEvent): void => {
      const { type, dataTransfer, relatedTarget } = event;
      if (dataTransfer?.types.includes('Files') !== true) return;
      event.preventDefault();
      event.stopPropagation();
      setOver(type === 'dragover' || (type === 'dragleave' && relatedTarget !== null));
      if (type !== 'drop') return;
      droppedFiles(dataTransfer)
        .then((files) => takeFiles(page, run, files))
        .catch((error: unknown) => complain(run, error));
    };
    const listening = new AbortController();
    for (const type of ['dragover', 'dragleave', 'drop'] as const)
      addEventListener(type, listen, { capture: true, signal: listening.signal });
    return () => listening.abort();
  }, [page, run]);
  return (
    isOver && (
      <div className={css.drop}>
        Drop files or folders for the laptop, or a recording, a lesson, homework or your progress to open it
      </div>
    )
  );
}
