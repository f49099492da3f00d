import type { ReactNode } from 'react';
import { openPanel } from '../widgets/panes/frame-store.ts';
import { useRun } from '../session/use-run.ts';
import type { DiagramOf } from '../../observe/model/target.ts';
import css from '../widgets/panes/dock.module.css';

/** Opens the diagram so that it fills the page. */
export function DiagramButton({
  of,
  className = css.button,
}: {
  readonly of: DiagramOf;
  readonly className?: string | undefined;
}): ReactNode {
  const { view } = useRun();
  const open = (): void => {
    view.getState().set({ diagram: of, right: 'messages', large: true, largeLeft: false });
    openPanel('dock', true);
    openPanel('records', true);
  };
  return (
    <button type="button" className={className} onClick={open}>
      Diagram of the {of.kind === 'visit' ? 'request' : of.kind}
    </button>
  );
}
