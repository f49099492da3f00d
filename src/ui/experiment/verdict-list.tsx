import type { ReactNode } from 'react';
import { gainsOf, workloadId } from '../../explain/aftermath/difference.ts';
import { drainText, figuresText, reasonsText } from '../../explain/aftermath/reasons.ts';
import { verdictTitle } from '../../explain/aftermath/summary.ts';
import { VERDICTS, type WorkloadOutcome } from '../../observe/aftermath/types.ts';
import { useRun } from '../session/use-run.ts';
import column from './column.module.css';
import css from './verdict-list.module.css';
import type { Aftermaths } from './verdicts.ts';

const isHarmed = ({ verdict }: WorkloadOutcome): boolean => verdict !== 'kept' && verdict !== 'not-judged';

/** Both columns list the same workloads in the same order: those that differ, and then those that both have harmed. */
export function VerdictList({
  aftermaths,
  index,
}: {
  readonly aftermaths: Aftermaths;
  readonly index: number;
}): ReactNode {
  const { view } = useRun();
  const [a, b] = aftermaths;
  const own = aftermaths[index];
  if (own === undefined || a === undefined || b === undefined)
    return <p className={css.list}>No node has failed yet.</p>;
  const gains = gainsOf(a, b);
  const ids = new Set([...gains.keys(), ...[...a.workloads, ...b.workloads].filter(isHarmed).map(workloadId)]);
  const byId = new Map(own.workloads.map((workload) => [workloadId(workload), workload]));
  const isBetter = (id: string): boolean => (gains.get(id) ?? 0) * (index === 0 ? -1 : 1) > 0;
  return (
    <div className={css.list} role="group" aria-label="verdicts" tabIndex={0}>
      <p className={css.counts}>
        {VERDICTS.map((verdict) => {
          const count = own.workloads.filter((workload) => workload.verdict === verdict).length;
          return (
            count > 0 && (
              <b key={verdict} data-outcome={verdict}>
                {verdictTitle(own, verdict)}: {count}
              </b>
            )
          );
        })}
      </p>
      {own.drains.map((drain) => (
        <p key={drain.node} data-outcome={drain.state}>
          {drainText(drain)}
        </p>
      ))}
      <ul>
        {[...ids]
          .flatMap((id) => byId.get(id) ?? [])
          .map((workload) => (
            <li key={workloadId(workload)} data-better={isBetter(workloadId(workload)) || undefined}>
              <b translate="no">
                {workload.namespace}/{workload.name}
              </b>{' '}
              <span data-outcome={workload.verdict}>
                {[verdictTitle(own, workload.verdict), figuresText(workload)].filter(Boolean).join(' · ')}
              </span>
              {isBetter(workloadId(workload)) && <em> better</em>}
              <small data-bare={workload.reasons.length === 0 || undefined}>
                {reasonsText(workload)}{' '}
                <button
                  type="button"
                  className={column.link}
                  aria-label={`Why? ${workload.name}`}
                  onClick={() => view.getState().select({ kind: 'object', key: workload.evidence })}
                >
                  Why?
                </button>
              </small>
            </li>
          ))}
      </ul>
    </div>
  );
}
