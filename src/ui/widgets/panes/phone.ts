import { useCallback, useSyncExternalStore } from 'react';
import { useGuide } from '../../stores/guide.ts';

/** A phone, or a window as small. The style sheets have the same query. */
const PHONE = '(width < 40rem), (height < 24rem)';
/** In a course platform's frame, a lesson's column would leave too little room for the map. */
const PHONE_WITH_LESSON = `${PHONE}, (width < 46rem)`;

const phoneQuery = ({ isOpen }: { readonly isOpen: boolean }): string => (isOpen ? PHONE_WITH_LESSON : PHONE);

export const isPhoneNow = (): boolean => matchMedia(phoneQuery(useGuide.getState())).matches;

export function useMediaQuery(text: string): boolean {
  const subscribe = useCallback(
    (changed: () => void) => {
      const query = matchMedia(text);
      query.addEventListener('change', changed);
      return () => query.removeEventListener('change', changed);
    },
    [text],
  );
  return useSyncExternalStore(subscribe, () => matchMedia(text).matches);
}

export const useIsPhone = (): boolean => useMediaQuery(useGuide(phoneQuery));

/** The keyboard of a touch screen covers the page and does not resize it. So the page follows the visible part. */
export function stayAboveKeyboard(): void {
  const viewport = visualViewport;
  viewport?.addEventListener('resize', () => {
    // A zoom with two fingers changes the height too.
    const height = viewport.height * viewport.scale;
    const isCovered = height < document.documentElement.clientHeight - 1;
    document.body.style.height = isCovered ? `${height}px` : '';
    if (isCovered) scrollTo(0, 0);
  });
}

const MIN_FRAME_HEIGHT = 400;

/** A course platform's frame often extends below the window, which would hide the tabs, the prompt and a dialog's buttons. */
export function stayInVisibleFrame(): void {
  if (window === top) return;
  const fit = (entries: IntersectionObserverEntry[]): void => {
    for (const { intersectionRect, boundingClientRect } of entries) {
      const overhang = boundingClientRect.bottom - Math.max(MIN_FRAME_HEIGHT, intersectionRect.bottom);
      document.documentElement.style.setProperty('--frame-overhang', `${Math.max(0, Math.floor(overhang))}px`);
    }
  };
  const threshold = Array.from({ length: 101 }, (_, percent) => percent / 100);
  new IntersectionObserver(fit, { threshold }).observe(document.documentElement);
}
