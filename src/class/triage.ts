// Ranks a lab's students by their need for help, and summarizes the class.
import type { LabProgress, LabRow } from './lab.ts';

/** Milliseconds on one step after which a student counts as stuck, even without an error. */
export const STUCK_AFTER = 4 * 60_000;
export const RECENT_COMMANDS = 5;
const STUCK_FAILURES = 3;

/** In the roster's order. */
export const STATUSES = ['needs-help', 'working', 'starting', 'away', 'not-started', 'offline', 'done'] as const;
export type Status = (typeof STATUSES)[number];

/** Why a student needs help. Empty if nothing suggests that they do. */
export function reasonsOf({ isOnline, isHandUp, activity, elapsed, progress }: LabRow): string[] {
  if (!isOnline) return [];
  const reasons = isHandUp ? ['Hand raised'] : [];
  if (activity === 'failed') reasons.push("The lesson couldn't be set up");
  if (activity !== 'working' || progress === undefined) return reasons;
  if (elapsed >= STUCK_AFTER) reasons.push(`${Math.floor(elapsed / 60_000)} minutes on this step`);
  if (progress.failures >= STUCK_FAILURES) reasons.push(`${progress.failures} recent commands failed`);
  return reasons;
}

export function statusOf(row: LabRow): Status {
  if (!row.isOnline) return row.activity === 'done' ? 'done' : 'offline';
  return row.activity === 'failed' || reasonsOf(row).length > 0 ? 'needs-help' : row.activity;
}

/** Within a status, raised hands come first, followed by whoever has been on their step the longest. */
export function ranked(rows: readonly LabRow[]): LabRow[] {
  const rank = (row: LabRow): number => STATUSES.indexOf(statusOf(row));
  return [...rows].sort(
    (a, b) => rank(a) - rank(b) || Number(b.isHandUp) - Number(a.isHandUp) || b.elapsed - a.elapsed || a.seat - b.seat,
  );
}

export interface Group {
  /** That of the group's first student. */
  readonly progress: LabProgress;
  readonly count: number;
}

/** How many students are working on each step, in lesson order. */
export function stepCounts(rows: readonly LabRow[]): Group[] {
  return groupWorking(rows, ({ item, step }) => `${item}/${step}`).sort(
    (a, b) => a.progress.item - b.progress.item || a.progress.step - b.progress.step,
  );
}

export function commonestError(rows: readonly LabRow[]): Group | undefined {
  const failing = rows.filter(({ progress }) => progress?.error !== '');
  return groupWorking(failing, ({ error }) => withoutNames(error)).sort((a, b) => b.count - a.count)[0];
}

function groupWorking(rows: readonly LabRow[], keyOf: (progress: LabProgress) => string): Group[] {
  const groups = new Map<string, Group>();
  for (const { progress, activity, isOnline } of rows) {
    if (progress === undefined || activity !== 'working' || !isOnline) continue;
    const key = keyOf(progress);
    const group = groups.get(key) ?? { progress, count: 0 };
    groups.set(key, { ...group, count: group.count + 1 });
  }
  return [...groups.values()];
}

/**
 * Masks quoted text, the usual places of unquoted names, and words that look like a path, number or generated name.
 * The word before a quoted name stays, because it is a resource such as `jobs.batch`.
 */
function withoutNames(error: string): string {
  return error
    .replace(/"[^"]*"|\B'[^']*'\B/g, '""')
    .replace(/\S+(?=: (command not found|not found|No such file))/g, '*')
    .replace(/\b(pod|container|node|namespace|host:?) \S+/g, '$1 *')
    .replace(/\S+( "")?/g, (word, quoted) => (!quoted && /\d|\w[-./]\w/.test(word) ? '*' : word));
}
