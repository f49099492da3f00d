import { useEffect, useRef, useState, type ReactNode } from 'react';
import LICENSE from '/LICENSE?raw';
import appCss from '../widgets/app.module.css';
import { download } from '../base/save-file.ts';
import { closeDialog, Modal } from '../widgets/modal.tsx';
import { Markdown, type LinkAction } from '../widgets/markdown.tsx';
import { useRun } from '../session/use-run.ts';
import { singleFile } from '../base/single-file.ts';
import css from './help.module.css';
import { CHANGELOG, PAGES, pictureOf, placeOf, SECTIONS, type Place } from './pages.ts';

const STARTS: Readonly<Record<string, readonly Place[]>> = {
  changes: [CHANGELOG],
  'drill-help': [{ file: 'drills.md' }],
};

/** Shows the pages of docs/. */
export function HelpDialog(): ReactNode {
  const run = useRun();
  const [places, setPlaces] = useState(STARTS[run.view.getState().dialog ?? ''] ?? []);
  const place = places.at(-1);
  const page = PAGES.find(({ file }) => file === place?.file) ?? PAGES[0];
  const article = useRef<HTMLElement>(null);
  useEffect(() => showHeading(article.current, place?.anchor), [place]);
  if (page === undefined) return null;
  const go = (next: Place): void => setPlaces([...places, next]);
  const actionOf: LinkAction = (href) => {
    const target = placeOf(href, page.file);
    return target && (() => go(target));
  };
  return (
    <Modal title="Help">
      <div className={css.help}>
        <nav aria-label="Pages">
          {SECTIONS.map(({ heading, pages }) => (
            <div key={heading} role="group" aria-label={heading}>
              <strong aria-hidden>{heading}</strong>
              {pages.map(({ file, title }) => (
                <button key={file} type="button" aria-current={file === page.file} onClick={() => go({ file })}>
                  {title}
                </button>
              ))}
            </div>
          ))}
        </nav>
        <article ref={article} aria-label={page.title} tabIndex={0}>
          <Markdown key={page.file} text={page.text} topLevel={3} actionOf={actionOf} pictureOf={pictureOf} />
        </article>
      </div>
      <div className={appCss.row}>
        <button type="button" className={appCss.button} onClick={() => run.view.getState().set({ dialog: 'lessons' })}>
          Take the course
        </button>
        <button type="button" className={appCss.button} onClick={() => void saveLicenses()}>
          Save the licences
        </button>
        {place !== undefined && (
          <button type="button" className={appCss.button} onClick={() => setPlaces(places.slice(0, -1))}>
            Back
          </button>
        )}
        <button type="button" className={appCss.button} onClick={() => closeDialog(run)}>
          Close
        </button>
      </div>
    </Modal>
  );
}

async function saveLicenses(): Promise<void> {
  const read = singleFile?.read ?? (async (path) => (await fetch(path)).text());
  const others = await Promise.all(['fonts/LICENSE.txt', 'licenses.txt'].map(read));
  download('licenses.txt', ['# Kubarium', LICENSE, '# Fonts', ...others].join('\n\n'), 'text/plain');
}

/** The heading also takes the focus, because the link that had it is gone. */
function showHeading(article: HTMLElement | null, anchor: string | undefined): void {
  const headings = [...(article?.querySelectorAll<HTMLElement>('[data-anchor]') ?? [])];
  const heading = headings.find(({ dataset }) => dataset['anchor'] === anchor) ?? headings[0];
  heading?.scrollIntoView();
  heading?.focus({ preventScroll: true });
}
