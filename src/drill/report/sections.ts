// What the terminal and the Markdown report list below the matrix.
import { sortBy } from '../../lib/order.ts';
import { listed } from '../../observe/selectors/words.ts';
import type { CellStatus, DrillCell, DrillResult, FixResult, SourceLocation, UnjudgedObject } from '../result.ts';
import { allCells } from '../status.ts';
import { chartNotes, isOpen } from './summary.ts';

export interface Section {
  readonly title: string;
  readonly items: readonly Item[];
}

export interface Item {
  readonly subject: string;
  readonly location?: SourceLocation;
  readonly text: string;
}

/** A fix, and what became of it. */
export interface FixOutcome extends FixResult {
  readonly written: boolean;
  /** Why the search or the writing failed. */
  readonly error?: string;
}

type CellName = Pick<DrillCell, 'workload' | 'failure'>;

export function resultSections(result: DrillResult): Section[] {
  const cells = (status: CellStatus) => allCells(result).filter((cell) => cell.status === status);
  const warnings = result.warnings.map((warning) => ({ ...warning, object: `${warning.object} [${warning.id}]` }));
  const nothingApplies = allCells(result).every(({ status }) => status === 'not-applicable');
  return [
    { title: 'Chart', items: chartNotes(result).map((text) => ({ subject: '', text })) },
    { title: 'Failed', items: causeItems(cells('failed')) },
    {
      title: 'Not judged',
      items: [
        ...result.unjudged.filter(isOpen).map(objectItem),
        ...cellItems(cells('not-judged'), ({ outcome }) => outcome),
      ],
    },
    { title: 'Not applicable', items: nothingApplies ? cellItems(allCells(result), ({ outcome }) => outcome) : [] },
    { title: 'Warnings', items: warnings.filter(isOpen).map(objectItem) },
    {
      title: 'Accepted',
      items: [
        ...cellItems(cells('accepted'), ({ accepted = '' }) => accepted),
        ...[...result.unjudged, ...warnings].filter((item) => !isOpen(item)).map(objectItem),
      ],
    },
    {
      title: 'Unused accept entries',
      items: result.unusedAccepts.map(({ text, ...location }) => ({ subject: '', location, text })),
    },
  ].filter(({ items }) => items.length > 0);
}

export function fixSections({ changes, unfixed }: FixResult): Section[] {
  const byWorkload = groups(changes, ({ workload }) => workload);
  return [
    {
      title: 'Changes',
      items: byWorkload.map((group) => ({
        subject: group[0].workload,
        text: listed(
          group.map(({ title }) => title),
          Infinity,
        ),
      })),
    },
    {
      title: 'Caution',
      items: byWorkload.flatMap((group) =>
        [...new Set(group.flatMap(({ caution }) => caution ?? []))].map((text) => ({
          subject: group[0].workload,
          text,
        })),
      ),
    },
    { title: 'Not fixed', items: cellItems(unfixed, ({ reason }) => reason) },
  ].filter(({ items }) => items.length > 0);
}

export function fixStateText({ files, patch, written, error, newValuesFile }: FixOutcome): string {
  if (error !== undefined) return `The fix failed: ${error}`;
  const usage = newValuesFile === undefined ? '' : ` The new values apply only with -f ${newValuesFile}.`;
  if (written) return `Wrote the changes to ${listed(Object.keys(files))}.${usage}`;
  return patch === '' ? 'There is no patch to apply.' : `Your files are unchanged.${usage}`;
}

/** The statuses of one workload, in the order of the failures. */
export const rowOf = ({ failures }: DrillResult, id: string): CellStatus[] =>
  failures.map(({ cells }) => cells.find(({ workload }) => workload === id)?.status ?? 'not-judged');

const objectItem = ({ object, text, accepted, ...location }: UnjudgedObject): Item => ({
  subject: object,
  location,
  text: accepted ?? text,
});

/** Cells with the same cause on the same line share an item, which gives their worst outcome. */
function causeItems(cells: readonly DrillCell[]): Item[] {
  const sorted = sortBy(
    cells,
    ({ file }) => file,
    ({ line }) => line,
  );
  return groups(sorted, ({ file, line, cause, outcome }) => `${file}:${line} ${cause ?? outcome}`).map((group) => {
    const worst = group.reduce((a, b) => (b.severity > a.severity ? b : a));
    const prefix = group.every(({ outcome }) => outcome === worst.outcome) ? '' : 'Worst case: ';
    return {
      subject: cellNames(group),
      location: worst,
      text: `${worst.cause ?? ''} ${prefix}${worst.outcome}`.trim(),
    };
  });
}

function cellItems<T extends CellName>(cells: readonly T[], textOf: (cell: T) => string): Item[] {
  return groups(cells, textOf).map((group) => ({ subject: cellNames(group), text: textOf(group[0]) }));
}

/** `web, api (drain, rollout); cache (zone)` */
function cellNames(cells: readonly CellName[]): string {
  const rows = groups(cells, ({ workload }) => workload).map((group) => ({
    workload: group[0].workload,
    failures: group.map(({ failure }) => failure).join(', '),
  }));
  return groups(rows, ({ failures }) => failures)
    .map((group) => `${group.map(({ workload }) => workload).join(', ')} (${group[0].failures})`)
    .join('; ');
}

export function groups<T>(items: readonly T[], keyOf: (item: T) => string): [T, ...T[]][] {
  const byKey = new Map<string, [T, ...T[]]>();
  for (const item of items) {
    const group = byKey.get(keyOf(item));
    if (group === undefined) byKey.set(keyOf(item), [item]);
    else group.push(item);
  }
  return [...byKey.values()];
}
