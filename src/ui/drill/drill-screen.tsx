import { useEffect, useState, type ReactNode } from 'react';
import { markdownOf } from '../../drill/report/markdown.ts';
import { Logo } from '../base/icons.tsx';
import { useRun, useView } from '../session/use-run.ts';
import app from '../widgets/app.module.css';
import { useModal } from '../widgets/use-modal.ts';
import { ChooseManifests } from './choose-manifests.tsx';
import { useDrill } from './drill-store.ts';
import css from './drill.module.css';
import { EditManifests } from './edit-manifests.tsx';
import { closeDrill } from './open-drill.ts';
import { CopyReport, WatchedBar } from './parts.tsx';
import { ResultScreen } from './result-screen.tsx';
import { ShareSheet } from './share-sheet.tsx';

const UNSAVED =
  'This browser has no room for these manifests. Delete earlier ones, or save the files before you leave the page.';

export function DrillScreen(): ReactNode {
  const watched = useDrill((state) => state.watched);
  return watched === undefined ? <Screen /> : <WatchedBar {...watched} back="Back to the drill" />;
}

function Screen(): ReactNode {
  const { screen, work, problem, isUnsaved, hasWatched } = useDrill();
  const { ref: element, onCancel, onClose } = useModal(closeDrill);
  const isCovered = useView((view) => view.dialog !== undefined);
  useEffect(() => {
    element.current?.querySelector<HTMLElement>(hasWatched ? '[aria-current=true] [data-watch]' : 'h2')?.focus();
  }, [element, hasWatched]);
  // A pressed button often goes away. Without a focus, keys would reach the hidden cluster.
  useEffect(() => {
    if (!isCovered && document.activeElement === document.body) element.current?.querySelector('h2')?.focus();
  });
  const alert = problem ?? (isUnsaved ? UNSAVED : undefined);
  return (
    <dialog ref={element} className={css.screen} aria-label="Drill" tabIndex={-1} onCancel={onCancel} onClose={onClose}>
      <ScreenBar close={() => element.current?.close()} />
      <div className={css.body}>
        {alert !== undefined && (
          <p className={app.problem} role="alert">
            {alert}
          </p>
        )}
        {work === undefined || screen === 'choose' ? (
          <ChooseManifests />
        ) : screen === 'edit' || work.attempt === undefined ? (
          <EditManifests key={work.id} work={work} />
        ) : (
          <ResultScreen work={work} attempt={work.attempt} />
        )}
      </div>
    </dialog>
  );
}

function ScreenBar({ close }: { readonly close: () => void }): ReactNode {
  const { view } = useRun();
  const { screen, work, host } = useDrill();
  const [isSharing, setSharing] = useState(false);
  const attempt = screen === 'result' ? work?.attempt : undefined;
  const finished = attempt?.status === 'done' ? attempt.result : undefined;
  return (
    <header className={css.bar}>
      <b>
        <Logo className={css.logo} /> Kubarium
      </b>
      <button type="button" className={css.back} onClick={close}>
        ‹ Back to the {host === undefined ? 'cluster' : 'lesson'}
      </button>
      {work !== undefined && screen !== 'choose' && (
        <>
          {finished && <CopyReport markdown={() => markdownOf(finished)} />}
          <button type="button" onClick={() => useDrill.setState({ screen: 'choose', problem: undefined })}>
            New drill
          </button>
          <button type="button" onClick={() => setSharing(true)}>
            Share
          </button>
          {isSharing && <ShareSheet input={(attempt ?? work).input} close={() => setSharing(false)} />}
        </>
      )}
      <button type="button" onClick={() => view.getState().set({ dialog: 'drill-help' })}>
        Help
      </button>
    </header>
  );
}
