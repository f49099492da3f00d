import type { PointerEvent } from 'react';
import type { Press } from './registry.ts';

/** Milliseconds. A finger that moves sooner scrolls the menu. */
const HOLD_TIME = 300;

/** A mouse drags a menu entry at once. A finger or pen must hold it first. */
export function startDrag(event: PointerEvent<HTMLElement>, start: (press: Press) => void): void {
  const { button, clientX, clientY, currentTarget } = event;
  const press = { button, clientX, clientY, currentTarget };
  if (event.pointerType === 'mouse') return start(press);
  const timer = setTimeout(() => {
    currentTarget.toggleAttribute('data-held', true);
    start(press);
  }, HOLD_TIME);
  const stop = new AbortController();
  const release = (): void => {
    stop.abort();
    clearTimeout(timer);
    currentTarget.removeAttribute('data-held');
  };
  for (const type of ['pointerup', 'pointercancel']) addEventListener(type, release, { signal: stop.signal });
}

/** Keeps a held entry from scrolling the menu. Browsers only allow that if the listener exists before the touch begins. */
export function allowHolding(entry: HTMLElement | null): void {
  for (const type of ['touchmove', 'contextmenu']) entry?.addEventListener(type, preventIfHeld, { passive: false });
}

function preventIfHeld(event: Event): void {
  if (event.currentTarget instanceof Element && event.currentTarget.hasAttribute('data-held')) event.preventDefault();
}
