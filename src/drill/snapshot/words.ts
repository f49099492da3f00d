// The sentences about a snapshot's drill that the page, the command and the reports share.
import { counted } from '../../observe/selectors/words.ts';
import type { FailureText } from '../failures/texts.ts';
import {
  TRIAL_STATUSES,
  trialsStatus,
  type Trial,
  type TrialFailure,
  type TrialsResult,
  type TrialStatus,
} from './result.ts';

export const TRIALS_RULE =
  'A fault fails if a workload stays down, a Pod finds no room, or a drain does not finish. It gets a warning if a workload recovers after being down, or stays short of replicas for another reason.';

const RECOVERS = 'no workload stays down and every Pod finds room';

export const TRIAL_TEXTS: Readonly<Record<TrialFailure, FailureText>> = {
  zone: { title: 'Zone outage', action: 'All nodes in one zone lose power.', rule: RECOVERS },
  machine: { title: 'Power off', action: 'One node loses power.', rule: RECOVERS },
  drain: { title: 'Drain', action: 'One node is drained.', rule: `the drain finishes, ${RECOVERS}` },
};

export const TRIAL_LABELS: Readonly<Record<TrialStatus, string>> = {
  failed: 'failed',
  'not-judged': 'not judged',
  warning: 'passed with a warning',
  passed: 'passed',
  untried: 'not tried',
};

export const trialName = ({ failure, target }: Trial): string => `${TRIAL_TEXTS[failure].title} ${target}`;

/** The verdict, without a full stop. It says "survives 39 of 39" only if the drill passed. */
export function trialsTitle(result: TrialsResult, strict = false): string {
  const count = (...statuses: TrialStatus[]) => result.trials.filter(({ status }) => statuses.includes(status)).length;
  const faults = counted(result.trials.length, 'fault');
  const atLeast = count('untried', 'not-judged') > 0 ? 'at least ' : '';
  if (count('failed') > 0) return `The cluster fails ${atLeast}${count('failed')} of ${faults}`;
  const status = trialsStatus(result, strict);
  if (status === 'failed') return `The cluster fails in strict mode because of ${counted(count('warning'), 'warning')}`;
  if (status === 'passed') return `The cluster survives ${result.trials.length} of ${faults}`;
  return count('passed', 'warning') === 0 ? 'The cluster has no verdict' : 'The cluster was only partly judged';
}

/** "2 failed, 30 passed, 7 not tried." It is empty after an obstacle. */
export function trialsSummary({ trials }: TrialsResult): string {
  const counts = TRIAL_STATUSES.flatMap((status) => {
    const count = trials.filter((trial) => trial.status === status).length;
    return count === 0 ? [] : `${count} ${TRIAL_LABELS[status]}`;
  });
  return counts.length === 0 ? '' : `${counts.join(', ')}.`;
}
