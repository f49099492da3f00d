// The sentences that the page, the command and the reports share.
import { counted, listed } from '../../observe/selectors/words.ts';
import type { CellStatus, DrillCell, DrillResult, FailureResult, SourceLocation, UnjudgedObject } from '../result.ts';
import { allCells, drillStatus } from '../status.ts';

export const CELL_LABELS: Readonly<Record<CellStatus, string>> = {
  passed: 'passed',
  failed: 'failed',
  accepted: 'accepted',
  'not-judged': 'not judged',
  'not-applicable': 'not applicable',
};

const MAX_NAMES = 10;

export const isOpen = ({ accepted }: UnjudgedObject): boolean => accepted === undefined;

export const locationText = ({ file, line }: SourceLocation): string => `${file}:${line}`;

/** The verdict, without a full stop. It says "survives 7 of 7" only if the drill passed. */
export function titleOf(result: DrillResult, strict = false): string {
  const { failures } = result;
  // A list of workloads would need plural verbs.
  const name = result.name.includes(' and ') ? 'The application' : result.name;
  const has = ({ cells }: FailureResult, ...statuses: CellStatus[]) =>
    cells.some(({ status }) => statuses.includes(status));
  if (!failures.some((failure) => has(failure, 'passed', 'failed', 'accepted'))) return `${name} has no verdict`;
  const status = drillStatus(result);
  if (status === 'not-judged') return `${name} was only partly judged`;

  const tried = failures.filter(({ cells }) => cells.some((cell) => cell.status !== 'not-applicable'));
  const survived = tried.filter((failure) => !has(failure, 'failed', 'accepted', 'not-judged'));
  const score = `${name} survives ${survived.length} of ${counted(tried.length, 'failure')}`;
  if (status === 'failed') return score;
  const warnings = result.warnings.filter(isOpen).length;
  if (strict && warnings > 0) return `${name} fails in strict mode because of ${counted(warnings, 'warning')}`;
  const remarks = [
    ...(survived.length < tried.length ? [`${tried.length - survived.length} accepted`] : []),
    ...(warnings > 0 ? [counted(warnings, 'warning')] : []),
  ];
  return remarks.length === 0 ? score : `${score}, with ${listed(remarks)}`;
}

/** "5 checks: 3 passed, 2 not judged. 1 warning. Not judged: HelmRelease cart and web (drain, zone)." It may be empty. */
export function summaryOf(result: DrillResult): string {
  const cells = allCells(result);
  const counts = Object.entries(CELL_LABELS).flatMap(([status, label]) => {
    const count = cells.filter((cell) => cell.status === status).length;
    return count === 0 ? [] : `${count} ${label}`;
  });
  const warnings = result.warnings.filter(isOpen).length;
  const acceptedWarnings = result.warnings.length - warnings;
  const missing = [...result.unjudged.filter(isOpen).map(({ object }) => object), ...unjudgedWorkloads(cells)];
  const excused = result.unjudged.filter((item) => !isOpen(item)).map(({ object }) => object);
  const names = (all: readonly string[]): string => listed([...new Set(all)], MAX_NAMES);
  return [
    cells.length > 0 && `${counted(cells.length, 'check')}: ${counts.join(', ')}.`,
    warnings > 0 && `${counted(warnings, 'warning')}.`,
    acceptedWarnings > 0 && `${counted(acceptedWarnings, 'accepted warning')}.`,
    missing.length > 0 && `Not judged: ${names(missing)}.`,
    excused.length > 0 && `Accepted without a verdict: ${names(excused)}.`,
  ]
    .filter(Boolean)
    .join(' ');
}

function unjudgedWorkloads(cells: readonly DrillCell[]): string[] {
  const missing = cells.filter(({ status }) => status === 'not-judged');
  return [...new Set(missing.map(({ workload }) => workload))].map((id) => {
    const failures = missing.filter(({ workload }) => workload === id).map(({ failure }) => failure);
    return `${id} (${failures.length > 3 ? counted(failures.length, 'failure') : failures.join(', ')})`;
  });
}

/** How the chart was rendered. Unlike other assumptions, these are always shown. */
export const chartNotes = ({ assumptions }: DrillResult): string[] =>
  assumptions.flatMap(({ kind, text }) => (kind === 'chart' ? text : []));

export const SCOPE = 'A drill tests your manifests in a simulation, without running your code.';

export const reasonText = ({ outcome, cause }: Pick<DrillCell, 'outcome' | 'cause'>): string =>
  cause === undefined ? outcome : `${outcome} ${cause}`;
