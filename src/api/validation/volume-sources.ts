// Checks the volume sources that Pods and PersistentVolumes share. Models pkg/apis/core/validation.
import { sortedKeys } from '../../lib/order.ts';
import { dns1123Label } from '../names.ts';
import type { Volume } from '../types.gen.ts';
import type { FieldErrors } from './field.ts';
import { complaints, forbiddenField, invalid, notInSet, notSupported, required, requiredOr } from './field.ts';
import { validateNoBacksteps } from './paths.ts';

/** A check for each source. If a volume has several sources, the first in this order counts and the others are errors. */
export type SourceChecks<T> = {
  readonly [Name in keyof T]?: (source: NonNullable<T[Name]>, path: string) => FieldErrors;
};

type Source<Name extends keyof Volume> = NonNullable<Volume[Name]>;

/** Upstream's errors use other names for these sources. */
const SOURCE_NAMES: Readonly<Record<string, string>> = { gcePersistentDisk: 'persistentDisk' };
const SECOND_SOURCE_NAMES: Readonly<Record<string, string>> = { cephfs: 'cephFS', downwardAPI: 'downwarAPI' };

export function validateSource<T>(volume: T, checks: SourceChecks<T>, path: string): FieldErrors {
  const names = Object.keys(checks) as (keyof T & string)[];
  const [first, ...others] = names.filter((name) => volume[name] !== undefined);
  if (first === undefined) return [required(path, 'must specify a volume type')];
  const source = volume[first] as NonNullable<T[typeof first]>;
  return [
    ...(checks[first]?.(source, `${path}.${SOURCE_NAMES[first] ?? first}`) ?? []),
    ...others.map((name) =>
      forbiddenField(`${path}.${SECOND_SOURCE_NAMES[name] ?? name}`, 'may not specify more than 1 volume type'),
    ),
  ];
}

/** A check that these strings or lists aren't empty. An absent parent, such as an optional secretRef, passes. */
export function needs<Field extends string>(...fields: Field[]) {
  return (parent: { readonly [Name in Field]?: { readonly length: number } } | undefined, path: string): FieldErrors =>
    fields.filter((field) => parent && !parent[field]?.length).map((field) => required(`${path}.${field}`));
}

const HOST_PATH_TYPES = [
  '',
  'DirectoryOrCreate',
  'Directory',
  'FileOrCreate',
  'File',
  'Socket',
  'CharDevice',
  'BlockDevice',
];

export function validateHostPath({ path: hostPath, type = '' }: Source<'hostPath'>, path: string): FieldErrors {
  if (hostPath === '') return [required(`${path}.path`)];
  const errors = validateNoBacksteps(hostPath, `${path}.path`);
  return HOST_PATH_TYPES.includes(type) ? errors : [...errors, notInSet(`${path}.type`, type, HOST_PATH_TYPES)];
}

export function validateGceDisk(disk: Source<'gcePersistentDisk'>, path: string): FieldErrors {
  return [...needs('pdName')(disk, path), ...validatePartition(disk.partition, path)];
}

export function validateAwsDisk(disk: Source<'awsElasticBlockStore'>, path: string): FieldErrors {
  return [...needs('volumeID')(disk, path), ...validatePartition(disk.partition, path)];
}

/** Zero stands for the whole disk. */
function validatePartition(partition = 0, path: string): FieldErrors {
  const isValid = partition >= 0 && partition <= 255;
  return isValid ? [] : [invalid(`${path}.partition`, partition, 'must be between 1 and 255, inclusive')];
}

export function validateNfs(nfs: Source<'nfs'>, path: string): FieldErrors {
  const errors = needs('server', 'path')(nfs, path);
  return nfs.path.startsWith('/') ? errors : [...errors, invalid(`${path}.path`, nfs.path, 'must be an absolute path')];
}

const ISCSI_NAME = /^(iqn\.\d{4}-\d{2}\.[a-zA-Z\d.-]+:[^,;*&$|\s]+|eui.[a-zA-Z\d]{16}|naa.[a-zA-Z\d]{32})$/;

function iscsiName(name: string): string[] {
  if (!/^(iqn|eui|naa)/.test(name)) return ['must be valid format starting with iqn, eui, or naa'];
  return ISCSI_NAME.test(name) ? [] : ['must be valid format'];
}

export function validateIscsi(iscsi: Source<'iscsi'>, path: string): FieldErrors {
  const { iqn, lun, chapAuthDiscovery, chapAuthSession, secretRef, initiatorName } = iscsi;
  const errors = [
    ...needs('targetPortal')(iscsi, path),
    ...requiredOr(`${path}.iqn`, iqn, iscsiName),
    ...validateLun(lun, path),
  ];
  if ((chapAuthDiscovery || chapAuthSession) && secretRef === undefined) errors.push(required(`${path}.secretRef`));
  if (initiatorName === undefined) return errors;
  return [...errors, ...complaints(`${path}.initiatorname`, initiatorName, iscsiName(initiatorName))];
}

/** An initiator's interface is named after the volume and the portal. */
export function iscsiInterfaceProblems(volumeName: string, iscsi: Volume['iscsi']): string[] {
  if (iscsi?.initiatorName === undefined || `${volumeName}:${iscsi.targetPortal}`.length <= 64) return [];
  return [
    'Total length of <volume name>:<iscsi.targetPortal> must be under 64 characters if iscsi.initiatorName is specified.',
  ];
}

function validateLun(lun: number, path: string): FieldErrors {
  return lun < 0 || lun > 255 ? [invalid(`${path}.lun`, lun, 'must be between 0 and 255, inclusive')] : [];
}

export function validateFibreChannel({ targetWWNs = [], wwids = [], lun }: Source<'fc'>, path: string): FieldErrors {
  const at = `${path}.targetWWNs`;
  if (targetWWNs.length === 0)
    return wwids.length === 0 ? [required(at, 'must specify either targetWWNs or wwids, but not both')] : [];
  const errors =
    wwids.length === 0 ? [] : [invalid(at, targetWWNs, 'targetWWNs and wwids can not be specified simultaneously')];
  if (lun === undefined) return [...errors, required(`${path}.lun`, 'lun is required if targetWWNs is specified')];
  return [...errors, ...validateLun(lun, path)];
}

export function validateFlocker({ datasetName = '', datasetUUID = '' }: Source<'flocker'>, path: string): FieldErrors {
  const errors: FieldErrors = [];
  if (datasetName === '' && datasetUUID === '')
    errors.push(required(path, 'one of datasetName and datasetUUID is required'));
  if (datasetName !== '' && datasetUUID !== '')
    errors.push(invalid(path, 'resource', 'datasetName and datasetUUID can not be specified simultaneously'));
  if (datasetName.includes('/')) errors.push(invalid(`${path}.datasetName`, datasetName, "must not contain '/'"));
  return errors;
}

const REGISTRIES = 'must be a host:port pair or multiple pairs separated by commas';
const HOST_AND_PORT = /^(\[[^[\]]*\]|[^:[\]]*):[^:[\]]*$/;

export function validateQuobyte(quobyte: Source<'quobyte'>, path: string): FieldErrors {
  const { registry, tenant = '' } = quobyte;
  const errors: FieldErrors = [];
  if (registry === '') errors.push(required(`${path}.registry`, REGISTRIES));
  else if (tenant.length > 64)
    errors.push(required(`${path}.tenant`, 'must be a UUID and may not exceed a length of 64 characters'));
  else if (!registry.split(',').every((pair) => HOST_AND_PORT.test(pair)))
    errors.push(invalid(`${path}.registry`, registry, REGISTRIES));
  return [...errors, ...needs('volume')(quobyte, path)];
}

export function validateFlexVolume(flex: Source<'flexVolume'>, path: string): FieldErrors {
  const reserved = sortedKeys(flex.options ?? {}).filter((key) => /^([^/]*\.)?(kubernetes|k8s)\.io(\/|$)/i.test(key));
  return [
    ...needs('driver')(flex, path),
    ...reserved.map((key) =>
      invalid(`${path}.options[${key}]`, key, 'kubernetes.io and k8s.io namespaces are reserved'),
    ),
  ];
}

const CACHING_MODES = ['None', 'ReadOnly', 'ReadWrite'];
const DISK_KINDS = ['Dedicated', 'Managed', 'Shared'];
const MANAGED_URI = '/subscriptions/{sub-id}/resourcegroups/{group-name}/providers/microsoft.compute/disks/{disk-id}';
const BLOB_URI = 'https://{account-name}.blob.core.windows.net/{container-name}/{disk-name}.vhd';

export function validateAzureDisk(disk: Source<'azureDisk'>, path: string): FieldErrors {
  const { cachingMode = '', kind = '', diskURI } = disk;
  const errors = needs('diskName', 'diskURI')(disk, path);
  if (!CACHING_MODES.includes(cachingMode)) errors.push(notInSet(`${path}.cachingMode`, cachingMode, CACHING_MODES));
  if (!DISK_KINDS.includes(kind)) errors.push(notInSet(`${path}.kind`, kind, DISK_KINDS));
  const [prefix, form] = kind === 'Managed' ? ['/subscriptions/', MANAGED_URI] : ['https://', BLOB_URI];
  return diskURI.startsWith(prefix) ? errors : [...errors, notSupported(`${path}.diskURI`, diskURI, [form])];
}

export function validateStorageOs(source: Source<'storageos'>, path: string): FieldErrors {
  const { volumeName, volumeNamespace: namespace = '', secretRef } = source;
  return [
    ...requiredOr(`${path}.volumeName`, volumeName, dns1123Label),
    ...(namespace === '' ? [] : complaints(`${path}.volumeNamespace`, namespace, dns1123Label(namespace))),
    ...needs('name')(secretRef, `${path}.secretRef`),
  ];
}
