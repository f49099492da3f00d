// Models ValidateSecurityContext and validatePodSpecSecurityContext of pkg/apis/core/validation.
import type { Int64 } from '../../lib/json-int64.ts';
import type { AppArmorProfile, PodSecurityContext, PodSpec, SeccompProfile, SecurityContext } from '../types.gen.ts';
import type { FieldErrors } from './field.ts';
import { duplicate, invalid, notInSet, notSupported, required, tooLong } from './field.ts';
import { goDump } from './go-dump.ts';
import { validateDescendingPath } from './paths.ts';
import { validateWindowsOptions } from './windows-options.ts';

const MAX_INT32 = 2_147_483_647;
const SYSCTL = /^([a-z0-9]([-_a-z0-9]*[a-z0-9])?[./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?$/;

function validateId(id: Int64 | undefined, path: string): FieldErrors {
  return id !== undefined && (id < 0 || id > MAX_INT32)
    ? [invalid(path, id, 'must be between 0 and 2147483647, inclusive')]
    : [];
}

function oneOfSet(value: string | undefined, known: readonly string[], path: string): FieldErrors {
  return value === undefined || known.includes(value) ? [] : [notInSet(path, value, known)];
}

export function validatePodSecurityContext(spec: PodSpec, path: string): FieldErrors {
  const context: PodSecurityContext = spec.securityContext ?? {};
  const errors = [
    ...validateId(context.fsGroup, `${path}.fsGroup`),
    ...validateId(context.runAsUser, `${path}.runAsUser`),
    ...validateId(context.runAsGroup, `${path}.runAsGroup`),
    ...(context.supplementalGroups ?? []).flatMap((group, i) => validateId(group, `${path}.supplementalGroups[${i}]`)),
  ];
  if (spec.shareProcessNamespace === true && spec.hostPID === true) {
    const text = 'ShareProcessNamespace and HostPID cannot both be enabled';
    errors.push(invalid(`${path}.shareProcessNamespace`, true, text));
  }
  return [
    ...errors,
    ...validateSysctls(spec, `${path}.sysctls`),
    ...oneOfSet(context.fsGroupChangePolicy, ['OnRootMismatch', 'Always'], `${path}.fsGroupChangePolicy`),
    ...validateSeccomp(context.seccompProfile, `${path}.seccompProfile`),
    ...validateWindowsOptions(context.windowsOptions, `${path}.windowsOptions`),
    ...validateAppArmor(context.appArmorProfile, `${path}.appArmorProfile`),
    ...oneOfSet(context.supplementalGroupsPolicy, ['Merge', 'Strict'], `${path}.supplementalGroupsPolicy`),
    // MountOption needs the feature gate SELinuxMount, which is off.
    ...oneOfSet(context.seLinuxChangePolicy, ['Recursive'], `${path}.seLinuxChangePolicy`),
  ];
}

function validateSysctls(spec: PodSpec, path: string): FieldErrors {
  const errors: FieldErrors = [];
  const seen = new Set<string>();
  (spec.securityContext?.sysctls ?? []).forEach(({ name }, i) => {
    const at = `${path}[${i}].name`;
    if (name === '') errors.push(required(at));
    else if (name.length > 253 || !SYSCTL.test(name)) {
      const text =
        'must have at most 253 characters and match regex ^([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?$';
      errors.push(invalid(at, name, text));
    } else if (seen.has(name)) errors.push(duplicate(at, name));
    seen.add(name);
    const dotted = name.replaceAll('/', '.');
    if (spec.hostNetwork === true && dotted.startsWith('net.'))
      errors.push(invalid(at, name, "may not be specified when 'hostNetwork' is true"));
    else if (spec.hostIPC === true && /^(kernel\.(shm|msg|sem)|fs\.mqueue\.)/.test(dotted))
      errors.push(invalid(at, name, "may not be specified when 'hostIPC' is true"));
  });
  return errors;
}

export function validateSecurityContext(
  context: SecurityContext | undefined,
  hostUsers: boolean,
  path: string,
): FieldErrors {
  if (context === undefined) return [];
  const { procMount, allowPrivilegeEscalation, privileged, capabilities } = context;
  const errors = [
    ...validateId(context.runAsUser, `${path}.runAsUser`),
    ...validateId(context.runAsGroup, `${path}.runAsGroup`),
  ];
  if (procMount !== undefined && procMount !== 'Default' && procMount !== 'Unmasked')
    errors.push(notSupported(`${path}.procMount`, procMount, ['Default', 'Unmasked']));
  if (hostUsers && procMount === 'Unmasked')
    errors.push(invalid(`${path}.procMount`, procMount, '`hostUsers` must be false to use `Unmasked`'));
  errors.push(...validateSeccomp(context.seccompProfile, `${path}.seccompProfile`));
  if (allowPrivilegeEscalation === false) {
    const refuse = (what: string): void => {
      const text = `cannot set \`allowPrivilegeEscalation\` to false and ${what}`;
      errors.push(invalid(path, goDump('SecurityContext', context), text));
    };
    if (privileged === true) refuse('`privileged` to true');
    if (capabilities?.add?.includes('CAP_SYS_ADMIN') === true) refuse('`capabilities.Add` CAP_SYS_ADMIN');
  }
  return [
    ...errors,
    ...validateWindowsOptions(context.windowsOptions, `${path}.windowsOptions`),
    ...validateAppArmor(context.appArmorProfile, `${path}.appArmorProfile`),
  ];
}

export const PROFILE_TYPES = ['Localhost', 'RuntimeDefault', 'Unconfined'];

function validateProfileType(type: string, name: string, path: string): FieldErrors {
  if (type === '') return [required(`${path}.type`, `type is required when ${name} is set`)];
  return PROFILE_TYPES.includes(type) ? [] : [notSupported(`${path}.type`, type, PROFILE_TYPES)];
}

function validateSeccomp(profile: SeccompProfile | undefined, path: string): FieldErrors {
  if (profile === undefined) return [];
  const { type, localhostProfile: file } = profile;
  const errors = validateProfileType(type, 'seccompProfile', path);
  const at = `${path}.localhostProfile`;
  if (type !== 'Localhost') {
    const text = 'can only be set when seccomp type is Localhost';
    return file === undefined ? errors : [...errors, invalid(at, goDump('SeccompProfile', profile), text)];
  }
  return file === undefined
    ? [required(at, 'must be set when seccomp type is Localhost')]
    : validateDescendingPath(file, at);
}

const MAX_PROFILE_NAME = 4095;

function validateAppArmor(profile: AppArmorProfile | undefined, path: string): FieldErrors {
  if (profile === undefined) return [];
  const { type, localhostProfile: name } = profile;
  const at = `${path}.localhostProfile`;
  if (type === 'Localhost') {
    if ((name ?? '') === '') return [required(at, 'must be set when AppArmor type is Localhost')];
    if ((name ?? '').length > MAX_PROFILE_NAME) return [tooLong(at, MAX_PROFILE_NAME)];
    return name === name?.trim() ? [] : [invalid(at, name, 'must not be padded with whitespace')];
  }
  const errors = validateProfileType(type, 'appArmorProfile', path);
  return errors.length > 0 || name === undefined
    ? errors
    : [invalid(at, name, 'can only be set when AppArmor type is Localhost')];
}
