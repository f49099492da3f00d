import type { ReactNode } from 'react';
import type { CutawayName } from '../../../observe/model/cutaways.ts';
import { useRun } from '../../session/use-run.ts';
import { lookInside } from '../open.ts';
import css from './shapes.module.css';
import type { Subject } from './story.ts';

export interface Choice extends Subject {
  readonly remark?: string;
  readonly isShown?: boolean;
}

interface Props {
  readonly view: CutawayName;
  readonly title: string;
  readonly choices: readonly Choice[];
  readonly max: number;
}

/** A short list of subjects inside a drawing. It always includes the one that is shown. */
export function Choices({ view, title, choices, max }: Props): ReactNode {
  const run = useRun();
  const listed = choices.filter(({ isShown }, index) => isShown || index < max);
  return (
    <div className={css.choices} role="group" aria-label={title}>
      <small>{title}</small>
      {listed.map(({ id, label, remark, isShown }) => (
        <button
          key={id}
          type="button"
          translate="no"
          aria-pressed={isShown === true}
          onClick={() => lookInside(run, { view, subject: id })}
        >
          {label} <small>{remark}</small>
        </button>
      ))}
      {choices.length > listed.length && <small>{`and ${choices.length - listed.length} more`}</small>}
    </div>
  );
}
