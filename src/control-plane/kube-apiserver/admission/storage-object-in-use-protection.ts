// Models plugin/pkg/admission/storage/storageobjectinuseprotection.
import type { Kind } from '../../../api/kind.ts';
import { PERSISTENT_VOLUME, PERSISTENT_VOLUME_CLAIM, VOLUME_ATTRIBUTES_CLASS } from '../../../api/kinds/index.ts';
import type { AdmissionPlugin } from '../server.ts';
import { withMetadata } from '../storage/objects.ts';

export const PROTECTION_FINALIZERS: ReadonlyMap<Kind | undefined, string> = new Map([
  [PERSISTENT_VOLUME, 'kubernetes.io/pv-protection'],
  [PERSISTENT_VOLUME_CLAIM, 'kubernetes.io/pvc-protection'],
  [VOLUME_ATTRIBUTES_CLASS, 'kubernetes.io/vac-protection'],
]);

/** New objects get a finalizer. A controller removes it when nothing uses the object. */
export const storageObjectInUseProtection: AdmissionPlugin = {
  name: 'StorageObjectInUseProtection',
  admit(_server, { operation, kind, subresource }, object) {
    const finalizer = PROTECTION_FINALIZERS.get(kind);
    const { finalizers = [] } = object.metadata;
    if (finalizer === undefined || operation !== 'CREATE' || subresource !== '') return object;
    return finalizers.includes(finalizer) ? object : withMetadata(object, { finalizers: [...finalizers, finalizer] });
  },
};
