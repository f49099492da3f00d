import { createContext, use, useEffect, useRef, useState, type ReactNode } from 'react';
import { isPhoneNow } from '../widgets/panes/phone.ts';
import css from './lesson.module.css';

/** The language of the open lesson's own texts. */
export const Language = createContext<string | undefined>(undefined);

interface ButtonProps {
  readonly onClick: () => void;
  readonly isMain?: boolean;
  /** It stands at the right end of its row. */
  readonly isLast?: boolean;
  readonly children: ReactNode;
}

export function Button({ onClick, isMain = false, isLast = false, children }: ButtonProps): ReactNode {
  const className = [css.button, isMain && css.main, isLast && css.last].filter(Boolean).join(' ');
  return (
    <button type="button" className={className} data-pane-entry={isMain || undefined} onClick={onClick}>
      {children}
    </button>
  );
}

/** The text of commands. A browser would break a line between the dashes of a flag and its name. */
export function CommandText({ text }: { readonly text: string }): ReactNode {
  return text.split(/(?<=\s)(-\S+)/).map((part, i) =>
    i % 2 === 0 ? (
      part
    ) : (
      <span key={i} className={css.flag}>
        {part}
      </span>
    ),
  );
}

interface SheetProps {
  readonly title: string;
  /** The title comes from the page, and not from the lesson. */
  readonly isOurs?: boolean;
  readonly buttons?: ReactNode;
  /** A change scrolls to the end, where new text appears. */
  readonly news?: string;
  readonly children: ReactNode;
}

/** One page of a lesson: a text that scrolls, and buttons that stay in view. */
export function Sheet({ title, isOurs = false, buttons, news, children }: SheetProps): ReactNode {
  const lang = use(Language);
  const text = useRef<HTMLDivElement>(null);
  const end = useRef<HTMLElement>(null);
  const shown = useRef(news);
  const [hasMore, setHasMore] = useState(false);
  useEffect(() => {
    const look = (entries: IntersectionObserverEntry[]): void => setHasMore(entries.at(-1)?.isIntersecting === false);
    const observer = new IntersectionObserver(look, { root: text.current, rootMargin: '16px' });
    if (end.current !== null) observer.observe(end.current);
    return () => observer.disconnect();
  }, []);
  useEffect(() => {
    // The button that had the focus has gone with the last page. A learner who types keeps the keyboard.
    if (document.activeElement === document.body && navigator.userActivation?.hasBeenActive)
      text.current?.focus({ preventScroll: true });
  }, []);
  useEffect(() => {
    // A long text must not hide the question, its options or its button.
    const form = text.current?.querySelector('form');
    // On a phone, that would scroll past the text that the question is about.
    if (!form || isPhoneNow()) return undefined;
    const observer = new ResizeObserver(() => form.scrollIntoView({ block: 'nearest' }));
    observer.observe(form);
    return () => observer.disconnect();
  }, []);
  useEffect(() => {
    if (shown.current !== news) text.current?.scrollTo({ top: text.current.scrollHeight });
    shown.current = news;
  }, [news]);
  return (
    <>
      <div
        ref={text}
        className={css.text}
        role="group"
        aria-label="step"
        aria-description={title}
        tabIndex={0}
        data-pane
      >
        {title !== '' && <h3 lang={isOurs ? undefined : lang}>{title}</h3>}
        {children}
        <i ref={end} className={css.end} />
      </div>
      {hasMore && (
        <div className={css.more}>
          <button type="button" onClick={() => text.current?.scrollBy({ top: text.current.clientHeight * 0.8 })}>
            More below
          </button>
        </div>
      )}
      {buttons !== undefined && (
        <div className={css.buttons} role="group" aria-label="lesson buttons" data-pane>
          {buttons}
        </div>
      )}
    </>
  );
}
