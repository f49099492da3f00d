import { MAX_RATE, MAX_TOTAL_RATE, optionsText, type Visit as RequestSpec } from '../../api/visitors.ts';
import { shellWord } from '../../lib/shell-word.ts';

export function lineOfVisit(visit: RequestSpec): string {
  const resolve = visit.resolve === undefined ? '' : ` --resolve ${shellWord(visit.resolve)}`;
  return `visit ${shellWord(visit.url)}${optionsText(visit)}${resolve}`;
}

/** The most visits a second that each of these entries can get. */
export const highestRate = (entries: number): number => Math.min(MAX_RATE, MAX_TOTAL_RATE / entries);

/** The lines that start regular visits, or change their rate. */
export function visitLines(entries: readonly RequestSpec[], perSecond: number): string[] {
  return entries.map((entry) => lineOfVisit({ ...entry, every: Math.ceil(1000 / perSecond) }));
}

export function patchLine(kind: string, { namespace = '', name = '' }, patch: object): string {
  return `kubectl -n ${shellWord(namespace)} patch ${kind} ${shellWord(name)} --type=merge -p ${shellWord(JSON.stringify(patch))}`;
}
