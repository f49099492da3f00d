import { useState, type ReactNode } from 'react';
import { chartNotes, summaryOf, titleOf } from '../../drill/report/summary.ts';
import type { DrillResult } from '../../drill/result.ts';
import { drillStatus } from '../../drill/status.ts';
import { usePage } from '../session/use-run.ts';
import { cancelDrill, fixAll, isSameInput, startDrill } from './drill-actions.ts';
import { useDrill, type DrillAttempt, type DrillWork } from './drill-store.ts';
import css from './drill.module.css';
import { FixPanel } from './fix-panel.tsx';
import { closeDrill } from './open-drill.ts';
import { DrillButton, DrillHead } from './parts.tsx';
import { PathChoice } from './path-choice.tsx';
import { ResultMatrix } from './result-matrix.tsx';
import { ResultNotices } from './result-notices.tsx';
import { RulesSheet } from './rules-sheet.tsx';
import { pathChoices } from './sources.ts';
import { NamedMark } from './status-mark.tsx';
import { ValuesChoice } from './values-choice.tsx';
import { watchRun } from './watch-run.ts';
import { assumptionsLine, cellCounts, fewNames } from './words.ts';

interface Props {
  readonly work: DrillWork;
  readonly attempt: DrillAttempt;
}

export function ResultScreen({ work, attempt }: Props): ReactNode {
  const [showsRules, setShowsRules] = useState(false);
  const fixing = useDrill((state) => state.fixing);
  const { input, status, result, error, fix, isFixApplied = false } = attempt;
  const before = work.before?.result;
  const finished = status === 'done' ? result : undefined;
  const isStale = !isSameInput(work.input, input);
  const notes = result ? chartNotes(result) : [];
  const isOnlyChart = notes.length > 0 && pathChoices(input.files).length === 1;
  const line = (
    <>
      {finished && !finished.obstacle && `${summaryOf(finished)} `}
      {before && !(fix && isFixApplied) && `Before your last change: ${cellCounts(before)}. `}
      {input.paths && !isOnlyChart && `Limited to ${fewNames(input.paths)}. `}
      {notes.join(' ')}
    </>
  );
  return (
    <>
      <DrillHead title={headingOf(attempt)} mark={finished && <NamedMark status={drillStatus(finished)} />} line={line}>
        <Actions work={work} attempt={attempt} isStale={isStale} />
      </DrillHead>
      <p className={fixing ? css.note : 'visually-hidden'} role="status">
        {fixing ? (
          <>
            <b>Looking for a fix.</b> {fixing.step}
          </>
        ) : (
          fix && 'Fix all has finished.'
        )}
      </p>
      {!result?.obstacle && <ValuesChoice input={work.input} />}
      {isStale && !result?.obstacle && (
        <p className={css.note}>You have changed the manifests since this drill. Run it again to test them.</p>
      )}
      {finished && fix && !work.isFromLesson && (
        <FixPanel fix={fix} input={input} isApplied={isFixApplied} isStale={isStale} />
      )}
      {result && <ResultNotices result={result} />}
      {error !== undefined && <Obstacle reason={error} />}
      {result?.obstacle ? (
        <>
          <Obstacle {...result.obstacle} />
          <PathChoice input={work.input} isOpen />
          <ValuesChoice input={work.input} isOpen />
        </>
      ) : (
        <ResultMatrix attempt={attempt} before={before} />
      )}
      <small>
        {assumptionsLine(result?.assumptions ?? [])} {result?.setting}{' '}
        <button type="button" className={css.link} onClick={() => setShowsRules(true)}>
          Rules and assumptions
        </button>
      </small>
      {showsRules && <RulesSheet result={result} close={() => setShowsRules(false)} />}
    </>
  );
}

function Actions({ work, attempt, isStale }: Props & { readonly isStale: boolean }): ReactNode {
  const { host, fixing } = useDrill();
  const { status, result, fix } = attempt;
  const { finishedRuns, runs } = fixing ?? attempt;
  const isBusy = status === 'running' || fixing !== undefined;
  const hasFailed = status === 'done' && result !== undefined && drillStatus(result) === 'failed';
  const canFix = hasFailed && !isBusy && !isStale && !work.isFromLesson && fix === undefined;
  const edit = (): void => {
    if (host === undefined) return useDrill.setState({ screen: 'edit', editAt: undefined });
    closeDrill();
    host.edit();
  };
  return (
    <>
      {isBusy && (
        <label>
          <small>{runs ? `${finishedRuns} of ${runs} runs` : 'Starting the application'}</small>
          <progress value={finishedRuns ?? 0} max={runs || 1} />
        </label>
      )}
      <DrillButton
        isMain={!isStale && (result?.obstacle !== undefined || (hasFailed && host !== undefined))}
        onClick={edit}
      >
        Edit the manifests
      </DrillButton>
      <DrillButton
        isMain={!isBusy && (isStale || status === 'stopped')}
        onClick={isBusy ? cancelDrill : () => void startDrill()}
      >
        {isBusy ? 'Cancel' : 'Run again'}
      </DrillButton>
      {canFix && (
        <DrillButton isMain onClick={() => void fixAll()}>
          Fix all
        </DrillButton>
      )}
    </>
  );
}

function headingOf({ status, result, error }: DrillAttempt): string {
  if (status === 'done' && result !== undefined) return titleOf(result);
  if (status === 'running') return `Does ${result?.name ?? 'the application'} survive?`;
  return error === undefined ? 'The drill was cancelled' : 'The drill has stopped';
}

function Obstacle({ reason, recording }: NonNullable<DrillResult['obstacle']>): ReactNode {
  const page = usePage();
  return (
    <div className={css.reason}>
      <p role="alert">{reason}</p>
      {recording && (
        <DrillButton onClick={() => void watchRun(page, { title: 'No verdict', text: reason, recording })}>
          Watch
        </DrillButton>
      )}
    </div>
  );
}
