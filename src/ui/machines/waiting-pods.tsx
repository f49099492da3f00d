import { memo, type ReactNode } from 'react';
import { WAITING_PODS } from '../../explain/subject.ts';
import { API_MARKS } from '../../observe/selectors/pod-marks.ts';
import type { ShownPod } from '../selectors/pod-status.ts';
import { useRun, useView } from '../session/use-run.ts';
import type { Box } from '../stores/map-layout.ts';
import { boxStyle, type Marks } from './marks.ts';
import { podGridOf } from './pod-grid.ts';
import { PodSquares, type PodLook } from './pod-squares.tsx';
import css from './pods.module.css';

interface Props extends Marks {
  readonly pods: readonly ShownPod[];
  readonly box: Box;
  readonly look: PodLook;
  /** Pixels per map unit. The label stays large enough for a finger on a map that has shrunk. */
  readonly scale: number;
}

const HEAD = 26;

/** Pods without a node stand between the control plane and the workers. */
export const WaitingPods = memo(function WaitingPods({ pods, box, look, scale, ...marks }: Props): ReactNode {
  const run = useRun();
  const isSelected = useView(({ selected }) => selected?.kind === 'object' && selected.key === WAITING_PODS);
  if (pods.length === 0) return null;
  const size = `calc(var(--target) / ${Math.min(1, scale)})`;
  const area = { x: 0, y: HEAD, width: box.width, height: Math.min(box.height - HEAD, pods.length * 40) };
  return (
    <section className={`nopan ${css.waiting}`} style={boxStyle(box)} aria-label="unscheduled Pods">
      <button
        type="button"
        style={{ height: size, minWidth: size }}
        aria-pressed={isSelected}
        title="Pods that have not been scheduled to a node yet"
        onClick={() => run.view.getState().select({ kind: 'object', key: WAITING_PODS })}
      >
        {pods.length} Pending
      </button>
      <PodSquares grid={podGridOf(pods, area)} host="" look={{ ...look, words: API_MARKS }} {...marks} />
    </section>
  );
});
