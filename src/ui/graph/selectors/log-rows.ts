import { lastIndex, termAt } from '../../stores/fold-raft.ts';
import type { History } from '../../stores/history.ts';
import { PREFIX } from '../../stores/parse.ts';
import type { MemberState, Revision, World } from '../../stores/world.ts';

export interface LogRow {
  readonly index: number;
  readonly cells: readonly LogCell[];
  readonly revision?: number;
  readonly text: string;
  readonly committed: boolean;
  /** A command that was typed, or a client outside, made this write. */
  readonly own: boolean;
}

export interface LogCell {
  readonly host: string;
  readonly term?: number;
  /** Written but not yet safe on its disk. */
  readonly sent: boolean;
}

export interface LogWindow {
  readonly count: number;
  /** Includes entries that only renew a lease. */
  readonly renewals: boolean;
  /** An entry that the rows must contain. Without one they are the newest. */
  readonly around?: number | undefined;
}

/** Entries that are looked at for one window: renewals can fill a quiet cluster's log. */
const SEARCHED = 2_000;

/** Rows of all members' logs side by side, the newest last. `commit` is the last row that is committed. */
export function logRows(
  world: World,
  history: History,
  hosts: readonly string[],
  { count, renewals, around }: LogWindow,
): { readonly rows: LogRow[]; readonly commit: number } {
  const members = hosts.map((host) => world.members.get(host));
  const newest = Math.max(0, ...members.map((member) => (member === undefined ? 0 : lastIndex(member))));
  const commit = Math.max(0, ...members.map((member) => member?.commit ?? 0));
  const last = around === undefined ? newest : Math.min(newest, around + (count >> 1));
  const first = Math.max(1, last - SEARCHED);
  const writes = revisionsByIndex(history, first);
  const rows: LogRow[] = [];
  for (let index = last; index >= first && rows.length < count; index--) {
    const written = writes.get(index);
    const text = written === undefined ? textOf(world, index) : shorten(written.key);
    const own = written !== undefined && isOwn(history, written);
    if (!renewals && !own && isRenewal(text, written)) continue;
    rows.push({
      index,
      cells: members.map((member, i) => cellOf(member, hosts[i] ?? '', index)),
      text,
      committed: index <= commit,
      own,
      ...(written === undefined ? {} : { revision: written.revision }),
    });
  }
  rows.reverse();
  return { rows, commit: rows.findLast((row) => row.committed)?.index ?? 0 };
}

/** Log index of the newest write that a person made. */
export function ownLastWrite(history: History): number | undefined {
  const { items } = history.revisions;
  const before = searched.get(history);
  let found = before?.found;
  for (let i = items.length - 1; i >= 0; i--) {
    const revision = items[i];
    if (revision === undefined || revision === before?.newest) break;
    if (!isOwn(history, revision)) continue;
    found = revision;
    break;
  }
  searched.set(history, { newest: items.at(-1), found });
  return found?.index;
}

/** Results of earlier searches. The next search looks only at newer revisions. */
const searched = new WeakMap<
  History,
  { readonly newest: Revision | undefined; readonly found: Revision | undefined }
>();

/** Events that controllers report about a command have its cause, too. */
function isOwn(history: History, { cause, key }: Revision): boolean {
  const by = cause === undefined ? undefined : history.causes.get(cause)?.action.by;
  return (by === 'terminal' || by === 'client') && !key.startsWith(PREFIX.events);
}

/** An update of a Lease, or of the keys by which API servers tell that they live. */
function isRenewal(text: string, written: Revision | undefined): boolean {
  if (written === undefined) return /^(lease (grant|revoke)|(master)?leases\/)/.test(text);
  return /^masterleases\//.test(text) || (/^leases\//.test(text) && !written.created && written.value !== undefined);
}

function cellOf(member: MemberState | undefined, host: string, index: number): LogCell {
  const term = member === undefined ? undefined : termAt(member, index);
  if (member === undefined || term === undefined) return { host, sent: false };
  return { host, term, sent: index > member.durable && index > member.commit };
}

function revisionsByIndex(history: History, first: number): Map<number, Revision> {
  const found = new Map<number, Revision>();
  const { items } = history.revisions;
  for (let i = items.length - 1; i >= 0; i--) {
    const revision = items[i];
    if (revision === undefined || revision.index < first) break;
    found.set(revision.index, revision);
  }
  return found;
}

/** "put /registry/pods/…" → "pods/…"; others as the leader named them. */
function textOf(world: World, index: number): string {
  const text = world.entries.get(index)?.text ?? '';
  return text.replace(/^(put|txn) \/registry\//, '').replace('/registry/', '');
}

export function shorten(key: string): string {
  return key.replace(/^\/registry\//, '');
}
