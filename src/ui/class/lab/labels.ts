import type { LabProgress, LabReport } from '../../../class/lab.ts';
import type { Status } from '../../../class/triage.ts';

export const STATUS_LABELS: Readonly<Record<Status | LabReport['activity'], string>> = {
  'needs-help': 'Needs help',
  failed: 'Setup failed',
  working: 'Working',
  starting: 'Starting',
  away: 'Outside the lab',
  'not-started': 'Not started',
  offline: 'Offline',
  done: 'Done',
};

export const stepLabel = ({ item, items, step, steps }: LabProgress): string =>
  `${items > 1 ? `Lesson ${item}, step` : 'Step'} ${step} of ${steps}`;
