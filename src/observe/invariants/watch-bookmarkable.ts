import type { Invariant } from './invariant.ts';

/** Clients can resume from a bookmark, and an API server can answer from its cache at a revision. */
export const watchBookmarkable: Invariant = {
  name: 'watch bookmarkable',
  says: 'A bookmark names a revision only after the watch has sent all changes up to it.',
  subscribesTo: ['delivery'],
  create:
    () =>
    (_event, { delivery, history }) => {
      if (delivery === undefined || delivery.by !== 'bookmark') return undefined;
      const { who, prefix, from, to } = delivery;
      if (prefix === undefined || from === undefined) return undefined;
      const passed = history.between(prefix, from, to)?.[0];
      return passed === undefined ? undefined : `${who} got a bookmark at ${to} but missed revision ${passed}`;
    },
};
