// What the drawing's three sections have in common.
import type { ComponentProps, CSSProperties, ReactNode } from 'react';
import { FIRST_POD_ROW, type ProcessRow } from './processes.ts';
import css from './runtime.module.css';

/** Returns the properties of a button that offers a command about this process. */
export type Offer = (
  command: string,
  pid: number,
) => Pick<ComponentProps<'button'>, 'type' | 'aria-pressed' | 'onClick'>;

export interface SectionProps {
  readonly rows: readonly ProcessRow[];
  /** The index of the row that the step is about, or -1. */
  readonly current: number;
  readonly offer: Offer;
}

/** The three sections share their grid rows. Two hold the headings, and a narrow one sets the Pod apart. */
const gridLine = (row: number): number => row + (row < FIRST_POD_ROW ? 3 : 4);
export const lines = (from: number, count = 1): CSSProperties => ({
  gridRow: `${gridLine(from)} / ${gridLine(from + count - 1) + 1}`,
  ...Object.fromEntries([['--span', count]]),
});

/** Where the sections are stacked, each repeats the names of its rows. */
export function RowNames({ rows, from }: { readonly rows: readonly ProcessRow[]; readonly from: number }): ReactNode {
  return rows.slice(from).map(({ command }, index) => (
    <small key={index} className={css.rowName} style={lines(from + index)} aria-hidden="true" translate="no">
      {command}
    </small>
  ));
}
