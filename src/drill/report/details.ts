// The lines that only --verbose and the report files contain.
import { FAILURE_TEXTS } from '../failures/texts.ts';
import type { DrillCell, DrillResult, EntryResult } from '../result.ts';
import { CELL_LABELS, reasonText, SCOPE } from './summary.ts';

export const assumptionLines = ({ setting, assumptions }: DrillResult): string[] =>
  [SCOPE, setting, ...assumptions.map(({ text }) => text)].filter(Boolean);

export const cellText = (cell: DrillCell): string =>
  reasonText(cell) + (cell.target === undefined ? '' : ` (${cell.target})`);

/** For each failure: its rule, every cell and every target. */
export function failureDetails({ failures }: DrillResult): { readonly title: string; readonly lines: string[] }[] {
  return failures.map(({ name, cells, entries }) => ({
    title: name,
    lines: [
      `${FAILURE_TEXTS[name].action} The application survives if ${FAILURE_TEXTS[name].rule}.`,
      ...cells.map((cell) => `${cell.workload}: ${CELL_LABELS[cell.status]}. ${cellText(cell)}`),
      ...(entries.length < 2 ? [] : entries.map((entry) => `${entry.name}: ${entryLabel(entry)}. ${entry.outcome}`)),
    ],
  }));
}

function entryLabel({ survived }: EntryResult): string {
  if (survived === null) return 'no verdict';
  return survived ? CELL_LABELS.passed : CELL_LABELS.failed;
}
