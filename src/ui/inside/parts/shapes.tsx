import type { ComponentProps, ReactNode } from 'react';
import type { Target } from '../../../observe/model/target.ts';
import { useChoose } from '../../apps/choose.ts';
import { ComponentIcon } from '../../base/icons.tsx';
import { targetId } from '../../stores/view-store.ts';
import css from './shapes.module.css';

/** `current`: the step is about this part. `skipped`: the subject hasn't reached it. */
export type Tone = 'plain' | 'current' | 'failed' | 'skipped';

export function Card({
  tone = 'plain',
  className = '',
  ...rest
}: ComponentProps<'div'> & { readonly tone?: Tone }): ReactNode {
  return <div className={`${css.card} ${className}`} data-tone={tone} {...rest} />;
}

interface HeadingProps {
  readonly title: string;
  /** The component whose icon precedes the title. */
  readonly program?: string;
  readonly question?: string;
  readonly isCurrent?: boolean;
}

export function Heading({ title, program, question, isCurrent }: HeadingProps): ReactNode {
  return (
    <h2 className={css.heading} aria-current={isCurrent ? 'step' : undefined}>
      <span>
        {program && <ComponentIcon program={program} />}
        {title}
      </span>{' '}
      <small>{question}</small>
    </h2>
  );
}

/** Points to the next stage. It keeps its place while that stage hasn't been reached. */
export function Arrow({ tone }: { readonly tone: Tone }): ReactNode {
  return (
    <svg className={css.arrow} data-tone={tone} viewBox="0 0 24 12" aria-hidden="true">
      <path d="M1 4.8h13V1l9 5-9 5V7.2H1z" />
    </svg>
  );
}

interface LinkProps {
  readonly to: 'right' | 'down' | 'up';
  readonly label?: string;
  readonly isCurrent?: boolean;
}

/** A labelled arrow between two cards. To the right, it spans its whole cell. */
export function Link({ to, label, isCurrent = false }: LinkProps): ReactNode {
  return (
    <p className={css.link} data-to={to} data-current={isCurrent}>
      <small>{label}</small>
      <span>
        {to === 'right' && <i />}
        <Arrow tone={isCurrent ? 'current' : 'plain'} />
      </span>
    </p>
  );
}

/** A part of the cluster that can be selected and that takes faults, as on the map. */
export function TargetButton({ target, ...rest }: ComponentProps<'button'> & { readonly target: Target }): ReactNode {
  return <button {...useChoose(target)} data-target={targetId(target)} {...rest} />;
}

export interface Segment {
  readonly value: number;
  /** The name of a colour token. */
  readonly colour: string;
  readonly label?: string;
}

/** A stacked bar. Segments that add up to more than `total` shrink to fit. */
export function Bar({ segments, total }: { readonly segments: readonly Segment[]; readonly total: number }): ReactNode {
  return (
    <span className={css.bar} aria-hidden="true">
      {segments.map(
        ({ value, colour, label }, index) =>
          value > 0 && (
            <span key={index} style={{ width: `${(100 * value) / (total || value)}%`, background: `var(--${colour})` }}>
              {label}
            </span>
          ),
      )}
    </span>
  );
}
