// A namespace's annotation chooses the nodes of its pods. Models plugin/pkg/admission/podnodeselector.
import { NAMESPACE, POD } from '../../../../api/kinds/index.ts';
import { forbidden } from '../../../../api/status.ts';
import { asPod } from '../../resources/pod.ts';
import type { AdmissionPlugin } from '../../server.ts';

const ANNOTATION = 'scheduler.alpha.kubernetes.io/node-selector';

export const podNodeSelector: AdmissionPlugin = {
  name: 'PodNodeSelector',
  admit(server, { operation, kind, name, namespace, subresource }, object) {
    if (kind !== POD || subresource !== '' || operation !== 'CREATE') return object;
    const home = server.storage(NAMESPACE).cache.get(NAMESPACE.storagePrefix + namespace);
    const text = home?.metadata.annotations?.[ANNOTATION] ?? '';
    const pod = asPod(object);
    if (text === '' || pod.spec === undefined) return object;
    const wanted = Object.fromEntries(text.split(',').map((pair) => pair.split('=').map((part) => part.trim())));
    const own = pod.spec.nodeSelector ?? {};
    if (Object.entries(own).some(([label, value]) => label in wanted && wanted[label] !== value))
      throw forbidden(kind, name, 'pod node label selector conflicts with its namespace node label selector');
    return { ...pod, spec: { ...pod.spec, nodeSelector: { ...own, ...wanted } } };
  },
};
