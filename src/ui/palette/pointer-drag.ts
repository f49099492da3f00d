import { takeKeys } from '../commands/keyboard.ts';

const STARTS_AFTER = 6;

export interface DragListener {
  move(event: PointerEvent): void;
  /** `isDropped` is false after Escape, or when the browser takes the gesture over. */
  end(isDropped: boolean): void;
  key?(event: KeyboardEvent): void;
}

/** Follows a pressed mouse, pen or finger. The listener hears nothing if the pointer is released without moving, which is a click. */
export function trackDrag(start: Pick<PointerEvent, 'clientX' | 'clientY'>, listener: DragListener): void {
  const stop = new AbortController();
  const { signal } = stop;
  let isMoving = false;
  const move = (event: PointerEvent): void => {
    isMoving ||= Math.hypot(event.clientX - start.clientX, event.clientY - start.clientY) >= STARTS_AFTER;
    if (isMoving) listener.move(event);
  };
  const end = (isDropped: boolean): void => {
    stop.abort();
    releaseKeys();
    if (isMoving) listener.end(isDropped);
    if (isMoving && isDropped) swallowClick();
  };
  const releaseKeys = takeKeys('mode', (event) => {
    if (event.key !== 'Escape') {
      listener.key?.(event);
      return false;
    }
    end(false);
    // The button is still down, and its release is no click.
    addEventListener('pointerup', swallowClick, { once: true });
    return true;
  });
  addEventListener('pointermove', move, { signal });
  addEventListener('pointerup', () => end(true), { signal });
  addEventListener('pointercancel', () => end(false), { signal });
}

/** Ignores the click at the end of a drag. */
function swallowClick(): void {
  const swallow = (event: MouseEvent): void => event.stopPropagation();
  addEventListener('click', swallow, { capture: true, once: true });
  setTimeout(() => removeEventListener('click', swallow, { capture: true }), 50);
}
