// Replaces the storage of other clusters. Only its reach matters: one machine, one zone, or all machines.
import { Cloud } from '../../api/protocols/cloud.ts';
import { NO_PROVISIONER } from '../../api/storage.ts';
import type { Volume } from '../../api/types.gen.ts';
import { annotationsOf, at, nameOf, record, str, strings } from '../../cli/kubectl/object.ts';
import type { JsonObject } from '../../lib/json.ts';
import type { Assumptions } from './assumptions.ts';
import type { ValidatedObject } from './objects.ts';

export const DISK_CLASS: JsonObject = {
  apiVersion: 'storage.k8s.io/v1',
  provisioner: Cloud.driver,
  volumeBindingMode: 'WaitForFirstConsumer',
};

/** The manifests give all contents of such a volume. */
export const isFromManifests = (volume: Volume): boolean =>
  Object.keys(volume).every((key) =>
    ['name', 'configMap', 'secret', 'projected', 'downwardAPI', 'emptyDir'].includes(key),
  );

export const isOnMachine = (volume: JsonObject): boolean =>
  (at(volume, 'spec', 'local') ?? at(volume, 'spec', 'hostPath')) !== undefined;

export const storageClassOf = (claim: JsonObject): string =>
  annotationsOf(claim)['volume.beta.kubernetes.io/storage-class'] ?? str(claim, 'spec', 'storageClassName');

export const isSharedClaim = (claim: JsonObject): boolean =>
  strings(claim, 'spec', 'accessModes').some((mode) => mode.endsWith('Many'));

/** A claim or its template gets a new disk, unless the manifests have a folder of a machine for it. */
export function adaptClaim(
  claim: JsonObject,
  title: string,
  objects: readonly ValidatedObject[],
  assumptions: Assumptions,
): JsonObject {
  const { volumeName, selector: _, dataSource: __, dataSourceRef: ___, ...spec } = record(claim, 'spec');
  const fits = ({ kind, name, value }: ValidatedObject): boolean =>
    kind === 'PersistentVolume' &&
    isOnMachine(value) &&
    (volumeName ? name === volumeName : storageClassOf(value) === storageClassOf(claim));
  if (objects.some(fits)) return claim;
  assumptions.add('placeholder', 'Each claim gets an empty zonal disk that attaches to one node at a time', title);
  return { ...claim, spec: { ...spec, storageClassName: storageClassOf(claim) || 'standard' } };
}

/** A class with volumes on machines creates no disks. Otherwise its pods would not depend on those machines. */
export function withStaticClasses(values: readonly JsonObject[]): JsonObject[] {
  const names = values.filter(({ kind }) => kind === 'PersistentVolume').map(storageClassOf);
  return values.map((value) =>
    value['kind'] === 'StorageClass' && names.includes(nameOf(value))
      ? { ...value, provisioner: NO_PROVISIONER }
      : value,
  );
}

/** `isSingle`: the workload has one pod. Several pods suggest that a missing claim is a shared one. */
export function adaptVolume(
  volume: Volume,
  { namespace, name }: ValidatedObject,
  isSingle: boolean,
  objects: readonly ValidatedObject[],
  assumptions: Assumptions,
): Volume {
  if (isFromManifests(volume)) return volume;
  const { claimName } = volume.persistentVolumeClaim ?? {};
  const claim = objects.find(
    (object) => object.kind === 'PersistentVolumeClaim' && object.namespace === namespace && object.name === claimName,
  );
  if (claimName !== undefined && (claim === undefined ? isSingle : !isSharedClaim(claim.value))) return volume;
  assumptions.add(
    'placeholder',
    'These volumes are replaced with emptyDir volumes, which work on any node',
    `${volume.name} in ${name}`,
  );
  return { name: volume.name, emptyDir: {} };
}
