import { memo, type ReactNode } from 'react';
import type { Box } from '../stores/map-layout.ts';
import { WAITING_PODS } from '../../explain/subject.ts';
import type { PodView } from '../../observe/model/pods.ts';
import { useRun, useView } from '../session/use-run.ts';
import css from './map.module.css';
import { PodSquares } from './pod-squares.tsx';

interface Props {
  readonly pods: readonly PodView[];
  readonly box: Box;
  readonly stale?: ReadonlySet<string> | undefined;
  readonly chosen: ReadonlySet<string>;
}

const HEAD = 24;

/** Pods without a machine stand between the schedulers and the workers. */
export const WaitingPods = memo(function WaitingPods({ pods, box, stale, chosen }: Props): ReactNode {
  const run = useRun();
  const selected = useView((view) => view.selected?.kind === 'object' && view.selected.key === WAITING_PODS);
  if (pods.length === 0) return null;
  const { x, y, width, height } = box;
  return (
    <section
      translate="no"
      className={css.waitingPods}
      style={{ left: x, top: y, width, height }}
      aria-label="unscheduled Pods"
    >
      <button
        type="button"
        aria-pressed={selected}
        title="Pods that have not been scheduled to a node yet"
        onClick={() => run.view.getState().select({ kind: 'object', key: WAITING_PODS })}
      >
        {pods.length} Pending
      </button>
      <PodSquares
        pods={pods}
        kind="waiting"
        width={width}
        height={height - HEAD}
        host=""
        stale={stale}
        chosen={chosen}
      />
    </section>
  );
});
