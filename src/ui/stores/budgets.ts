// Each store of history has a limit of records. Records can be large, so a store also has a budget of bytes.
import type { LoadResult } from '../../contracts/notes/browser.ts';
import type { DialRecord, TraceEvent } from '../../sim/trace.ts';
import { forgetVersions, type History, type OutputLine } from '../../observe/model/history.ts';
import type { Ring } from '../../observe/model/ring.ts';
import type { Schedule, World } from '../../observe/model/world.ts';
import { PREFIX } from '../../observe/store/stored.ts';

const MB = 1_000_000;

export const BUDGETS = {
  journal: 40 * MB,
  revisions: 24 * MB,
  deletedObjects: 16 * MB,
  /** The versions of one object that exists. */
  oneObject: 1 * MB,
  commands: 16 * MB,
  schedules: 16 * MB,
  outputs: 8 * MB,
  answers: 2 * MB,
  pages: 16 * MB,
} as const;

/** A sweep looks at all stores, so it happens once for this many new bytes. */
export const SWEEP_BYTES = 4 * MB;

/** About this many versions remain of a Pod that an outage has replaced. */
const WRITES_PER_POD = 6;

/** Estimates for a record without its texts, and for a chain of packet rules. */
const RECORD_BYTES = 150;
const CHAIN_BYTES = 500;

/** An estimate of the memory that a record takes while a store keeps it. Packets have a fixed size, so their limits suffice. */
export function bytesOf(event: TraceEvent): number {
  if (event.kind === 'packet') return 0;
  if (event.kind === 'output') return bytesOfLine(event);
  if (event.kind === 'tables')
    return CHAIN_BYTES * total(Object.values(event.tables), (table) => Object.keys(table).length);
  if (event.kind === 'connection' && event.state === 'open') return bytesOfDial(event);
  if (event.kind === 'drop' && event.dial !== undefined) return bytesOfDial(event.dial);
  if (event.kind !== 'note') return RECORD_BYTES;
  const { note } = event;
  if (note.type === 'etcd.apply') return RECORD_BYTES + total(note.changes, bytesOfWrite);
  if (note.type === 'browser.loaded') return bytesOfPage(note.result);
  if (note.type === 'schedule') return bytesOfSchedule(note);
  return RECORD_BYTES + (note.type === 'internet' ? (note.body?.length ?? 0) : 0);
}

/** Drops the oldest records of each store that exceeds its budget. */
export function sweep(history: History, world: World): void {
  const { revisions, byRevision, byKey, outputs } = history;
  fitRing(revisions, bytesOfWrite, BUDGETS.revisions);
  const oldest = revisions.items[0]?.at ?? 0;
  for (const [revision, [write]] of byRevision)
    if (write !== undefined && write.at < oldest) byRevision.delete(revision);
  fitDeletedObjects(history, world);
  for (const writes of byKey.values()) forgetVersions(writes, beyond(writes, bytesOfWrite, BUDGETS.oneObject).length);
  for (const commands of [history.commands.items, history.chains.list])
    for (const { writes } of beyond(commands, (one) => total(one.writes, bytesOfWrite), BUDGETS.commands))
      writes.length = 0;
  for (const [uid] of beyond([...history.schedules], ([, all]) => total(all, bytesOfSchedule), BUDGETS.schedules))
    history.schedules.delete(uid);
  fitRing(history.answers, ({ body = '' }) => body.length, BUDGETS.answers);
  for (const [key] of beyond([...history.pages], ([, page]) => bytesOfPage(page), BUDGETS.pages))
    history.pages.delete(key);
  fitOutputs([...outputs.values()]);
}

/** The verdict on an outage reads every Pod that it replaced, so a large cluster gets room for all of them. */
function fitDeletedObjects(history: History, world: World): void {
  const budget = Math.max(BUDGETS.deletedObjects, WRITES_PER_POD * total(world.pods.values(), bytesOfWrite));
  const deleted = [...history.byKey].filter(([key]) => !world.objects.has(key));
  for (const [key, writes] of beyond(deleted, ([, all]) => total(all, bytesOfWrite), budget)) {
    history.byKey.delete(key);
    if (key.startsWith(PREFIX.pods))
      history.podsForgottenUntil = Math.max(history.podsForgottenUntil, writes.at(-1)?.at ?? 0);
  }
}

/** The busiest processes lose lines first. */
function fitOutputs(rings: readonly Ring<OutputLine>[]): void {
  const sizes = rings.map(({ items }) => total(items, bytesOfLine));
  let share = BUDGETS.outputs;
  while (total(sizes, (size) => Math.min(size, share)) > BUDGETS.outputs) share /= 2;
  for (const ring of rings) fitRing(ring, bytesOfLine, share);
}

function fitRing<T>(ring: Ring<T>, sizeOf: (item: T) => number, budget: number): void {
  const { length } = beyond(ring.items, sizeOf, budget);
  if (length === 0) return;
  ring.items = ring.items.slice(length);
  ring.dropped += length;
}

/** The oldest items, for which the budget has no room. The newest item always has room. */
export function beyond<T>(items: readonly T[], sizeOf: (item: T) => number, budget: number): T[] {
  let left = budget;
  const last = items.findLastIndex((item) => (left -= sizeOf(item)) < 0);
  return items.slice(0, Math.max(0, Math.min(last + 1, items.length - 1)));
}

const bytesOfWrite = ({ value = '' }: { readonly value?: string }): number => RECORD_BYTES + value.length;
const bytesOfDial = ({ rules }: Pick<DialRecord, 'rules'>): number => 2 * RECORD_BYTES * (1 + rules.length);
const bytesOfLine = ({ text }: { readonly text: string }): number => RECORD_BYTES + text.length;
const bytesOfSchedule = ({ verdicts }: Pick<Schedule, 'verdicts'>): number => RECORD_BYTES * (1 + 3 * verdicts.length);

function bytesOfPage(result: LoadResult): number {
  if (result.kind === 'page') return RECORD_BYTES + result.html.length + result.text.length;
  return RECORD_BYTES + (result.kind === 'text' ? result.text.length : 0);
}

function total<T>(items: Iterable<T>, sizeOf: (item: T) => number): number {
  let sum = 0;
  for (const item of items) sum += sizeOf(item);
  return sum;
}
