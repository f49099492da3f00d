// Rejects a resize that the Pod's Node can't carry out. Models plugin/pkg/admission/{nodedeclaredfeatures,podresize}.
import { NODE, POD } from '../../../api/kinds/index.ts';
import { podRequests } from '../../../api/pods.ts';
import { quantityMilliValue, quantityValue } from '../../../api/quantity.ts';
import { keyOf } from '../../../api/scheme.ts';
import { ApiError, forbidden, quote } from '../../../api/status.ts';
import type { Node, Pod } from '../../../api/types.gen.ts';
import { deepEqual } from '../../../lib/json.ts';
import type { AdmissionPlugin, Server } from '../server.ts';

function getNode(server: Server, podName: string, nodeName: string): Node {
  const { cache } = server.storage(NODE);
  if (cache.generation === 0) throw forbidden(POD, podName, 'not yet ready to handle request');
  const node = cache.get(keyOf(NODE, '', nodeName));
  if (node === undefined) throw forbidden(POD, podName, `node ${quote(nodeName)} not found`);
  return node as Node;
}

/** The part of a Pod that a kubelet can only resize if it declares the feature. */
const RESIZE_FEATURES: Readonly<Record<string, (pod: Pod) => unknown>> = {
  InPlacePodLevelResourcesVerticalScaling: ({ spec }) => spec.resources,
  InPlacePodVerticalScalingInitContainers: ({ spec }) =>
    (spec.initContainers ?? [])
      .filter(({ restartPolicy }) => restartPolicy !== 'Always')
      .map(({ resources }) => resources),
};

export const nodeDeclaredFeatureValidator: AdmissionPlugin = {
  name: 'NodeDeclaredFeatureValidator',
  validate(server, { name }, object, old) {
    const { nodeName } = (object as Pod).spec;
    if (!nodeName) return;
    const missing = Object.entries(RESIZE_FEATURES)
      .filter(([, partOf]) => !deepEqual(partOf(object as Pod), partOf(old as Pod)))
      .map(([feature]) => feature)
      .filter((feature) => !getNode(server, name, nodeName).status?.declaredFeatures?.includes(feature));
    if (missing.length > 0)
      throw forbidden(
        POD,
        name,
        `pod update requires features ${missing.join(', ')} which are not available on node ${quote(nodeName)}`,
      );
  },
};

export const podResizeValidator: AdmissionPlugin = {
  name: 'PodResizeValidator',
  validate(server, { name }, object, old) {
    const { spec, metadata } = object as Pod;
    if (!spec.nodeName || metadata.generation === old?.metadata.generation) return;
    const node = getNode(server, name, spec.nodeName);
    const rejection = (reason: string, message: string): ApiError => {
      const { status } = forbidden(POD, name, message);
      return new ApiError({ ...status, details: { ...status.details, causes: [{ reason }] } });
    };
    const os = node.metadata.labels?.['kubernetes.io/os'] ?? 'linux';
    if (os !== 'linux')
      throw rejection(
        'UnsupportedPlatform',
        `pod resize is only supported on linux nodes, node ${quote(spec.nodeName)} is ${quote(os)}`,
      );
    const requests = podRequests(spec);
    const { cpu = '0', memory = '0' } = node.status?.allocatable ?? {};
    const shortages = Object.entries({ cpu: quantityMilliValue(cpu), memory: quantityValue(memory) })
      .filter(([resource, allocatable]) => (requests[resource] ?? 0) > allocatable)
      .map(([resource, allocatable]) => `${resource}, requested: ${requests[resource]}, allocatable: ${allocatable}`);
    if (shortages.length > 0)
      throw rejection('NodeCapacity', `node didn't have enough allocatable resources: ${shortages.join('; ')}`);
  },
};
