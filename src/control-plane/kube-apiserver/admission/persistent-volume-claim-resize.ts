// Models plugin/pkg/admission/storage/persistentvolume/resize.
import { PERSISTENT_VOLUME_CLAIM, STORAGE_CLASS } from '../../../api/kinds/index.ts';
import { compareQuantities } from '../../../api/quantity.ts';
import { forbidden } from '../../../api/status.ts';
import { classOf } from '../../../api/storage.ts';
import type { PersistentVolumeClaim, StorageClass } from '../../../api/types.gen.ts';
import type { AdmissionPlugin, Server } from '../server.ts';

export const persistentVolumeClaimResize: AdmissionPlugin = {
  name: 'PersistentVolumeClaimResize',
  async validate(server, { operation, kind, subresource, name }, object, old) {
    if (kind !== PERSISTENT_VOLUME_CLAIM || operation !== 'UPDATE' || subresource !== '') return;
    const [next, before] = [object as PersistentVolumeClaim, old as PersistentVolumeClaim];
    if (compareQuantities(sizeOf(next), sizeOf(before)) <= 0) return;
    if (before.status?.phase !== 'Bound')
      throw forbidden(kind, name, 'Only bound persistent volume claims can be expanded');
    if (classOf(next) === classOf(before) && (await canGrow(server, next))) return;
    const rule =
      'only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize';
    throw forbidden(kind, name, rule);
  },
};

function sizeOf({ spec }: PersistentVolumeClaim): string {
  return spec.resources?.requests?.['storage'] ?? '0';
}

async function canGrow(server: Server, claim: PersistentVolumeClaim): Promise<boolean> {
  const key = STORAGE_CLASS.storagePrefix + classOf(claim);
  const { cache } = server.storage(STORAGE_CLASS);
  const found = cache.get(key) ?? (await server.store.get(key));
  return (found as StorageClass | undefined)?.allowVolumeExpansion === true;
}
