import type { ReactNode } from 'react';
import type { PodShape } from '../../stores/pods.ts';
import css from './map.module.css';

const CLASS: Readonly<Record<PodShape, string | undefined>> = {
  running: css.podRunning,
  pending: css.podPending,
  unready: css.podPending,
  pull: css.podPending,
  crash: css.podCrash,
  terminating: css.podTerminating,
  unknown: css.podUnknown,
  done: css.podDone,
};

/** The mark of one pod. Fill and shape tell its state; colour alone never does. */
export function PodMark({ shape, size }: { readonly shape: PodShape; readonly size: number }): ReactNode {
  if (shape === 'crash') {
    const notch = size * 0.36;
    return (
      <path
        className={css.podCrash}
        d={`M1 0H${size - notch}L${size} ${notch}V${size - 1}Q${size} ${size} ${size - 1} ${size}H1Q0 ${size} 0 ${size - 1}V1Q0 0 1 0Z`}
      />
    );
  }
  const inset = shape === 'running' ? 0 : shape === 'terminating' ? 0.5 : Math.min(1, size / 10);
  const radius = size > 9 ? 2 : 1;
  return (
    <rect className={CLASS[shape]} x={inset} y={inset} width={size - inset * 2} height={size - inset * 2} rx={radius} />
  );
}
