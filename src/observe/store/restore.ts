import type { EtcdChange, TraceNote } from '../../sim/trace.ts';

type Restored = Extract<TraceNote, { type: 'etcd.restored' }>;

/** The last restore of a backup, and the members that have started from it. */
export interface Restore {
  readonly id: string;
  readonly members: readonly string[];
}

/**
 * Each member reports the backup from which it starts, but only the first one changes the objects. `changes` then lead from the present keys to
 * those of the backup. A member that reports the same backup again was restored again.
 */
export function followRestore(
  last: Restore | undefined,
  note: Restored,
  objects: ReadonlyMap<string, { readonly value: string }>,
): { readonly restore: Restore; readonly changes: readonly EtcdChange[] | undefined } {
  const id = `${note.cluster} ${note.revision}`;
  if (last?.id === id && !last.members.includes(note.member))
    return { restore: { id, members: [...last.members, note.member] }, changes: undefined };
  const kept = new Set(note.keys.map(({ key }) => key));
  const gone = [...objects.keys()].filter((key) => !kept.has(key));
  const changes = [
    ...gone.map((key) => ({ key, createRevision: note.revision, version: 0 })),
    ...note.keys.filter(({ key, value }) => objects.get(key)?.value !== value),
  ];
  return { restore: { id, members: [note.member] }, changes };
}
