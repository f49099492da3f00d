import { useState, type ReactNode } from 'react';
import { budgetText, drainText, figuresText, reasonsText } from '../../explain/aftermath/reasons.ts';
import { verdictTitle } from '../../explain/aftermath/summary.ts';
import { groupBy } from '../../lib/group-by.ts';
import type { Aftermath, DrainOutcome, WorkloadOutcome } from '../../observe/aftermath/types.ts';
import css from './aftermath.module.css';

/** Gets the etcd key of the object to explain. */
type Explain = (key: string, button: HTMLElement) => void;

const PAGE = 30;

/** A settled aftermath: the unfinished drains, and then the workloads by verdict. */
export function OutcomeList({ aftermath, explain }: { aftermath: Aftermath; explain: Explain }): ReactNode {
  const groups = [...groupBy(aftermath.workloads, ({ verdict }) => verdict).values()];
  return (
    <>
      {aftermath.drains.map((drain) => (
        <Drain key={drain.node} drain={drain} explain={explain} />
      ))}
      {groups.map((workloads) => {
        const [{ verdict }] = workloads;
        return <Group key={verdict} title={verdictTitle(aftermath, verdict)} workloads={workloads} explain={explain} />;
      })}
      {groups.length === 0 && <p>The cluster had no workloads.</p>}
    </>
  );
}

function Drain({ drain, explain }: { drain: DrainOutcome; explain: Explain }): ReactNode {
  if (drain.state === 'drained' || drain.state === 'not-judged') return <p>{drainText(drain)}</p>;
  return (
    <section data-verdict="blocked">
      <h3>
        {drain.state === 'blocked' ? 'Drain blocked' : 'Drain unfinished'}: {drain.node}
      </h3>
      <ul>
        {drain.budgets.map((budget) => (
          <Row
            key={budget.key}
            name={`${budget.namespace}/${budget.name}`}
            figures="PodDisruptionBudget"
            text={budgetText(budget)}
            why={(button) => explain(budget.key, button)}
          />
        ))}
        {drain.budgets.length === 0 && <li>{drainText(drain)} The terminal shows kubectl’s reason.</li>}
      </ul>
    </section>
  );
}

interface GroupProps {
  readonly title: string;
  readonly workloads: readonly [WorkloadOutcome, ...WorkloadOutcome[]];
  readonly explain: Explain;
}

function Group({ title, workloads, explain }: GroupProps): ReactNode {
  const [{ verdict }] = workloads;
  const [limit, setLimit] = useState(PAGE);
  const [isOpen, setOpen] = useState(verdict !== 'kept' && (verdict !== 'not-judged' || workloads.length <= 3));
  return (
    <details data-verdict={verdict} open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>
        <h3>
          {title}: {workloads.length}
        </h3>
      </summary>
      <ul>
        {workloads.slice(0, isOpen ? limit : 0).map((workload) => (
          <Row
            key={`${workload.kind}/${workload.namespace}/${workload.name}`}
            name={`${workload.namespace}/${workload.name}`}
            kind={workload.kind}
            figures={figuresText(workload)}
            text={reasonsText(workload) || 'It lost no Pod.'}
            why={(button) => explain(workload.evidence, button)}
          />
        ))}
      </ul>
      {workloads.length > limit && (
        <button type="button" className={css.link} onClick={() => setLimit(limit + 4 * PAGE)}>
          Show more
        </button>
      )}
    </details>
  );
}

interface RowProps {
  readonly name: string;
  readonly kind?: string;
  readonly figures: string;
  readonly text: string;
  readonly why: (button: HTMLElement) => void;
}

function Row({ name, kind, figures, text, why }: RowProps): ReactNode {
  return (
    <li>
      <div>
        <b translate="no" title={kind}>
          {name}
        </b>
        {figures && ` · ${figures}`}
      </div>
      {text} <Why about={name} why={why} />
    </li>
  );
}

function Why({ about, why }: Pick<RowProps, 'why'> & { readonly about: string }): ReactNode {
  return (
    <button
      type="button"
      className={css.link}
      aria-label={`Why? ${about}`}
      onClick={(event) => why(event.currentTarget)}
    >
      Why?
    </button>
  );
}
