import { createContext, useContext, type ReactNode } from 'react';
import type { TrailStop } from '../follow/trail.ts';
import css from './lines.module.css';
import { textWidth } from './text-fit.ts';

export const TrailContext = createContext<readonly TrailStop[]>([]);

export function useTrailStop(program: string, hosts: readonly string[]): TrailStop | undefined {
  return useContext(TrailContext).find((stop) => stop.program === program && hosts.includes(stop.host));
}

export const trailWidth = ({ did }: TrailStop): number => 18 + textWidth(did, 12);

interface Props {
  /** A longer note keeps only its verb. */
  readonly room?: number;
  /** The machines that the row or card stands for. */
  readonly hosts: readonly string[];
  readonly program: string;
  /** Shown while the component isn't on the trail. */
  readonly children?: ReactNode;
}

/** What a component has just done for the last command. */
export function TrailNote({ hosts, program, room = Infinity, children }: Props): ReactNode {
  const stop = useTrailStop(program, hosts);
  if (stop === undefined) return children;
  return (
    <span className={css.did} title={stop.did} data-did={program} data-bad={stop.isBad || undefined}>
      <i>{stop.number}</i> {trailWidth(stop) <= room ? stop.did : stop.did.split(' ')[0]}
    </span>
  );
}
