import { useEffect, useState, type ReactNode } from 'react';
import { markdownOf } from '../../drill/report/markdown.ts';
import type { DrillResult } from '../../drill/result.ts';
import { copyText } from '../base/copy-text.ts';
import { Logo } from '../base/icons.tsx';
import { download } from '../base/save-file.ts';
import { useRun, useView } from '../session/use-run.ts';
import app from '../widgets/app.module.css';
import { useModal } from '../widgets/use-modal.ts';
import { ChooseManifests } from './choose-manifests.tsx';
import { useDrill } from './drill-store.ts';
import css from './drill.module.css';
import { EditManifests } from './edit-manifests.tsx';
import { closeDrill } from './open-drill.ts';
import { DrillButton } from './parts.tsx';
import { ResultScreen } from './result-screen.tsx';
import { ShareSheet } from './share-sheet.tsx';

const UNSAVED =
  'This browser has no room for these manifests. Delete earlier ones, or save the files before you leave the page.';

export function DrillScreen(): ReactNode {
  const watched = useDrill((state) => state.watched);
  if (watched === undefined) return <Screen />;
  return (
    <section className={css.watching} aria-label="Drill run">
      <DrillButton isMain autoFocus onClick={watched.leave}>
        ‹ Back to the drill
      </DrillButton>
      <p title={watched.text}>
        <b>{watched.title}.</b> {watched.text}
      </p>
    </section>
  );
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
          {attempt?.status === 'done' && attempt.result && <CopyReport result={attempt.result} />}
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

/** Without the clipboard, the report becomes a file. */
function CopyReport({ result }: { readonly result: DrillResult }): ReactNode {
  const [said, say] = useState('');
  const copy = (text: string): Promise<void> =>
    copyText(text).then(
      () => say('Copied.'),
      () => {
        download('drill.md', text, 'text/markdown');
        say('Saved as drill.md.');
      },
    );
  return (
    <>
      <small role="status">{said}</small>
      <button type="button" onClick={() => void copy(markdownOf(result))} onBlur={() => say('')}>
        Copy as report
      </button>
    </>
  );
}
