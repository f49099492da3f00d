import { useEffect, useRef, type ReactNode } from 'react';

interface DialogProps {
  readonly title: string;
  readonly className: string | undefined;
  readonly close: () => void;
  readonly children: ReactNode;
}

/** The page's other dialogs belong to a run. A class outlasts its runs. */
export function Dialog({ title, className, close, children }: DialogProps): ReactNode {
  const element = useRef<HTMLDialogElement>(null);
  useEffect(() => element.current?.showModal(), []);
  return (
    <dialog ref={element} className={className} aria-label={title} onClose={close}>
      <h2>{title}</h2>
      {children}
    </dialog>
  );
}
