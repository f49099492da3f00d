// Copies the zone and region of a node to its pods, which can read them as they read their other labels. Models
// plugin/pkg/admission/podtopologylabels.
import { NODE, POD } from '../../../api/kinds/index.ts';
import { asPod } from '../resources/pod.ts';
import type { AdmissionPlugin, Server } from '../server.ts';
import { withMetadata } from '../storage/objects.ts';

const LABELS = ['topology.kubernetes.io/region', 'topology.kubernetes.io/zone'];

export const podTopologyLabels: AdmissionPlugin = {
  name: 'PodTopologyLabels',
  admit(server, { operation, kind, subresource }, object) {
    if (kind !== POD || operation !== 'CREATE' || subresource !== '') return object;
    const labels = labelsFrom(server, asPod(object).spec?.nodeName ?? '');
    return labels === undefined ? object : withMetadata(object, { labels: { ...object.metadata.labels, ...labels } });
  },
};

/** The labels that a binding to this node adds to a pod. */
export function topologyLabels(server: Server, node: string): Readonly<Record<string, string>> {
  return server.admission.includes(podTopologyLabels) ? (labelsFrom(server, node) ?? {}) : {};
}

function labelsFrom(server: Server, node: string): Readonly<Record<string, string>> | undefined {
  if (node === '') return undefined;
  const labels = server.storage(NODE).cache.get(NODE.storagePrefix + node)?.metadata.labels ?? {};
  const found = LABELS.flatMap((key) => (labels[key] === undefined ? [] : [[key, labels[key]] as const]));
  return found.length === 0 ? undefined : Object.fromEntries(found);
}
