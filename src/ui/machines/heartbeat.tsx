import { useMemo, type ReactNode } from 'react';
import { gracePeriodOf } from '../../observe/diagnosis/node-loss.ts';
import { SECOND } from '../../sim/env.ts';
import type { TraceState } from '../stores/trace-store.ts';
import css from './heartbeat.module.css';
import { heartbeatOf } from './node-status.ts';
import { stable, useDerived } from './shown-map.ts';

const HEART = 'M5 9 1.2 5.2a2.4 2.4 0 0 1 3.8-3 2.4 2.4 0 0 1 3.8 3Z';

/** The bar is what remains of the node controller's grace period. Each renewal of the Node's Lease refills it. */
export function Heartbeat({ host }: { readonly host: string }): ReactNode {
  const read = useMemo(
    () =>
      stable(({ model: { world }, status }: TraceState) => {
        const heartbeat = heartbeatOf(world, host, Math.max(world.now, status.now));
        if (heartbeat === undefined) return null;
        const seconds = Math.floor(heartbeat.age / SECOND);
        return { seconds, isLate: heartbeat.isLate, left: Math.max(0, 1 - (seconds * SECOND) / gracePeriodOf(world)) };
      }),
    [host],
  );
  const shown = useDerived(read, []);
  if (shown === null) return null;
  const { seconds, isLate, left } = shown;
  return (
    <i
      className={css.heartbeat}
      data-heartbeat={isLate ? 'late' : seconds === 0 ? 'beat' : 'waiting'}
      title={`Last heartbeat: ${seconds} s ago`}
      aria-hidden="true"
    >
      <svg viewBox="0 0 10 10">
        <path d={HEART} />
      </svg>
      <i style={{ backgroundSize: `${100 * left}%` }} />
    </i>
  );
}
