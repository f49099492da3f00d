import type { EndpointSlice, Pod } from '../../api/types.gen.ts';
import { PREFIX } from '../store/stored.ts';
import type { CommittedChange } from './commit.ts';
import type { Invariant } from './invariant.ts';
import { LaggingWatches } from './lagging-watches.ts';

/** A Service's endpoints have addresses of existing pods. They may be late but never wrong. */
export const endpointsArePods: Invariant = {
  name: 'endpoints are pods',
  says: 'Each ready endpoint has its Pod’s IP address (or an earlier one, if the controller’s watch is lagging).',
  subscribesTo: ['commit', 'lease', 'belief'],
  create(exemptions) {
    const pods = new Map<string, CommittedChange>();
    /** All addresses that a pod has had, by uid. */
    const had = new Map<string, ReadonlySet<string>>();
    const lagging = new LaggingWatches(['pods']);
    exemptions.push(lagging);
    return (event, { commit }) => {
      lagging.fold(event, commit);
      for (const change of commit?.changes ?? []) {
        const { key } = change;
        if (key.startsWith(PREFIX.pods)) {
          const before = pods.get(key)?.object?.metadata.uid ?? '';
          if (change.deleted || change.object === undefined) {
            pods.delete(key);
            had.delete(before);
          } else {
            pods.set(key, change);
            remember(had, change.object as Pod);
          }
        }
        if (!key.startsWith(PREFIX.endpointslices)) continue;
        const late = (uid: string, address: string): boolean =>
          had.get(uid)?.has(address) === true && lagging.lagging(event.at);
        const wrong = mismatch(change.object as EndpointSlice | undefined, pods, late);
        if (wrong !== undefined) return `${key}: ${wrong}`;
      }
      return undefined;
    };
  },
};

function remember(had: Map<string, ReadonlySet<string>>, { metadata, status }: Pod): void {
  const { uid = '' } = metadata;
  if (status?.podIP !== undefined) had.set(uid, new Set([...(had.get(uid) ?? []), status.podIP]));
}

function mismatch(
  slice: EndpointSlice | undefined,
  pods: ReadonlyMap<string, CommittedChange>,
  isLate: (uid: string, address: string) => boolean,
): string | undefined {
  for (const { targetRef, conditions, addresses } of slice?.endpoints ?? []) {
    if (targetRef?.kind !== 'Pod' || conditions?.ready !== true) continue;
    const key = `${PREFIX.pods}${targetRef.namespace ?? ''}/${targetRef.name ?? ''}`;
    const pod = pods.get(key)?.object as Pod | undefined;
    // The pod was deleted during the write of the endpoint. The endpoint is late, not wrong.
    if (pod === undefined || pod.metadata.uid !== targetRef.uid) continue;
    const ip = pod.status?.podIP;
    const [address = ''] = addresses;
    if (ip !== undefined && ip !== address && !isLate(targetRef.uid ?? '', address))
      return `${key} has the address ${ip}, the endpoint says ${address}`;
  }
  return undefined;
}
