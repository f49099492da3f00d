import { useReducer, useRef, type ReactNode } from 'react';
import { parseHeader } from '../../course/header.ts';
import { counted } from '../../observe/selectors/words.ts';
import app from '../widgets/app.module.css';
import css from './dialogs.module.css';
import { earlierDrafts, forgetEarlierDraft } from './draft.ts';

interface Props {
  /** The text in the editor. */
  readonly current: string;
  readonly open: (text: string) => void;
}

/** The drafts that another text has replaced in the editor. */
export function EarlierDrafts({ current, open }: Props): ReactNode {
  const [, readAgain] = useReducer((count: number) => count + 1, 0);
  const list = useRef<HTMLDetailsElement>(null);
  const drafts = earlierDrafts().filter((text) => text !== current);
  if (drafts.length === 0) return null;
  const remove = (text: string, title: string): void => {
    if (!confirm(`Delete the draft “${title}”?`)) return;
    forgetEarlierDraft(text);
    // The list goes with its last draft.
    const next = drafts.length > 1 ? list.current?.firstElementChild : list.current?.nextElementSibling;
    if (next instanceof HTMLElement) next.focus();
    readAgain();
  };
  return (
    <details ref={list} className={css.drafts}>
      <summary>Earlier drafts ({drafts.length})</summary>
      <ul>
        {drafts.map((text) => {
          const title = parseHeader(text)?.title || text.trim().slice(0, 40);
          return (
            <li key={text}>
              <span>
                <b translate="no">{title}</b> <small>{counted(text.length, 'character')}</small>
              </span>
              <button type="button" className={app.button} aria-label={`Open ${title}`} onClick={() => open(text)}>
                Open
              </button>
              <button
                type="button"
                className={app.button}
                aria-label={`Delete ${title}`}
                onClick={() => remove(text, title)}
              >
                Delete
              </button>
            </li>
          );
        })}
      </ul>
    </details>
  );
}
