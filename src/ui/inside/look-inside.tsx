import type { ReactNode } from 'react';
import type { Inside } from '../../observe/model/cutaways.ts';
import { useRun } from '../session/use-run.ts';
import css from '../widgets/details.module.css';
import { lookInside } from './open.ts';

interface Props {
  readonly inside: Inside | undefined;
  readonly label?: string;
}

export function LookInside({ inside, label = 'Look inside' }: Props): ReactNode {
  const run = useRun();
  if (inside === undefined || run.peers !== undefined) return null;
  return (
    <button type="button" className={css.lookInside} onClick={() => lookInside(run, inside)}>
      {label}
    </button>
  );
}
