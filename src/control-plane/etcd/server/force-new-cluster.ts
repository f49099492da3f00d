// `--force-new-cluster`: the way out of a lost quorum. Models server/etcdserver/bootstrap.go and server/storage/util.go
import type { Entry, MemberId, Restored } from '../raft/types.ts';
import { membersOf } from '../raft/quorum.ts';
import { confChangeOf, type MemberChange } from './membership.ts';
import { encodeRequest } from './request.ts';

/**
 * The log of a member that is alone from now on. It ends at the commit index and then removes every other member. These entries count as
 * committed without a vote. `added`: the new entries.
 */
export function forceNewCluster(restored: Restored, self: MemberId): Restored & { readonly added: readonly Entry[] } {
  const { hardState, snapshot } = restored;
  const commit = Math.max(hardState.commit, snapshot?.index ?? 0);
  const kept = restored.entries.filter(({ index }) => index <= commit);
  const members = new Set(snapshot === undefined ? [] : membersOf(snapshot.configuration));
  for (const { type, id } of kept.flatMap(({ change }) => change?.changes ?? [])) {
    if (type === 'remove') members.delete(id);
    else if (type !== 'update') members.add(id);
  }
  const others = [...members].filter((id) => id !== self).sort();
  // A member that is already alone needs no vote for the rest of its log.
  if (others.length === 0) return { ...restored, added: [] };
  const added = others.map((id, at): Entry => {
    const conf: MemberChange = { type: 'remove', id };
    const data = encodeRequest({ id: '', op: { conf } });
    return { term: hardState.term, index: commit + 1 + at, size: 0, change: confChangeOf(conf), data };
  });
  return {
    ...restored,
    hardState: { ...hardState, commit: commit + added.length },
    entries: [...kept, ...added],
    added,
  };
}
