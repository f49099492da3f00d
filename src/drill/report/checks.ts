// A result as one flat list, for the formats that CI systems read.
import type { CellStatus, DrillResult, FailureName, SourceLocation, UnjudgedObject, WarningId } from '../result.ts';
import { allCells } from '../status.ts';
import { cellText } from './details.ts';

export interface Check {
  readonly rule: FailureName | WarningId | 'start' | 'unjudged' | 'unused-accept';
  readonly subject: string;
  readonly status: CellStatus | 'warning' | 'note';
  readonly text: string;
  readonly location?: SourceLocation;
  readonly accepted?: string | undefined;
  readonly seconds?: number;
}

/** Unless the drill passed, at least one of them is failed or not judged. */
export function checksOf(result: DrillResult, strict: boolean): Check[] {
  const cells = allCells(result);
  const checks = [
    ...cells.map((cell): Check => ({
      ...cell,
      rule: cell.failure,
      subject: cell.workload,
      text: cellText(cell),
      location: cell,
    })),
    ...result.unjudged.map((item) => objectCheck('unjudged', item, 'not-judged')),
    ...result.warnings.map((item) => objectCheck(item.id, item, strict ? 'failed' : 'warning')),
    ...result.unusedAccepts.map(({ text, ...location }): Check => ({
      rule: 'unused-accept',
      subject: location.file,
      status: 'note',
      text,
      location,
    })),
  ];
  if (cells.some(({ status }) => status !== 'not-applicable')) return checks;
  const text = result.obstacle?.reason ?? 'None of the selected failures applies, so nothing was judged.';
  return [{ rule: 'start', subject: result.name, status: 'not-judged', text }, ...checks];
}

function objectCheck(rule: Check['rule'], item: UnjudgedObject, status: Check['status']): Check {
  const { object, text, accepted } = item;
  return {
    rule,
    subject: object,
    status: accepted === undefined ? status : 'accepted',
    text,
    location: item,
    accepted,
  };
}
