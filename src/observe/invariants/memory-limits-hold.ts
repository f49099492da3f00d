import { quantityMilliValue } from '../../api/quantity.ts';
import type { Container, Pod } from '../../api/types.gen.ts';
import { PREFIX } from '../store/stored.ts';
import type { CommittedChange } from './commit.ts';
import type { Invariant } from './invariant.ts';

/** The API server knows the limits, and the machines report the memory that containers use. */
export const memoryLimitsHold: Invariant = {
  name: 'memory limits hold',
  says: 'No container uses more memory than its limit.',
  subscribesTo: ['commit', 'container', 'memory'],
  create() {
    const pods = new Map<string, CommittedChange>();
    /** Running containers by id. */
    const containers = new Map<string, { readonly pod: string; readonly uid: string; readonly container: string }>();
    return (event, { commit }) => {
      for (const change of commit?.changes ?? []) {
        if (!change.key.startsWith(PREFIX.pods)) continue;
        if (change.deleted) pods.delete(change.key);
        else pods.set(change.key, change);
      }
      if (event.kind !== 'note') return undefined;
      const { note } = event;
      if (note.type === 'container') {
        if (note.state === 'exited') containers.delete(note.id);
        else containers.set(note.id, note);
      }
      if (note.type !== 'memory') return undefined;
      const { pod, uid, container } = containers.get(note.container) ?? { pod: '', uid: '', container: '' };
      const object = pods.get(`${PREFIX.pods}${pod}`)?.object as Pod | undefined;
      if (object?.metadata.uid !== uid) return undefined;
      const limit = limitOf(object, container);
      return note.bytes > limit
        ? `container ${container} of ${pod} uses ${note.bytes} bytes, its limit is ${limit}`
        : undefined;
    };
  },
};

/** The kubelet applies a changed limit after a while. Until then, the status has the old one. */
function limitOf({ spec, status }: Pod, container: string): number {
  const limits = [spec.containers, status?.containerStatuses ?? []].map(
    (all: readonly Pick<Container, 'name' | 'resources'>[]) =>
      all.find(({ name }) => name === container)?.resources?.limits?.['memory'],
  );
  return Math.max(...limits.map((limit) => (limit === undefined ? 0 : quantityMilliValue(limit) / 1000))) || Infinity;
}
