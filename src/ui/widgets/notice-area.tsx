import { useEffect, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { create } from 'zustand';
import css from './app.module.css';

const useArea = create<HTMLElement | null>()(() => null);
const setArea = (area: HTMLElement | null): void => useArea.setState(area, true);

/** The place for cards that appear unasked. It lies over the dock, or has a row of its own without one, so it never covers the map. */
export function NoticeArea({ isOverDock = false }: { readonly isOverDock?: boolean }): ReactNode {
  const area = useArea();
  useEffect(() => (area === null || isOverDock ? undefined : holdWhilePressed(area)), [area, isOverDock]);
  return <div ref={setArea} data-notices className={isOverDock ? `${css.notices} ${css.overDock}` : css.notices} />;
}

/** On a page without a notice area, the cards stay where they are. */
export function Notices({ children }: { readonly children: ReactNode }): ReactNode {
  const area = useArea();
  return area === null ? children : createPortal(children, area);
}

/** A row that grows or shrinks resizes the map, so it waits for the end of a drag. */
function holdWhilePressed(area: HTMLElement): () => void {
  const listening = new AbortController();
  const options = { capture: true, signal: listening.signal };
  const release = (): void => void area.style.removeProperty('height');
  addEventListener('pointerdown', () => (area.style.height = `${area.getBoundingClientRect().height}px`), options);
  for (const type of ['pointerup', 'pointercancel', 'contextmenu']) addEventListener(type, release, options);
  return () => {
    listening.abort();
    release();
  };
}
