import type { ReactNode } from 'react';
import { partsOf, type Paint } from './pod-parts.ts';
import { NO_COLOUR } from '../../observe/model/colours.ts';
import type { PodShape } from '../../observe/model/pods.ts';

interface Props {
  readonly shape: PodShape;
  readonly size: number;
  /** Default: a square. */
  readonly width?: number;
  /** Text tells its state, and would run into an arrow or a tick. */
  readonly hasText?: boolean;
  /** See `colourOf`. */
  readonly colour?: number;
}

/** The mark of one pod. Fill and shape tell its state; colour alone never does. A machine without power sets `--pod-off`. */
export function PodMark({ shape, size, width = size, hasText = false, colour = NO_COLOUR }: Props): ReactNode {
  const paints: Readonly<Record<Paint, string>> = {
    app: `var(--pod-off, var(--app-${colour}))`,
    // White text needs the darker vermilion.
    fault: hasText ? 'var(--fault)' : 'var(--phase-crash)',
    faint: 'var(--pod-off, var(--phase-unknown))',
  };
  return partsOf(shape, width, size, hasText).map((part, i) => (
    <path
      key={i}
      d={part.d}
      fill={part.fill === undefined ? 'transparent' : paints[part.fill]}
      stroke={part.stroke === undefined ? 'none' : paints[part.stroke]}
      strokeWidth={part.width}
      strokeDasharray={part.dash?.join(' ')}
      opacity={part.opacity}
    />
  ));
}
