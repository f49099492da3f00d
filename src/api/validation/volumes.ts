// Models ValidateVolumes of pkg/apis/core/validation.
import { sortedKeys } from '../../lib/order.ts';
import { dns1123Label, dns1123Subdomain } from '../names.ts';
import { parseQuantity } from '../quantity.ts';
import type { DownwardAPIVolumeFile, KeyToPath, ObjectMeta, ProjectedVolumeSource, Volume } from '../types.gen.ts';
import { validateFieldRef, validateResourceFieldRef, VOLUME_FIELD_PATHS } from './env.ts';
import type { FieldErrors } from './field.ts';
import { complaints, duplicate, forbiddenField, invalid, oneOf, required, requiredOr } from './field.ts';
import { validateAnnotations, validateLabels } from './metadata.ts';
import { validateDriverName } from './storage.ts';
import { validateVolumeClaimSpec } from './volume-claim.ts';
import { quote } from '../status.ts';
import { validateDescendingPath, validateUnreservedPath } from './paths.ts';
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
} from './volume-sources.ts';

export interface VolumesVerdict {
  /** Valid volumes. Containers can mount only these. */
  readonly valid: ReadonlyMap<string, Volume>;
  readonly errors: FieldErrors;
}

/** `podName` is absent for a template. */
export function validateVolumes(volumes: readonly Volume[], path: string, podName?: string): VolumesVerdict {
  const valid = new Map<string, Volume>();
  const errors: FieldErrors = [];
  const createdClaims = podName ? volumes.filter((each) => each.ephemeral).map(({ name }) => `${podName}-${name}`) : [];
  volumes.forEach((volume, i) => {
    const at = `${path}[${i}]`;
    const { name, iscsi, persistentVolumeClaim: claim } = volume;
    const found = [
      ...validateSource(volume, SOURCES, at),
      ...complaints(`${at}.name`, name, iscsiInterfaceProblems(name, iscsi)),
      ...(podName === undefined ? [] : validateInPod(volume, podName, at)),
      ...requiredOr(`${at}.name`, name, dns1123Label),
    ];
    if (valid.has(name)) found.push(duplicate(`${at}.name`, name));
    if (found.length === 0) valid.set(name, volume);
    errors.push(...found);
    if (claim !== undefined && createdClaims.includes(claim.claimName)) {
      const text = 'must not reference a PVC that gets created for an ephemeral volume';
      errors.push(invalid(`${at}.persistentVolumeClaim.claimName`, claim.claimName, text));
    }
  });
  return { valid, errors };
}

/** A template may leave an image's reference for a webhook to fill in, and its claims have no name yet. */
function validateInPod({ name, ephemeral, image }: Volume, podName: string, path: string): FieldErrors {
  if (ephemeral === undefined || podName === '' || name === '') return needs('reference')(image, `${path}.image`);
  const claim = `${podName}-${name}`;
  return dns1123Subdomain(claim).map((problem) =>
    invalid(`${path}.name`, name, `PVC name ${quote(claim)}: ${problem}`),
  );
}

const SOURCES: SourceChecks<Volume> = {
  emptyDir: ({ sizeLimit }, path) => validateEmptyDir(sizeLimit, path),
  hostPath: validateHostPath,
  gitRepo: (repo, path) => [
    ...needs('repository')(repo, path),
    ...validateDescendingPath(repo.directory ?? '', `${path}.directory`),
  ],
  gcePersistentDisk: validateGceDisk,
  awsElasticBlockStore: validateAwsDisk,
  secret: (secret, path) => [
    ...needs('secretName')(secret, path),
    ...validateMode(secret.defaultMode, `${path}.defaultMode`),
    ...validateItems(secret.items, `${path}.items`),
  ],
  nfs: validateNfs,
  iscsi: validateIscsi,
  glusterfs: needs('endpoints', 'path'),
  flocker: validateFlocker,
  persistentVolumeClaim: needs('claimName'),
  rbd: needs('monitors', 'image'),
  cinder: (cinder, path) => [
    ...needs('volumeID')(cinder, path),
    ...needs('name')(cinder.secretRef, `${path}.secretRef`),
  ],
  cephfs: needs('monitors'),
  quobyte: validateQuobyte,
  downwardAPI: ({ defaultMode, items = [] }, path) => [
    ...validateMode(defaultMode, `${path}.defaultMode`),
    ...items.flatMap((item) => validateDownwardFile(item, path)),
  ],
  fc: validateFibreChannel,
  flexVolume: validateFlexVolume,
  configMap: (configMap, path) => [
    ...needs('name')(configMap, path),
    ...validateMode(configMap.defaultMode, `${path}.defaultMode`),
    ...validateItems(configMap.items, `${path}.items`),
  ],
  azureFile: needs('secretName', 'shareName'),
  vsphereVolume: needs('volumePath'),
  photonPersistentDisk: needs('pdID'),
  portworxVolume: needs('volumeID'),
  azureDisk: validateAzureDisk,
  storageos: validateStorageOs,
  projected: (projected, path) => [
    ...validateMode(projected.defaultMode, `${path}.defaultMode`),
    ...validateProjections(projected, path),
  ],
  scaleIO: needs('gateway', 'system', 'volumeName'),
  csi: ({ driver, nodePublishSecretRef: secret }, path) => [
    ...validateDriverName(driver, `${path}.driver`),
    ...needs('name')(secret, `${path}.nodePublishSecretRef`),
    // Upstream's path leaves out the reference.
    ...(secret?.name ? complaints(`${path}.name`, secret.name, dns1123Subdomain(secret.name)) : []),
  ],
  ephemeral: ({ volumeClaimTemplate }, path) => {
    const at = `${path}.volumeClaimTemplate`;
    const { metadata, spec } = volumeClaimTemplate ?? {};
    if (spec === undefined) return [required(at)];
    return [
      ...validateAnnotations(metadata?.annotations, `${at}.metadata.annotations`),
      ...validateLabels(metadata?.labels, `${at}.metadata.labels`),
      ...validateTemplateMeta(metadata, `${at}.metadata`),
      ...validateVolumeClaimSpec(spec, `${at}.spec`),
    ];
  },
  image: ({ pullPolicy }, path) => validatePullPolicy(pullPolicy, `${path}.pullPolicy`),
};

export function validatePullPolicy(policy: string | undefined, path: string): FieldErrors {
  return policy ? oneOf(path, policy, ['Always', 'IfNotPresent', 'Never']) : [required(path)];
}

/** A template's metadata can have only labels and annotations. Models ValidateTemplateObjectMeta. */
export function validateTemplateMeta(metadata: Partial<ObjectMeta> | undefined, path: string): FieldErrors {
  const { labels: _, annotations: __, ...others } = metadata ?? {};
  return sortedKeys(others)
    .filter((key) => ![undefined, null, ''].includes(others[key as keyof typeof others] as string | null | undefined))
    .map((key) => forbiddenField(`${path}.${key === 'uid' ? 'uID' : key}`, 'cannot be set'));
}

function validateEmptyDir(sizeLimit: string | undefined, path: string): FieldErrors {
  return sizeLimit !== undefined && parseQuantity(sizeLimit).nanos < 0n
    ? [forbiddenField(`${path}.sizeLimit`, 'SizeLimit field must be a valid resource quantity')]
    : [];
}

function validateMode(mode: number | undefined, path: string): FieldErrors {
  return mode !== undefined && (mode < 0 || mode > 0o777)
    ? [invalid(path, mode, 'must be a number between 0 and 0777 (octal), both inclusive')]
    : [];
}

function validateItems(items: readonly KeyToPath[] | undefined, path: string): FieldErrors {
  return (items ?? []).flatMap((item, i) => {
    const at = `${path}[${i}]`;
    return [
      ...needs('key', 'path')(item, at),
      ...validateUnreservedPath(item.path, `${at}.path`),
      ...validateMode(item.mode, `${at}.mode`),
    ];
  });
}

/** Upstream's errors name the volume instead of the file. */
function validateDownwardFile(item: DownwardAPIVolumeFile, path: string): FieldErrors {
  const errors: FieldErrors = [...needs('path')(item, path), ...validateUnreservedPath(item.path, `${path}.path`)];
  if (item.fieldRef !== undefined) {
    errors.push(...validateFieldRef(item.fieldRef, VOLUME_FIELD_PATHS, `${path}.fieldRef`));
    if (item.resourceFieldRef !== undefined) {
      errors.push(invalid(path, 'resource', 'fieldRef and resourceFieldRef can not be specified simultaneously'));
    }
  } else if (item.resourceFieldRef !== undefined) {
    errors.push(...validateResourceFieldRef(item.resourceFieldRef, `${path}.resourceFieldRef`, true));
  } else errors.push(required(path, 'one of fieldRef and resourceFieldRef is required'));
  return [...errors, ...validateMode(item.mode, `${path}.mode`)];
}

function validateProjections({ sources = [] }: ProjectedVolumeSource, path: string): FieldErrors {
  const errors: FieldErrors = [];
  const taken = new Set<string>();
  const take = (file: string | undefined, shown = file): void => {
    if ((file ?? '') === '') return;
    if (taken.has(file ?? '')) errors.push(invalid(path, shown, 'conflicting duplicate paths'));
    taken.add(file ?? '');
  };
  sources.forEach((source, i) => {
    const at = `${path}.sources[${i}]`;
    const { downwardAPI, serviceAccountToken: token } = source;
    for (const name of ['secret', 'configMap'] as const) {
      const map = source[name];
      if (map === undefined) continue;
      errors.push(...needs('name')(map, `${at}.${name}`), ...validateItems(map.items, `${at}.${name}.items`));
      for (const item of map.items ?? []) take(item.path, map.name);
    }
    for (const file of downwardAPI?.items ?? []) {
      errors.push(...validateDownwardFile(file, `${at}.downwardAPI`));
      take(file.path);
    }
    if (token !== undefined) {
      const seconds = token.expirationSeconds ?? 3600;
      const place = `${at}.serviceAccountToken.expirationSeconds`;
      if (seconds < 600) errors.push(invalid(place, seconds, 'may not specify a duration less than 10 minutes'));
      if (seconds > 4_294_967_296)
        errors.push(invalid(place, seconds, 'may not specify a duration larger than 2^32 seconds'));
      errors.push(...needs('path')(token, path), ...validateUnreservedPath(token.path, `${path}.path`));
    }
    if (Object.keys(source).length > 1)
      errors.push(forbiddenField(at, 'may not specify more than 1 volume type per source'));
  });
  return errors;
}
