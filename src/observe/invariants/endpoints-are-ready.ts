import { isConditionTrue } from '../../api/conditions.ts';
import type { EndpointSlice, Pod } from '../../api/types.gen.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { PREFIX } from '../store/stored.ts';
import { QuietPeriod } from './quiet-period.ts';
import type { CommittedChange } from './commit.ts';
import type { Invariant } from './invariant.ts';

/** An endpoint may stay ready for this long after its pod is not. */
const BOUND: Micros = 10 * SECOND;

export const endpointsAreReady: Invariant = {
  name: 'endpoints are ready',
  says: 'In a healthy cluster, an EndpointSlice lists only Ready Pods as ready, with up to 10 s of lag.',
  subscribesTo: ['fault', 'process', 'commit'],
  create(exemptions) {
    const slices = new Map<string, readonly string[]>();
    const ready = new Map<string, string>();
    const quietPeriod = new QuietPeriod();
    exemptions.push(quietPeriod);
    const stale = new Map<string, Micros>();
    let lastCheckedAt: Micros = 0;
    const review = (at: Micros) => {
      const named = new Map([...slices].flatMap(([key, uids]) => uids.map((uid) => [uid, key] as const)));
      const living = new Set(ready.values());
      for (const uid of [...stale.keys()]) if (!named.has(uid) || living.has(uid)) stale.delete(uid);
      for (const uid of named.keys()) if (!living.has(uid) && !stale.has(uid)) stale.set(uid, at);
      const quiet = quietPeriod.since(at);
      if (quiet === undefined) return undefined;
      for (const [uid, since] of stale) {
        if (at - Math.max(since, quiet) <= BOUND) continue;
        stale.set(uid, at);
        return `${named.get(uid) ?? ''} has wrongly listed Pod ${uid} as ready for ${Math.floor((at - since) / SECOND)} s`;
      }
      return undefined;
    };
    return (event, { commit }) => {
      quietPeriod.fold(event);
      for (const change of commit?.changes ?? []) fold(change, slices, ready);
      if (event.at < lastCheckedAt + SECOND) return undefined;
      lastCheckedAt = event.at;
      return review(event.at);
    };
  },
};

function fold({ key, object }: CommittedChange, slices: Map<string, readonly string[]>, ready: Map<string, string>) {
  if (key.startsWith(PREFIX.endpointslices)) {
    const endpoints = (object as EndpointSlice | undefined)?.endpoints ?? [];
    const uids = endpoints
      .filter(({ conditions, targetRef }) => conditions?.ready !== false && targetRef?.kind === 'Pod')
      .map(({ targetRef }) => targetRef?.uid ?? '');
    if (object === undefined) slices.delete(key);
    else slices.set(key, uids);
  }
  if (key.startsWith(PREFIX.pods)) {
    const pod = object as Pod | undefined;
    const isReady = isConditionTrue(pod?.status?.conditions, 'Ready') && pod?.metadata.deletionTimestamp === undefined;
    if (isReady) ready.set(key, pod?.metadata.uid ?? '');
    else ready.delete(key);
  }
}
