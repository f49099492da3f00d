import { SCOPE } from '../../drill/report/summary.ts';
import type { Assumption, DrillResult, FixResult, Strip } from '../../drill/result.ts';
import { allCells } from '../../drill/status.ts';
import { STATUS_LABELS, worstFirst } from './cells.ts';

/** "3 failed, 5 passed" */
export function cellCounts(result: DrillResult): string {
  const statuses = worstFirst(allCells(result))
    .map(({ status }) => status)
    .filter((status) => status !== 'not-applicable');
  const counts = [...new Set(statuses)].map(
    (status) => `${statuses.filter((other) => other === status).length} ${STATUS_LABELS[status]}`,
  );
  return counts.join(', ') || 'no verdict';
}

/** "cache (crash, zone): …", with one line for the failures that share a reason. */
export function unfixedLines({ unfixed }: Pick<FixResult, 'unfixed'>): string[] {
  const lines = unfixed.map(({ workload, reason }) => {
    const alike = unfixed.filter((other) => other.workload === workload && other.reason === reason);
    return `${workload} (${alike.map(({ failure }) => failure).join(', ')}): ${reason}`;
  });
  return [...new Set(lines)];
}

export function stripInWords({ seconds, bars }: Strip): string {
  const sum = (kind: keyof Strip['bars'][number]): number => bars.reduce((all, bar) => all + bar[kind], 0);
  const second = (index: number): number => Math.round((index * seconds) / bars.length);
  const bad = (['slow', 'failed'] as const).flatMap((kind) => {
    const [first, last] = [bars.findIndex((bar) => bar[kind] > 0), bars.findLastIndex((bar) => bar[kind] > 0)];
    return first < 0 ? [] : [`${sum(kind)} ${kind} between ${second(first)} s and ${second(last + 1)} s`];
  });
  return `Requests over ${Math.round(seconds)} s: ${[`${sum('served')} served`, ...bad].join(', ')}`;
}

const SHOWN_NAMES = 4;

export function fewNames(names: readonly string[]): string {
  const rest = names.length - SHOWN_NAMES;
  return `${names.slice(0, SHOWN_NAMES).join(', ')}${rest > 0 ? ` and ${rest} more` : ''}`;
}

/** The line below the table. It says which kinds of assumptions the full list has. */
export function assumptionsLine(assumptions: readonly Assumption[]): string {
  const sentences = {
    'stand-in': 'Stand-in containers ran in its place.',
    placeholder: 'Missing objects got placeholders.',
    skipped: 'Some of the input was skipped.',
  };
  const made = Object.entries(sentences).filter(([kind]) => assumptions.some((one) => one.kind === kind));
  return [SCOPE, ...made.map(([, text]) => text)].join(' ');
}
