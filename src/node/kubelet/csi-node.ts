// Tells the scheduler how many disks the machine can hold. Models pkg/volume/csi/nodeinfomanager.
import { Cloud, MOST_DISKS } from '../../api/protocols/cloud.ts';
import type { CSINode } from '../../api/types.gen.ts';
import { CSINodes, Nodes } from '../../client/resources.ts';
import { SECOND } from '../../sim/env.ts';
import type { NodeAgent } from './context.ts';
import { apiReason, isApiFailure } from './format.ts';

const RETRY = SECOND;
const MIGRATED = ['aws-ebs', 'azure-disk', 'azure-file', 'cinder', 'gce-pd', 'portworx-volume', 'vsphere-volume'];

/** Registers the driver of the cloud's disks, which every machine has. */
export async function registerDriver({ client, config, env }: NodeAgent): Promise<void> {
  const name = config.nodeName;
  for (;;) {
    try {
      const { uid = '' } = (await client.get(Nodes, name)).metadata;
      const object: CSINode = {
        apiVersion: 'storage.k8s.io/v1',
        kind: 'CSINode',
        metadata: {
          name,
          annotations: {
            'storage.alpha.kubernetes.io/migrated-plugins': MIGRATED.map((plugin) => `kubernetes.io/${plugin}`).join(),
          },
          ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name, uid }],
        },
        spec: { drivers: [{ name: Cloud.driver, nodeID: name, allocatable: { count: MOST_DISKS } }] },
      };
      await client.create(CSINodes, object);
      return;
    } catch (error) {
      if (apiReason(error) === 'AlreadyExists') return;
      if (!isApiFailure(error)) throw error;
      await env.sleep(RETRY);
    }
  }
}
