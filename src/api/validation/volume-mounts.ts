// Models ValidateVolumeMounts and ValidateVolumeDevices of pkg/apis/core/validation.
import type { Container, Volume, VolumeDevice, VolumeMount } from '../types.gen.ts';
import type { FieldErrors } from './field.ts';
import { forbiddenField, invalid, notFoundValue, notInSet, required } from './field.ts';
import { validateDescendingPath, validateNoBacksteps } from './paths.ts';

type Volumes = ReadonlyMap<string, Volume>;

const PROPAGATIONS = ['None', 'HostToContainer', 'Bidirectional'];

export function validateVolumeMounts(container: Container, volumes: Volumes, path: string): FieldErrors {
  const errors: FieldErrors = [];
  const seen = new Set<string>();
  const { volumeMounts = [], volumeDevices = [] } = container;
  volumeMounts.forEach((mount, i) => {
    const at = `${path}[${i}]`;
    const { name, mountPath, subPath = '', subPathExpr = '' } = mount;
    if (name === '') errors.push(required(`${at}.name`));
    if (!volumes.has(name)) errors.push(notFoundValue(`${at}.name`, name));
    if (mountPath === '') errors.push(required(`${at}.mountPath`));
    if (seen.has(mountPath)) errors.push(invalid(`${at}.mountPath`, mountPath, 'must be unique'));
    seen.add(mountPath);
    if (volumeDevices.some((device) => device.name === name))
      errors.push(invalid(`${at}.name`, name, 'must not already exist in volumeDevices'));
    if (volumeDevices.some((device) => device.devicePath === mountPath))
      errors.push(invalid(`${at}.mountPath`, mountPath, 'must not already exist as a path in volumeDevices'));
    if (subPath !== '') errors.push(...validateDescendingPath(subPath, `${path}.subPath`));
    if (subPathExpr !== '') {
      if (subPath !== '')
        errors.push(invalid(`${at}.subPathExpr`, subPathExpr, 'subPathExpr and subPath are mutually exclusive'));
      errors.push(...validateDescendingPath(subPathExpr, `${path}.subPathExpr`));
    }
    errors.push(...validatePropagation(mount, container.securityContext?.privileged === true, path));
    errors.push(...validateRecursive(mount, `${path}.recursiveReadOnly`));
  });
  return errors;
}

/** Upstream's errors name the list instead of the mount. */
function validatePropagation({ mountPropagation }: VolumeMount, privileged: boolean, path: string): FieldErrors {
  const at = `${path}.mountPropagation`;
  if (mountPropagation !== undefined && !PROPAGATIONS.includes(mountPropagation))
    return [notInSet(at, mountPropagation, PROPAGATIONS)];
  const text = 'Bidirectional mount propagation is available only to privileged containers';
  return mountPropagation === 'Bidirectional' && !privileged ? [forbiddenField(at, text)] : [];
}

function validateRecursive(mount: VolumeMount, path: string): FieldErrors {
  const { recursiveReadOnly: mode = 'Disabled', mountPropagation = 'None' } = mount;
  if (mode === 'Disabled') return [];
  if (mode !== 'Enabled' && mode !== 'IfPossible') return [notInSet(path, mode, ['Disabled', 'IfPossible', 'Enabled'])];
  const errors: FieldErrors = [];
  if (mount.readOnly !== true) errors.push(forbiddenField(path, 'may only be specified when readOnly is true'));
  if (mountPropagation !== 'None')
    errors.push(forbiddenField(path, 'may only be specified when mountPropagation is None or not specified'));
  return errors;
}

export function validateVolumeDevices(
  devices: readonly VolumeDevice[],
  mounts: readonly VolumeMount[],
  volumes: Volumes,
  path: string,
): FieldErrors {
  return devices.flatMap(({ name, devicePath }, i) => {
    const errors: FieldErrors = [];
    const before = devices.slice(0, i);
    const [nameAt, pathAt] = [`${path}[${i}].name`, `${path}[${i}].devicePath`];
    const volume = volumes.get(name);
    if (name === '') errors.push(required(nameAt));
    else if (before.some((other) => other.name === name)) errors.push(invalid(nameAt, name, 'must be unique'));
    if (volume === undefined) errors.push(notFoundValue(nameAt, name));
    else if (volume.persistentVolumeClaim === undefined && volume.ephemeral === undefined) {
      const text = 'can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode';
      errors.push(invalid(nameAt, name, text));
    }
    if (devicePath === '') errors.push(required(pathAt));
    if (before.some((other) => other.devicePath === devicePath))
      errors.push(invalid(pathAt, devicePath, 'must be unique'));
    if (validateNoBacksteps(devicePath, pathAt).length > 0)
      errors.push(invalid(pathAt, devicePath, "can not contain backsteps ('..')"));
    if (mounts.some((mount) => mount.name === name))
      errors.push(invalid(nameAt, name, 'must not already exist in volumeMounts'));
    if (mounts.some((mount) => mount.mountPath === devicePath))
      errors.push(invalid(pathAt, devicePath, 'must not already exist as a path in volumeMounts'));
    return errors;
  });
}
