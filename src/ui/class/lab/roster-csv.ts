import type { LabRoster, LabRow } from '../../../class/lab.ts';
import { reasonsOf, statusOf } from '../../../class/triage.ts';
import { csvText } from '../../../lib/csv.ts';
import { STATUS_LABELS, stepLabel } from './labels.ts';

const COLUMNS: Readonly<Record<string, (row: LabRow) => string | number | undefined>> = {
  Student: ({ name, seat }) => name || `Student ${seat}`,
  Status: (row) => STATUS_LABELS[statusOf(row)],
  Reasons: (row) => reasonsOf(row).join(', '),
  Step: ({ progress }) => progress && `${stepLabel(progress)}: ${progress.title}`,
  'Seconds on step': ({ elapsed }) => Math.floor(elapsed / 1_000),
  'Unmet goal': ({ progress }) => progress?.goal,
  'Failed command': ({ progress }) => progress?.command,
  'Last error': ({ progress }) => progress?.error,
  Hints: ({ progress }) => progress?.hints,
  'Show me': ({ progress }) => progress?.solutions,
};

/** A table of the students, followed by one of the class's predictions. */
export function rosterCsv({ rows, predictions }: LabRoster): string {
  const students = rows.map((row) => Object.values(COLUMNS).map((valueOf) => String(valueOf(row) ?? '')));
  const counts = predictions.flatMap(({ item, question, guesses }) =>
    guesses.map(({ guess, count, right, wrong }) => [item, question, guess, count, right, wrong].map(String)),
  );
  return csvText([
    [Object.keys(COLUMNS), ...students],
    [['Lesson', 'Question', 'Prediction', 'Students', 'Right', 'Wrong'], ...counts],
  ]);
}
