// Applies the drill file's `accept` entries to a result.
import { listed } from '../observe/selectors/words.ts';
import type { AcceptEntry, DrillSettings } from './application/application.ts';
import { objectText } from './application/assumptions.ts';
import { FAILURE_NAMES, type DrillCell, type DrillResult, type UnjudgedObject } from './result.ts';
import { allCells } from './status.ts';

/** `object` is `Kind name`, `Kind namespace/name` or a path. `written` may leave out the kind, the namespace or leading folders. */
export function isNamed(object: string, written: string): boolean {
  const [, kind, namespace = 'default', name] = /^(\w+) (?:(\S+)\/)?(\S+)$/.exec(object) ?? [];
  if (`/${object}`.endsWith(`/${written}`)) return true;
  const forms = [`${name}`, `${namespace}/${name}`].flatMap((form) => [form, `${kind}/${form}`.toLowerCase()]);
  return kind !== undefined && forms.includes(written.replace(' ', '/').toLowerCase());
}

export function withAccepted(
  result: DrillResult,
  { accept, skip }: Pick<DrillSettings, 'accept' | 'skip'>,
): DrillResult {
  const idsOf = (written: string) =>
    result.workloads.filter((row) => isNamed(objectText(row), written)).map(({ id }) => id);
  const acceptsCell = (entry: AcceptEntry, { workload, failure, status }: DrillCell): boolean => {
    if ('unjudged' in entry) return status === 'not-judged' && idsOf(entry.unjudged).includes(workload);
    const isOpen = status === 'failed' || status === 'not-judged';
    return (
      isOpen && 'workload' in entry && entry.failures.includes(failure) && idsOf(entry.workload).includes(workload)
    );
  };
  const used = new Set<AcceptEntry>();
  const marked = <T extends DrillCell | UnjudgedObject>(item: T, matches: (entry: AcceptEntry) => boolean): T => {
    const entry = accept.find(matches);
    if (entry === undefined) return item;
    used.add(entry);
    return { ...item, accepted: entry.reason, ...('status' in item && { status: 'accepted' }) };
  };
  const failures = result.failures.map((row) => ({
    ...row,
    cells: row.cells.map((cell) => marked(cell, (entry) => acceptsCell(entry, cell))),
  }));
  const warnings = result.warnings.map((warning) =>
    marked(
      warning,
      (entry) =>
        'warning' in entry && entry.warning === warning.id && isNamed(warning.object, entry.object ?? warning.object),
    ),
  );
  const unjudged = result.unjudged.map((item) =>
    marked(item, (entry) => 'unjudged' in entry && isNamed(item.object, entry.unjudged)),
  );

  // A failure that did not run says nothing about the entries that are meant for it.
  const ran = failures.map(({ name }) => name);
  const isComplete = FAILURE_NAMES.every((name) => ran.includes(name) || skip.includes(name));
  const whyUnused = (entry: AcceptEntry): string | undefined => {
    if ('workload' in entry) {
      if (idsOf(entry.workload).length === 0) return `There is no workload named ${entry.workload}.`;
      const needed = allCells(result)
        .filter((cell) => acceptsCell(entry, cell))
        .map(({ failure }) => failure);
      const stale = entry.failures.filter((name) => ran.includes(name) && !needed.includes(name));
      return stale.length === 0 ? undefined : `${entry.workload} no longer fails ${listed(stale, stale.length)}.`;
    }
    const dependsOnRuns = 'warning' in entry ? entry.warning === 'worker-downtime' : idsOf(entry.unjudged).length > 0;
    if (used.has(entry) || (dependsOnRuns && !isComplete)) return undefined;
    if ('unjudged' in entry) return `Nothing named ${entry.unjudged} was left unjudged.`;
    return `There is no ${entry.warning} warning${entry.object === undefined ? '' : ` for ${entry.object}`}.`;
  };
  const unusedAccepts = accept.flatMap((entry) => {
    const text = result.obstacle ? undefined : whyUnused(entry);
    return text === undefined ? [] : { file: entry.file, line: entry.line, text };
  });
  return { ...result, failures, warnings, unjudged, unusedAccepts };
}
