/** Milliseconds. A screen reader has queued the text by then, and its reading cursor shouldn't find old news. */
const KEPT_FOR = 5_000;

let region: HTMLElement | undefined;

/** Screen readers ignore a live region that appears together with its text, so the page creates it at startup. */
export function liveRegion(): HTMLElement {
  if (region?.isConnected) return region;
  region = document.body.appendChild(document.createElement('div'));
  region.className = 'visually-hidden';
  region.style.top = '0';
  region.setAttribute('aria-live', 'polite');
  return region;
}

/** Has screen readers speak a text after what they are saying now, even if it repeats the last one. */
export function announce(text: string): void {
  const message = document.createElement('div');
  message.textContent = text;
  liveRegion().append(message);
  setTimeout(() => message.remove(), KEPT_FOR);
}
