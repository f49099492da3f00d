import { useState, type ReactNode } from 'react';
import { subjectOf } from '../../explain/subject.ts';
import type { Target } from '../../observe/model/target.ts';
import { Icon } from '../base/icons.tsx';
import { useRun } from '../session/use-run.ts';
import { isPast } from '../stores/trace-store.ts';
import { Boundary, late } from '../widgets/boundary.tsx';
import { useModal } from '../widgets/use-modal.ts';
import type { Column } from './comparison.ts';
import css from './experiment-screen.module.css';
import { useExperiment } from './use-comparison.ts';

const WhyTab = late(async () => (await import('../inspector/why-tab.tsx')).WhyTab);

interface Props {
  readonly column: Column;
  readonly index: number;
  readonly target: Target;
}

/** Why? for the selection of one column, which stays visible beside it. It needs that column's `RunContext`. */
export function WhySheet({ column, index, target }: Props): ReactNode {
  const { trace, view, playhead } = useRun();
  const { comparison, openCluster } = useExperiment();
  const [wasPast] = useState(() => isPast(trace.getState()));
  const close = (): void => {
    // The steps of an answer move the playhead and change the view.
    if (!wasPast) playhead.backToNow();
    view.getState().set({ selected: undefined, asked: undefined, mode: comparison.experiment.view });
  };
  const modal = useModal(close);
  const { world, history } = trace.getState().model;
  const subject = subjectOf(world, target, history);
  const title = `Why? in ${column.id}: ${column.variant.name}`;
  return (
    <dialog
      {...modal}
      className={css.sheet}
      aria-label={title}
      data-left={index === comparison.experiment.variants.length - 1 || undefined}
      onClick={({ target, currentTarget }) => target === currentTarget && currentTarget.close()}
    >
      <header>
        <h2>
          {title} {target.kind !== 'run' && <small translate="no">{subject.title}</small>}
        </h2>
        <button type="button" aria-label="Close" onClick={(event) => event.currentTarget.closest('dialog')?.close()}>
          <Icon name="close" />
        </button>
      </header>
      <div>
        <Boundary part="The answer">
          <WhyTab subject={subject} />
        </Boundary>
      </div>
      <footer>
        To look inside or to prove a cause:
        <button type="button" onClick={() => openCluster(index)}>
          Open this cluster
        </button>
      </footer>
    </dialog>
  );
}
