import { shared } from '../../defaults/mutable.ts';
import { defaultPod } from '../../defaults/pod.ts';
import { define } from '../../definition.ts';
import { qosClass } from '../../pods.ts';
import type { Pod } from '../../types.gen.ts';
import { validatePodCreate, validatePodStatusUpdate, validatePodUpdate } from '../../validation/pod.ts';
import { copyAppArmorAnnotations } from './app-armor.ts';
import { POD } from './kind.ts';
import { mergedAffinity, mergedConstraints } from './label-keys.ts';
import { podTable } from './table.ts';

/** Unset times are null on the wire. */
const ZERO_TIMES = { lastProbeTime: null, lastTransitionTime: null } as unknown as { lastProbeTime: string };

export const podDefinition = define<Pod>({
  kind: POD,
  setDefaults: defaultPod,
  defaultsOnlySpec: true,
  prepareForCreate: (pod) => {
    pod.status = { phase: 'Pending', qosClass: qosClass(pod.spec) };
    if ((pod.spec.schedulingGates ?? []).length > 0) {
      pod.status.conditions = [
        {
          type: 'PodScheduled',
          status: 'False',
          reason: 'SchedulingGated',
          ...ZERO_TIMES,
          message: 'Scheduling is blocked due to non-empty scheduling gates',
        },
      ];
    }
    copyAppArmorAnnotations(pod);
    const { affinity, topologySpreadConstraints } = pod.spec;
    if (affinity !== undefined) pod.spec.affinity = shared(mergedAffinity(affinity, pod));
    if (topologySpreadConstraints !== undefined)
      pod.spec.topologySpreadConstraints = shared(mergedConstraints(topologySpreadConstraints, pod));
  },
  prepareForUpdate: (pod, old) => {
    pod.status = shared(old.status ?? {});
  },
  validate: validatePodCreate,
  validateUpdate: validatePodUpdate,
  prepareForStatusUpdate: (pod, old) => {
    if (old.metadata.ownerReferences !== undefined) {
      pod.metadata.ownerReferences = shared(old.metadata.ownerReferences);
    }
    pod.status ??= {};
    pod.status.qosClass = old.status?.qosClass ?? qosClass(old.spec);
  },
  validateStatusUpdate: validatePodStatusUpdate,
  table: podTable,
});
