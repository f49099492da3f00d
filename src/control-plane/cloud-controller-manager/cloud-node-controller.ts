// Tells the cluster about the machine of each new node. Models cloud-provider/controllers/node.
import { Cloud, type Instance } from '../../api/protocols/cloud.ts';
import { TAINT_UNINITIALIZED } from '../../api/taints.ts';
import type { Node } from '../../api/types.gen.ts';
import type { CloudClient } from '../../client/cloud-client.ts';
import { NOTHING, type ControllerProgram, type Write } from '../../client/controller/controller.ts';
import { event } from '../../client/controller/pod-control.ts';
import { controller } from '../../client/controller/run-controller.ts';
import { Nodes } from '../../client/resources.ts';

export function cloudNodeController(cloud: CloudClient): ControllerProgram {
  return controller({
    name: 'cloud-node-controller',
    reconciles: Nodes,
    reconcile({ object: node }) {
      const isNew = node?.spec.taints?.some(({ key }) => key === TAINT_UNINITIALIZED) === true;
      if (!isNew) return NOTHING;
      const { name } = node.metadata;
      const message = `Initializing node ${name} with cloud provider`;
      return {
        writes: [{ do: 'call', call: () => initialize(cloud, node) }],
        logs: [{ source: 'node_controller.go:429', message, values: {} }],
      };
    },
  });
}

async function initialize(cloud: CloudClient, node: Node): Promise<readonly Write[]> {
  const instance = await cloud.get<Instance>(`instances/${node.metadata.name}`);
  return [
    {
      do: 'update',
      resource: Nodes,
      object: withInstance(node, instance),
      done: () => [event(node, 'Normal', 'Synced', 'Node synced successfully')],
    },
  ];
}

function withInstance(node: Node, { name, type, zone }: Instance): Node {
  const { metadata, spec } = node;
  const labels = {
    ...metadata.labels,
    'beta.kubernetes.io/instance-type': type,
    'node.kubernetes.io/instance-type': type,
    'failure-domain.beta.kubernetes.io/zone': zone,
    'topology.kubernetes.io/zone': zone,
    'failure-domain.beta.kubernetes.io/region': Cloud.region,
    'topology.kubernetes.io/region': Cloud.region,
  };
  const taints = (spec.taints ?? []).filter(({ key }) => key !== TAINT_UNINITIALIZED);
  const providerID = spec.providerID ?? `${Cloud.provider}://${zone}/${name}`;
  return { ...node, metadata: { ...metadata, labels }, spec: { ...spec, providerID, taints } };
}
