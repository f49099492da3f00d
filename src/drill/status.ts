import type { DrillCell, DrillResult } from './result.ts';

export type DrillStatus = 'passed' | 'failed' | 'not-judged';

export const allCells = ({ failures }: Pick<DrillResult, 'failures'>): DrillCell[] =>
  failures.flatMap(({ cells }) => cells);

/** A drill passes only if it judged something, and left out nothing that the drill file doesn't accept. With `strict`, warnings fail it. */
export function drillStatus(result: DrillResult, strict = false): DrillStatus {
  const statuses = new Set(allCells(result).map(({ status }) => status));
  const isOpen = ({ accepted }: { readonly accepted?: string }): boolean => accepted === undefined;
  if (statuses.has('failed')) return 'failed';
  if (statuses.has('not-judged') || result.unjudged.some(isOpen)) return 'not-judged';
  if (!statuses.has('passed') && !statuses.has('accepted')) return 'not-judged';
  return strict && result.warnings.some(isOpen) ? 'failed' : 'passed';
}
