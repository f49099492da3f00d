import type { ReactNode } from 'react';
import { useModal } from './use-modal.ts';

interface DialogProps {
  readonly title: string;
  readonly className: string | undefined;
  readonly close: () => void;
  readonly children: ReactNode;
}

/** Unlike `Modal`, it doesn't belong to a run, so it suits classes and exams, which have several. */
export function Dialog({ title, className, close, children }: DialogProps): ReactNode {
  const modal = useModal(close);
  return (
    <dialog {...modal} className={className} aria-label={title}>
      <h2>{title}</h2>
      {children}
    </dialog>
  );
}
