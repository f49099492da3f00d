// Models plugin/pkg/admission/antiaffinity.
import { POD } from '../../../../api/kinds/index.ts';
import { forbidden } from '../../../../api/status.ts';
import { asPod } from '../../resources/pod.ts';
import type { AdmissionPlugin } from '../../server.ts';

const HOST = 'kubernetes.io/hostname';

export const limitPodHardAntiAffinityTopology: AdmissionPlugin = {
  name: 'LimitPodHardAntiAffinityTopology',
  validate(_server, { kind, name, operation, subresource }, object) {
    if (kind !== POD || subresource !== '' || object === undefined || operation === 'DELETE') return;
    const terms = asPod(object).spec?.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
    if (terms.some(({ topologyKey }) => topologyKey !== HOST))
      throw forbidden(
        kind,
        name,
        `affinity.PodAntiAffinity.RequiredDuringScheduling has TopologyKey ${terms.find(({ topologyKey }) => topologyKey !== HOST)?.topologyKey ?? ''} but only key ${HOST} is allowed`,
      );
  },
};
