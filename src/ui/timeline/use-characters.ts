import { useCallback, useState, type RefCallback } from 'react';
import { remNow } from '../widgets/panes/frame-store.ts';

/** The width of a label's character in rem, a little above the average. */
const CHARACTER = 0.39;

/** How many characters of a label fit across the element that gets the ref. */
export function useCharacters(): [number, RefCallback<HTMLElement>] {
  const [characters, setCharacters] = useState(0);
  const measure = useCallback((element: HTMLElement) => {
    const update = (): void => setCharacters(Math.floor(element.clientWidth / remNow() / CHARACTER));
    const observer = new ResizeObserver(update);
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return [characters, measure];
}
