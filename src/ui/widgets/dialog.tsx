import { useEffect, useRef, type ReactNode } from 'react';

interface DialogProps {
  readonly title: string;
  readonly className: string | undefined;
  readonly close: () => void;
  readonly children: ReactNode;
}

/** Unlike `Modal`, it doesn't belong to a run, so it suits classes and exams, which have several. */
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
