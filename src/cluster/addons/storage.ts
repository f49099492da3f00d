import { Cloud } from '../../api/protocols/cloud.ts';
import { DEFAULT_CLASS } from '../../api/storage.ts';
import type { CSIDriver, StorageClass } from '../../api/types.gen.ts';
import type { Addon } from './addon.ts';

const driver: CSIDriver = {
  apiVersion: 'storage.k8s.io/v1',
  kind: 'CSIDriver',
  metadata: { name: Cloud.driver },
  spec: { attachRequired: true, podInfoOnMount: false, volumeLifecycleModes: ['Persistent'] },
};

/** Claims without a class get a disk of the cloud, as in kind and minikube. */
const standard: StorageClass = {
  apiVersion: 'storage.k8s.io/v1',
  kind: 'StorageClass',
  metadata: { name: 'standard', annotations: { [DEFAULT_CLASS]: 'true' } },
  provisioner: Cloud.driver,
  reclaimPolicy: 'Delete',
  volumeBindingMode: 'WaitForFirstConsumer',
  allowVolumeExpansion: true,
};

export const storage: Addon = { name: 'storage', objects: () => [driver, standard] };
