// Models ValidatePersistentVolume and ValidatePersistentVolumeUpdate of pkg/apis/core/validation.
import { deepClone, deepEqual } from '../../../lib/json.ts';
import { sortedKeys } from '../../../lib/order.ts';
import { dns1123Label, dns1123Subdomain } from '../../names.ts';
import { parseQuantity, quantityValue } from '../../quantity.ts';
import type { PersistentVolume, PersistentVolumeSpec, VolumeNodeAffinity } from '../../types.gen.ts';
import type { FieldErrors } from '../../validation/field.ts';
import {
  complaints,
  forbiddenField,
  IMMUTABLE,
  invalid,
  notInSet,
  notSupported,
  required,
  requiredOr,
} from '../../validation/field.ts';
import { goDump } from '../../validation/go-dump.ts';
import { validateObjectMeta, validateObjectMetaUpdate } from '../../validation/metadata.ts';
import { validateNodeSelector } from '../../validation/scheduling.ts';
import { unifiedDiff } from '../../validation/unified-diff.ts';
import { validateDriverName } from '../../validation/storage.ts';
import { validateAccessModes, validateVolumeMode } from '../../validation/volume-claim.ts';
import { PERSISTENT_VOLUME } from './kind.ts';
import {
  iscsiInterfaceProblems,
  needs,
  validateAwsDisk,
  validateAzureDisk,
  validateFibreChannel,
  validateFlexVolume,
  validateFlocker,
  validateGceDisk,
  validateHostPath,
  validateIscsi,
  validateNfs,
  validateQuobyte,
  validateSource,
  validateStorageOs,
  type SourceChecks,
} from '../../validation/volume-sources.ts';
import type { Mutable } from '../../defaults/mutable.ts';

export function validateVolume(volume: PersistentVolume): FieldErrors {
  const { metadata, spec } = volume;
  return [
    ...validateObjectMeta(PERSISTENT_VOLUME, volume),
    ...complaints(
      'spec.iscsi.targetportal',
      spec.iscsi?.targetPortal,
      iscsiInterfaceProblems(metadata.name, spec.iscsi),
    ),
    ...validateSpec(spec, 'spec'),
  ];
}

const POLICIES = ['Delete', 'Recycle', 'Retain'];

function validateSpec(spec: PersistentVolumeSpec, path: string): FieldErrors {
  const { accessModes = [], persistentVolumeReclaimPolicy: policy = '', storageClassName = '' } = spec;
  const errors: FieldErrors = [];
  if (accessModes.length === 0) errors.push(required(`${path}.accessModes`));
  errors.push(...validateAccessModes(accessModes, `${path}.accessModes`));
  errors.push(...validateCapacity(spec.capacity, `${path}.capacity`));
  if (policy !== '' && !POLICIES.includes(policy))
    errors.push(notInSet(`${path}.persistentVolumeReclaimPolicy`, policy, POLICIES));
  errors.push(...validateNodeAffinity(spec, `${path}.nodeAffinity`));
  errors.push(...validateSource(spec, SOURCES, path));
  if (spec.local !== undefined && spec.nodeAffinity === undefined)
    errors.push(required(`${path}.nodeAffinity`, 'Local volume requires node affinity'));
  if (policy === 'Recycle' && /^(\/\.{0,2})+$/.test(spec.hostPath?.path ?? '')) {
    const text = "may not be 'recycle' for a hostPath mount of '/'";
    errors.push(forbiddenField(`${path}.persistentVolumeReclaimPolicy`, text));
  }
  if (storageClassName !== '')
    errors.push(...complaints(`${path}.storageClassName`, storageClassName, dns1123Subdomain(storageClassName)));
  errors.push(...validateVolumeMode(spec.volumeMode, `${path}.volumeMode`));
  const { volumeAttributesClassName: attributes } = spec;
  if (attributes === undefined) return errors;
  const at = `${path}.volumeAttributesClassName`;
  if (attributes === '') errors.push(required(at, 'an empty string is disallowed'));
  else errors.push(...complaints(at, attributes, dns1123Subdomain(attributes)));
  if (spec.csi === undefined)
    errors.push(required(`${path}.csi`, 'has to be specified when using volumeAttributesClassName'));
  return errors;
}

function validateCapacity(capacity: PersistentVolumeSpec['capacity'], path: string): FieldErrors {
  const names = sortedKeys(capacity ?? {});
  const errors = names.length === 0 ? [required(path)] : [];
  if (names.length !== 1 || names[0] !== 'storage') errors.push(notSupported(path, capacity, ['storage']));
  for (const name of names) {
    const amount = capacity?.[name] ?? '0';
    if (quantityValue(amount) < 0)
      errors.push(invalid(`${path}[${name}]`, quantityValue(amount), 'must be a valid resource quantity'));
    if (parseQuantity(amount).nanos <= 0n)
      errors.push(invalid(`${path}[${name}]`, amount, 'must be greater than zero'));
  }
  return errors;
}

function validateNodeAffinity({ nodeAffinity }: PersistentVolumeSpec, path: string): FieldErrors {
  if (nodeAffinity === undefined) return [];
  if (nodeAffinity.required === undefined)
    return [required(`${path}.required`, 'must specify required node constraints')];
  return validateNodeSelector(nodeAffinity.required.nodeSelectorTerms ?? [], `${path}.required`);
}

const SOURCES: SourceChecks<PersistentVolumeSpec> = {
  hostPath: validateHostPath,
  gcePersistentDisk: validateGceDisk,
  awsElasticBlockStore: validateAwsDisk,
  glusterfs: (source, path) => {
    const { endpointsNamespace: namespace } = source;
    const errors = needs('endpoints', 'path')(source, path);
    if (namespace === undefined) return errors;
    const problems =
      namespace === ''
        ? ['if the endpointnamespace is set, it must be a valid namespace name']
        : dns1123Label(namespace);
    return [...errors, ...complaints(`${path}.endpointsNamespace`, namespace, problems)];
  },
  flocker: validateFlocker,
  nfs: validateNfs,
  rbd: needs('monitors', 'image'),
  quobyte: validateQuobyte,
  cephfs: needs('monitors'),
  iscsi: (iscsi, path) => [...validateIscsi(iscsi, path), ...needs('name')(iscsi.secretRef, `${path}.secretRef`)],
  cinder: (cinder, path) => [
    ...needs('volumeID')(cinder, path),
    ...needs('name', 'namespace')(cinder.secretRef, `${path}.secretRef`),
  ],
  fc: validateFibreChannel,
  flexVolume: validateFlexVolume,
  azureFile: (file, path) => [
    ...needs('secretName', 'shareName')(file, path),
    ...(file.secretNamespace === '' ? [required(`${path}.secretNamespace`)] : []),
  ],
  vsphereVolume: needs('volumePath'),
  photonPersistentDisk: needs('pdID'),
  portworxVolume: needs('volumeID'),
  azureDisk: validateAzureDisk,
  scaleIO: needs('gateway', 'system', 'volumeName'),
  local: validateHostPath,
  storageos: (source, path) => [
    ...validateStorageOs(source, path),
    ...needs('namespace')(source.secretRef, `${path}.secretRef`),
  ],
  csi: validateCsi,
};

const CSI_SECRETS = [
  'controllerPublishSecretRef',
  'controllerExpandSecretRef',
  'nodePublishSecretRef',
  'nodeExpandSecretRef',
] as const;

function validateCsi(csi: PersistentVolumeSpec['csi'], path: string): FieldErrors {
  const errors = validateDriverName(csi?.driver ?? '', `${path}.driver`);
  if ((csi?.volumeHandle ?? '') === '') errors.push(required(`${path}.volumeHandle`));
  for (const key of CSI_SECRETS) {
    const secret = csi?.[key];
    if (secret === undefined) continue;
    errors.push(...requiredOr(`${path}.${key}.name`, secret.name, dns1123Subdomain));
    errors.push(...requiredOr(`${path}.${key}.namespace`, secret.namespace, dns1123Label));
  }
  return errors;
}

function sourceOf(spec: PersistentVolumeSpec): object {
  return Object.fromEntries(Object.entries(spec).filter(([name]) => Object.hasOwn(SOURCES, name)));
}

/** A volume may get a Secret for expansion later. */
function withoutAddedSecret(next: PersistentVolumeSpec, old: PersistentVolumeSpec): PersistentVolumeSpec {
  if (next.csi === undefined || old.csi?.controllerExpandSecretRef !== undefined) return next;
  const { controllerExpandSecretRef: _, ...csi } = next.csi;
  return { ...next, csi };
}

const GA_LABELS: Readonly<Record<string, string>> = {
  'failure-domain.beta.kubernetes.io/zone': 'topology.kubernetes.io/zone',
  'failure-domain.beta.kubernetes.io/region': 'topology.kubernetes.io/region',
  'beta.kubernetes.io/os': 'kubernetes.io/os',
  'beta.kubernetes.io/arch': 'kubernetes.io/arch',
  'beta.kubernetes.io/instance-type': 'node.kubernetes.io/instance-type',
};

/** The old affinity, with the beta labels that the new one replaces with their GA labels. */
function withGaLabels(old: VolumeNodeAffinity, next: VolumeNodeAffinity | undefined): VolumeNodeAffinity {
  const upgraded = deepClone(old) as Mutable<VolumeNodeAffinity>;
  upgraded.required?.nodeSelectorTerms.forEach(({ matchExpressions = [] }, i) =>
    matchExpressions.forEach((requirement, j) => {
      const key = next?.required?.nodeSelectorTerms?.[i]?.matchExpressions?.[j]?.key;
      if (key !== undefined && key === GA_LABELS[requirement.key]) requirement.key = key;
    }),
  );
  return upgraded;
}

export function validateVolumeUpdate(next: PersistentVolume, old: PersistentVolume): FieldErrors {
  const errors = [...validateObjectMetaUpdate(next, old), ...validateVolume(next)];
  const [before, after] = [sourceOf(old.spec), sourceOf(withoutAddedSecret(next.spec, old.spec))];
  if (!deepEqual(before, after)) {
    const text = (source: object): string => JSON.stringify(goDump('PersistentVolumeSource', source), undefined, 1);
    const rule = 'spec.persistentvolumesource is immutable after creation';
    errors.push(forbiddenField('spec.persistentvolumesource', `${rule}\n${unifiedDiff(text(before), text(after))}`));
  }
  if (next.spec.volumeMode !== old.spec.volumeMode) errors.push(invalid('volumeMode', next.spec.volumeMode, IMMUTABLE));
  const { nodeAffinity } = old.spec;
  if (
    nodeAffinity !== undefined &&
    !deepEqual(withGaLabels(nodeAffinity, next.spec.nodeAffinity), next.spec.nodeAffinity)
  )
    errors.push(
      invalid(
        'nodeAffinity',
        next.spec.nodeAffinity && goDump('VolumeNodeAffinity', next.spec.nodeAffinity),
        `${IMMUTABLE}, except for updating from beta label to GA`,
      ),
    );
  if (old.spec.volumeAttributesClassName !== undefined && next.spec.volumeAttributesClassName === undefined)
    errors.push(forbiddenField('spec.volumeAttributesClassName', 'update from non-nil value to nil is forbidden'));
  return errors;
}
