import type { ReactNode } from 'react';
import css from './prediction.module.css';
import { secondsText } from './question.ts';
import { placeOf } from './time-stops.ts';

export interface Mark {
  readonly seconds: number;
  readonly label: string;
  /** A guess stands above the line. A fact, or the time that has passed, stands below it. */
  readonly kind: 'guess' | 'fact' | 'passed';
}

const TICKS = [0.1, 1, 10, 60, 600];

const percent = (seconds: number): string => `${(placeOf(seconds) * 100).toFixed(2)}%`;

/** Times on one scale. `children` lies over the line. The text around it must say the same, because screen readers skip the picture. */
export function TimeScale({ marks, children }: { readonly marks: readonly Mark[]; readonly children?: ReactNode }) {
  const filled = marks.find(({ kind }) => kind !== 'guess');
  return (
    <div className={css.scale} data-filled={filled !== undefined || undefined}>
      <div className={css.line} aria-hidden="true" data-keeps-colours>
        {filled !== undefined && <i style={{ width: percent(filled.seconds) }} />}
        {TICKS.map((seconds) => (
          <small key={seconds} style={{ left: percent(seconds) }}>
            {secondsText(seconds)}
          </small>
        ))}
        {marks.map(({ seconds, label, kind }, index) => (
          <span key={index} data-mark={kind} style={{ left: percent(seconds) }}>
            <b style={{ translate: `-${percent(seconds)}` }}>{label}</b>
          </span>
        ))}
      </div>
      {children}
    </div>
  );
}
