// The matrix of a drill that may not have finished.
import { CELL_LABELS } from '../../drill/report/summary.ts';
import {
  FAILURE_NAMES,
  type CellStatus,
  type DrillCell,
  type DrillResult,
  type FailureName,
} from '../../drill/result.ts';
import type { CellName, DrillAttempt } from './drill-store.ts';

export type ShownStatus = CellStatus | 'waiting';

export interface ShownCell extends Partial<Omit<DrillCell, 'status'>> {
  readonly workload: string;
  readonly failure: FailureName;
  readonly status: ShownStatus;
  readonly outcome: string;
}

export const STATUS_LABELS: Readonly<Record<ShownStatus, string>> = { ...CELL_LABELS, waiting: 'waiting' };

const WORST_FIRST: readonly ShownStatus[] = ['failed', 'not-judged', 'accepted', 'passed', 'not-applicable', 'waiting'];

export const worstFirst = (cells: readonly ShownCell[]): ShownCell[] =>
  WORST_FIRST.flatMap((status) => cells.filter((cell) => cell.status === status));

export const isSameCell = (a: CellName, b: CellName | undefined): boolean =>
  a.workload === b?.workload && a.failure === b.failure;

export const cellIn = (result: DrillResult | undefined, { workload, failure }: CellName): DrillCell | undefined =>
  result?.failures.find(({ name }) => name === failure)?.cells.find((cell) => cell.workload === workload);

/** One row for each workload. Until the workloads are known, there is a single row without a name. */
export function matrixOf({ input, status, result }: DrillAttempt): ShownCell[][] {
  const failures = FAILURE_NAMES.filter((name) => input.only?.includes(name) ?? true);
  const missing =
    status === 'running'
      ? ({ status: 'waiting', outcome: 'Waiting for results…' } as const)
      : ({ status: 'not-judged', outcome: 'The drill stopped before this run finished.' } as const);
  return (result?.workloads.map(({ id }) => id) ?? ['']).map((workload) =>
    failures.map((failure) => cellIn(result, { workload, failure }) ?? { workload, failure, ...missing }),
  );
}
