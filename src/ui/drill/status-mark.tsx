import type { ReactNode } from 'react';
import { STATUS_LABELS, type ShownStatus } from './cells.ts';
import css from './drill.module.css';

const SHAPES = {
  passed: 'M3 8.5l3.5 3.5L13 4',
  failed: 'M4 4l8 8M12 4l-8 8',
  accepted: 'M4 14V3h8.5l-2 3 2 3H4',
  'not-applicable': 'M5.5 8h5',
  'not-judged': 'M5 5.5a3 3 0 1 1 4.5 2.6Q8 9 8 10.2M8 13.5v.01',
  waiting: 'M4 8h.01M8 8h.01M12 8h.01',
  warning: 'M8 2.5v7.5M8 13.5v.01',
} as const;

/** Only a shape, so the caller must also give the status in words. */
export function StatusMark({ status }: { readonly status: ShownStatus | 'warning' }): ReactNode {
  return (
    <svg className={`icon ${css.mark}`} data-mark={status} viewBox="0 0 16 16" aria-hidden>
      <path d={SHAPES[status]} />
    </svg>
  );
}

export function NamedMark({ status }: { readonly status: ShownStatus }): ReactNode {
  return (
    <span role="img" aria-label={STATUS_LABELS[status]} title={STATUS_LABELS[status]}>
      <StatusMark status={status} />
    </span>
  );
}
