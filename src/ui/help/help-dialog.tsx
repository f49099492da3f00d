import { useEffect, useRef, useState, type ReactNode } from 'react';
import LICENSE from '/LICENSE?raw';
import appCss from '../widgets/app.module.css';
import { download } from '../base/save-file.ts';
import { closeDialog, Modal } from '../widgets/modal.tsx';
import { Markdown, type LinkAction } from '../widgets/markdown.tsx';
import { useRun } from '../session/use-run.ts';
import { singleFile } from '../base/single-file.ts';
import css from './help.module.css';
import { HelpSearch } from './help-search.tsx';
import { CHANGELOG, PAGES, pictureOf, placeOf, SECTIONS, type Place } from './pages.ts';
import { bestMatch } from './search.ts';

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
  const [isSearching, setSearching] = useState(false);
  useEffect(() => showPlace(article.current, place), [place]);
  if (page === undefined) return null;
  const visit = (visited: readonly Place[]): void => {
    setPlaces(visited);
    setSearching(false);
  };
  const go = (next: Place): void => visit([...places, next]);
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
        <div className={css.reader}>
          <HelpSearch isOpen={isSearching} setOpen={setSearching} go={go} />
          <article ref={article} aria-label={page.title} tabIndex={0} hidden={isSearching}>
            <Markdown key={page.file} text={page.text} topLevel={3} actionOf={actionOf} pictureOf={pictureOf} />
          </article>
        </div>
      </div>
      <div className={appCss.row}>
        <button type="button" className={appCss.button} onClick={() => run.view.getState().set({ dialog: 'lessons' })}>
          Take the course
        </button>
        <button type="button" className={appCss.button} onClick={() => void saveLicenses()}>
          Save the licences
        </button>
        {place !== undefined && (
          <button type="button" className={appCss.button} onClick={() => visit(places.slice(0, -1))}>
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
function showPlace(article: HTMLElement | null, { anchor, repeat = 0, words }: Partial<Place> = {}): void {
  const headings = [...(article?.querySelectorAll<HTMLElement>('[data-anchor]') ?? [])];
  const heading = headings.filter(({ dataset }) => dataset['anchor'] === anchor)[repeat] ?? headings[0];
  heading?.scrollIntoView();
  heading?.focus({ preventScroll: true });
  article?.querySelector('[data-found]')?.removeAttribute('data-found');
  if (heading !== undefined && words !== undefined) showMatch(heading, words);
}

/** A section can be longer than the dialog, so this marks its best match and scrolls to it. */
function showMatch(heading: HTMLElement, words: readonly string[]): void {
  if (words.every((word) => heading.textContent.toLowerCase().includes(word))) return;
  const blocks: Element[] = [];
  for (let next = heading.nextElementSibling; next?.matches('[data-anchor]') === false; next = next.nextElementSibling)
    blocks.push(...(next.matches('ul, ol, table') ? next.querySelectorAll('li, tbody tr') : [next]));
  const match = bestMatch(blocks, ({ textContent }) => textContent, words);
  match?.setAttribute('data-found', '');
  match?.scrollIntoView({ block: 'nearest' });
}
