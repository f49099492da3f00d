import { useState, type ReactNode } from 'react';
import type { Explanation } from '../../explain/questions/index.ts';
import { shownRows } from '../../explain/questions/rows.ts';
import type { Step } from '../../explain/why.ts';
import { instant, span } from '../../observe/selectors/time-text.ts';
import chain from '../widgets/details.module.css';
import { LookInside } from '../inside/look-inside.tsx';
import type { Held } from './use-facts.ts';
import css from './why.module.css';

interface Props extends Pick<Held<unknown>, 'current' | 'show'> {
  readonly explanation: Explanation;
  /** A button under each step. */
  readonly action?: ((step: Step) => ReactNode) | undefined;
}

const MARKS: Readonly<Record<Step['by'], string | undefined>> = {
  you: chain.you,
  fault: chain.fault,
  program: '',
  wait: css.wait,
  missing: css.missing,
  future: chain.next,
};

/** At most seven rows, until the user unfolds the rest. */
export function Steps({ explanation, current, show, action }: Props): ReactNode {
  const [unfolded, setUnfolded] = useState(false);
  const { steps, list } = explanation;
  if (steps.length === 0) return null;
  const rows = unfolded ? steps.map((step) => ({ step })) : shownRows(explanation);
  return (
    <ol
      className={`${chain.chain} ${css.steps}`}
      aria-label={list === 'path' ? 'path of the request' : 'recorded causes'}
    >
      {(list === 'history' || list === 'actions' ? rows.toReversed() : rows).map((row) =>
        'step' in row ? (
          <li key={row.step.key} className={row.step.bad === true ? chain.fault : MARKS[row.step.by]}>
            <StepLine step={row.step} isCurrent={row.step.key === current} show={show} />
            {action?.(row.step)}
          </li>
        ) : (
          <li key={`before ${row.folded[0]?.key ?? ''}`} className={chain.next}>
            <button type="button" className={chain.link} onClick={() => setUnfolded(true)}>
              … {row.folded.length} steps
            </button>
          </li>
        ),
      )}
    </ol>
  );
}

function StepLine({
  step,
  isCurrent,
  show,
}: {
  readonly step: Step;
  readonly isCurrent: boolean;
  readonly show: Props['show'];
}): ReactNode {
  const { by, at, schedule, isUntimed = false } = step;
  if (by === 'future')
    return (
      <p className={css.step}>
        <StepText step={step} />
        {!isUntimed && <time title="expected at about this time">≈ {instant(at).replace(/\.\d+$/, '')}</time>}
      </p>
    );
  return (
    <>
      <button
        type="button"
        className={css.step}
        aria-current={isCurrent ? 'step' : undefined}
        onClick={() => show(step)}
      >
        <StepText step={step} />
        {!isUntimed && by !== 'wait' && <time>{instant(at)}</time>}
      </button>
      {schedule !== undefined && (
        <LookInside
          inside={{ view: 'scheduler', subject: schedule.uid }}
          label={`${schedule.verdicts.filter(({ rejectedBy }) => !rejectedBy).length} of ${schedule.verdicts.length} nodes fit: look inside`}
        />
      )}
    </>
  );
}

function StepText({ step }: { readonly step: Step }): ReactNode {
  const { by, says, revision, detail, lasts, others = 0 } = step;
  const { who, does, code } = says;
  return (
    <span className={code === undefined ? undefined : chain.typed} title={code}>
      {by === 'missing' && <small title="This did not happen, so there is no record of it.">missing</small>}{' '}
      {lasts !== undefined && <b>{span(lasts)}:</b>}{' '}
      {by === 'you' || by === 'fault' ? who : <b translate="no">{who}</b>} {does}{' '}
      {code !== undefined && <code translate="no">{code}</code>}
      {others > 0 && <i>{others === 1 ? '+ 1 other cause' : `+ ${others} other causes`}</i>}
      {revision !== undefined && <i>rv {revision}</i>}
      {detail !== undefined && <i className={chain.detail}>{detail}</i>}
    </span>
  );
}
