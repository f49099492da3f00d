// Models pkg/registry/core/persistentvolume/strategy.go.
import type { KubeObject, PersistentVolume } from '../../../api/types.gen.ts';
import type { Rules } from '../server.ts';
import { withMember } from '../storage/objects.ts';
import { DEFAULT_RULES } from './rules.ts';

/** The server notes when the phase changes. */
export const persistentVolumeRules: Rules = {
  ...DEFAULT_RULES,
  returnsDeleted: true,
  stamp: (object, now) => withMember(object, 'status', { ...statusOf(object), lastPhaseTransitionTime: now }),
  stampUpdate(next, current, now) {
    const [status, before] = [statusOf(next), statusOf(current)];
    if (status.phase === before.phase || status.lastPhaseTransitionTime !== before.lastPhaseTransitionTime) return next;
    return withMember(next, 'status', { ...status, lastPhaseTransitionTime: now });
  },
};

function statusOf(object: KubeObject): NonNullable<PersistentVolume['status']> {
  return (object as PersistentVolume).status ?? {};
}
