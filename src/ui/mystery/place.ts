import { useGuide } from '../stores/guide.ts';
import { useMediaQuery } from '../widgets/panes/phone.ts';

/** In a wide window, a mystery's question shares the status line, which has little to say until the mystery is solved. */
export function useAsksInStatusLine(): boolean {
  const isWide = useMediaQuery('(width >= 76rem)');
  return useGuide((guide) => guide.hasMystery === true && !guide.isOpen) && isWide;
}
