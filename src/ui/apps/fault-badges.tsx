import type { ReactNode } from 'react';
import { Icon } from '../base/icons.tsx';
import type { Badge } from '../selectors/fault-marks.ts';
import css from './apps.module.css';

/** The faults on a Pod, row, Service or arrow. They lie on its edge, so that a fault moves nothing. */
export function FaultBadges({ marks }: { readonly marks: readonly Badge[] }): ReactNode {
  if (marks.length === 0) return null;
  return (
    <i className={css.badges} data-fault-mark>
      {marks.map(({ id, icon, text }) => (
        <i key={id}>
          <Icon name={icon} /> <i>{text}</i>
        </i>
      ))}
    </i>
  );
}
