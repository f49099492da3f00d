import { useContext, useEffect, useState, type ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import { CHECK_CONNECTION, listenForErrors, logError, useProblems } from '../session/problems.ts';
import { useUpdate } from '../session/update.ts';
import css from './boundary.module.css';
import { Boundary, noteFailedStyles, ReloadButton, RescueContext, type Rescue } from './boundary.tsx';
import { Notices } from './notice-area.tsx';
import { liveRegion } from '../base/announce.ts';
import { surviveTranslators } from '../base/translators.ts';

/** Draws a page with its last boundary, and with a card for the errors that no panel shows. */
export function renderPage(root: HTMLElement, page: ReactNode, rescue: Rescue = {}): void {
  listenForErrors();
  noteFailedStyles();
  surviveTranslators();
  liveRegion();
  const { download } = rescue;
  const downloadButton = download && (
    <button type="button" onClick={() => void download()}>
      Download the run
    </button>
  );
  createRoot(root, { onCaughtError: logError }).render(
    <RescueContext value={rescue}>
      <Boundary
        part="The page"
        buttons={downloadButton}
        frame={(message) => <main className={css.last}>{message}</main>}
      >
        {page}
      </Boundary>
      <Problems>{downloadButton}</Problems>
    </RescueContext>,
  );
}

function Problems({ children }: { readonly children: ReactNode }): ReactNode {
  const { save } = useContext(RescueContext);
  const update = useUpdate();
  const [isDismissed, setDismissed] = useState(false);
  // Each new failure starts another check, and the offer comes back with its result.
  useEffect(() => useUpdate.subscribe(() => setDismissed(false)), []);
  const offersUpdate = update === 'available' && !isDismissed;
  const problems = useProblems().filter(({ text }) => update === 'none' || text !== CHECK_CONNECTION);
  if (problems.length === 0 && !offersUpdate) return null;
  const close = (): void => {
    useProblems.setState([], true);
    setDismissed(true);
  };
  return (
    <Notices>
      <section className={css.problems} role="alert" aria-label="errors of the page">
        {offersUpdate && (
          <p>
            <b>A new version of Kubarium is available.</b> This tab can no longer load parts of the old one.{' '}
            {save !== undefined && 'Your run and files will still be there after you reload.'}
          </p>
        )}
        {problems.map(({ text, detail }) => (
          <p key={text}>
            {text} <code translate="no">{detail}</code>
          </p>
        ))}
        <div>
          {children}
          <ReloadButton />
          <button type="button" onClick={close}>
            Close
          </button>
        </div>
      </section>
    </Notices>
  );
}
