import type { Invariant } from './invariant.ts';

/** etcd's guarantees "reliable" and "resumable": after any failure, a watch continues with the next event of the history. */
export const watchResumable: Invariant = {
  name: 'watch resumable',
  says: 'A watch never misses a change, even if it has to reconnect.',
  subscribesTo: ['delivery'],
  create:
    () =>
    (_event, { delivery, history }) => {
      if (delivery === undefined || delivery.by !== 'event') return undefined;
      const { who, prefix, from, to, revisions } = delivery;
      if (prefix === undefined || from === undefined) return undefined;
      const told = new Set(revisions);
      const missed = history.between(prefix, from, to)?.find((revision) => !told.has(revision));
      return missed === undefined ? undefined : `${who} went from ${from} to ${to} but missed revision ${missed}`;
    },
};
