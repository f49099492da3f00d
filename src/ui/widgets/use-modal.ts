import { useEffect, useRef, type SyntheticEvent } from 'react';

/**
 * Returns the props of a modal `<dialog>` that calls `close` once when it closes. The browser fires `close` a frame after Escape, and a key
 * pressed in between would find the dialog still open in our state. So Escape is handled at `cancel`, which fires immediately.
 */
export function useModal(close: () => void) {
  const ref = useRef<HTMLDialogElement>(null);
  const wasCancelled = useRef(false);
  useEffect(() => {
    const opener = document.activeElement;
    ref.current?.showModal();
    // The browser doesn't return the focus from a dialog that is removed while it is open, as when one of its buttons ends it.
    return () => {
      if (document.activeElement === document.body && opener instanceof HTMLElement) opener.focus();
    };
  }, []);
  // React also delivers the events of nested dialogs and file inputs.
  const isOwn = ({ target }: SyntheticEvent): boolean => target === ref.current;
  const onCancel = (event: SyntheticEvent): void => {
    if (!isOwn(event)) return;
    wasCancelled.current = true;
    // Closing before the element is removed returns the focus to the opener.
    ref.current?.close();
    close();
  };
  const onClose = (event: SyntheticEvent): void => {
    if (!isOwn(event)) return;
    if (!wasCancelled.current) close();
    wasCancelled.current = false;
  };
  return { ref, onCancel, onClose };
}
