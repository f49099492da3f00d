import { memo, useEffect, useState, type ReactNode } from 'react';
import { trialsMarkdown } from '../../drill/snapshot/reports.ts';
import {
  recordingOf,
  trialsStatus,
  worstFirst,
  type TrialResult,
  type TrialsResult,
  type TrialStatus,
} from '../../drill/snapshot/result.ts';
import {
  TRIAL_LABELS,
  TRIAL_TEXTS,
  trialName,
  TRIALS_RULE,
  trialsSummary,
  trialsTitle,
} from '../../drill/snapshot/words.ts';
import { AFTERMATH_SCOPE } from '../../explain/aftermath/summary.ts';
import { Logo } from '../base/icons.tsx';
import { usePage } from '../session/use-run.ts';
import { useModal } from '../widgets/use-modal.ts';
import { useDrill } from './drill-store.ts';
import css from './drill.module.css';
import { closeDrill } from './open-drill.ts';
import { CopyReport, DrillButton, DrillHead, WatchedBar } from './parts.tsx';
import { NamedMark, StatusMark } from './status-mark.tsx';
import list from './trials.module.css';
import { cancelTrials, continueTrials, useTrials } from './try-every-fault.ts';
import { watchRun } from './watch-run.ts';

export function TrialsScreen(): ReactNode {
  const watched = useDrill((state) => state.watched);
  const result = useTrials((state) => state.result);
  if (watched !== undefined) return <WatchedBar {...watched} back="Back to the results" />;
  return result && <Screen result={result} />;
}

function Screen({ result }: { readonly result: TrialsResult }): ReactNode {
  const { ref: element, onCancel, onClose } = useModal(closeDrill);
  const isRunning = useTrials((state) => state.running !== undefined);
  useEffect(() => {
    const watch = element.current?.querySelector<HTMLElement>('[aria-current=true] > button');
    watch?.closest('details')?.setAttribute('open', '');
    (watch ?? element.current?.querySelector('h2'))?.focus();
  }, [element]);
  // Cancel goes away at the end. Without a focus, keys would reach the hidden cluster.
  useEffect(() => {
    if (document.activeElement === document.body) element.current?.querySelector('h2')?.focus();
  });
  const { trials } = result;
  const having = (...statuses: TrialStatus[]) => worstFirst(trials.filter(({ status }) => statuses.includes(status)));
  const left = having('untried').length;
  return (
    <dialog
      ref={element}
      className={css.screen}
      aria-label="Try every node and zone"
      tabIndex={-1}
      onCancel={onCancel}
      onClose={onClose}
    >
      <header className={css.bar}>
        <b>
          <Logo className={css.logo} /> Kubarium
        </b>
        <button type="button" className={css.back} onClick={() => element.current?.close()}>
          ‹ Back to the cluster
        </button>
        {!isRunning && <CopyReport markdown={() => trialsMarkdown(result)} />}
      </header>
      <div className={`${css.body} ${list.body}`}>
        <DrillHead
          title={isRunning ? 'Trying every node and zone…' : trialsTitle(result)}
          mark={!isRunning && <NamedMark status={trialsStatus(result)} />}
          line={`${trialsSummary(result)} ${AFTERMATH_SCOPE}`}
        >
          {isRunning && (
            <label>
              <small>{`${trials.length - left} of ${trials.length}, the riskiest first`}</small>
              <progress value={trials.length - left} max={trials.length} />
            </label>
          )}
          {left > 0 && (
            <DrillButton isMain={!isRunning} onClick={isRunning ? cancelTrials : () => void continueTrials()}>
              {isRunning ? 'Cancel' : 'Continue'}
            </DrillButton>
          )}
        </DrillHead>
        <Rows label="Faults that need attention" trials={having('failed', 'not-judged', 'warning')} />
        <Fold label="Passed" trials={having('passed')} />
        <Fold label={isRunning ? 'Waiting' : 'Not tried'} trials={having('untried')} />
        <small>Each fault starts from the snapshot, without your later changes. {TRIALS_RULE}</small>
      </div>
    </dialog>
  );
}

interface ListProps {
  readonly label: string;
  readonly trials: readonly TrialResult[];
}

function Fold({ label, trials }: ListProps): ReactNode {
  if (trials.length === 0) return null;
  return (
    <details className={list.fold}>
      <summary>{`${label}: ${trials.length}`}</summary>
      <Rows label={label} trials={trials} />
    </details>
  );
}

function Rows({ label, trials }: ListProps): ReactNode {
  if (trials.length === 0) return null;
  return (
    <ul className={list.rows} aria-label={label}>
      {trials.map((trial) => (
        <Row key={trialName(trial)} trial={trial} />
      ))}
    </ul>
  );
}

const Row = memo(function Row({ trial }: { readonly trial: TrialResult }): ReactNode {
  const page = usePage();
  const { failure, target, status, outcome, details, run } = trial;
  const title = trialName(trial);
  const isWatched = useTrials((state) => state.watched === title);
  const [isOpen, setOpen] = useState(false);
  const watch = (): void => {
    const { result } = useTrials.getState();
    const recording = result && recordingOf(result, trial);
    useTrials.setState({ watched: title });
    if (recording) void watchRun(page, { title, text: `${outcome} ${AFTERMATH_SCOPE}`, recording });
  };
  const line = (
    <>
      <span role="img" aria-label={TRIAL_LABELS[status]} title={TRIAL_LABELS[status]}>
        <StatusMark status={status === 'untried' ? 'waiting' : status} />
      </span>
      <span className={list.name}>
        {TRIAL_TEXTS[failure].title} <b translate="no">{target}</b>
      </span>
      {status !== 'untried' && <span className={list.outcome}>{outcome}</span>}
    </>
  );
  return (
    <li data-status={status} aria-current={isWatched}>
      {details.length === 0 ? (
        <div className={list.line}>{line}</div>
      ) : (
        <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
          <summary className={list.line}>{line}</summary>
          {isOpen && <Details details={details} />}
        </details>
      )}
      {run && (
        <DrillButton aria-label={`Watch: ${title}`} onClick={watch}>
          Watch
        </DrillButton>
      )}
    </li>
  );
});

function Details({ details }: Pick<TrialResult, 'details'>): ReactNode {
  return (
    <dl className={list.details}>
      {details.map(({ title, items }) => (
        <div key={title}>
          <dt>{title}</dt>
          {items.map(({ subject, text }, i) => (
            <dd key={i}>
              <b translate="no">{subject}</b> · {text}
            </dd>
          ))}
        </div>
      ))}
    </dl>
  );
}
