import type { Run } from '../../session/run.ts';
import { useScreen } from './frame-store.ts';
import { isPhoneNow } from './phone.ts';

/** Brings the browser up because the user asked for it, so a phone switches to its tab. Setting the view's `browser` leaves the tab alone. */
export function showBrowser({ view }: Run): void {
  view.getState().set({ browser: true, large: false, largeLeft: false });
  if (isPhoneNow()) useScreen.setState({ tab: 'browser' });
}

/** If the keyboard's focus was in the pane or on its edge, it goes to the button that opens the pane again. */
export function closeBrowser({ view }: Run): void {
  if (document.activeElement?.closest('[data-panel="browser"]') instanceof Element)
    requestAnimationFrame(() => document.querySelector<HTMLElement>('[data-browser-toggle]')?.focus());
  view.getState().set({ browser: false });
}
