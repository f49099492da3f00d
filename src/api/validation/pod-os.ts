// Models validateOS, validateLinux, validateWindows and validateWindowsHostProcessPod of pkg/apis/core/validation.
import { isObject } from '../../lib/json.ts';
import type { PodSpec } from '../types.gen.ts';
import type { FieldErrors } from './field.ts';
import { forbiddenField, invalid, notInSet, required } from './field.ts';
import { containersWithPath } from './containers.ts';

const LINUX_ONLY = {
  pod: [
    'securityContext.appArmorProfile',
    'securityContext.seLinuxOptions',
    'hostUsers',
    'hostPID',
    'hostIPC',
    'securityContext.seccompProfile',
    'securityContext.fsGroup',
    'securityContext.fsGroupChangePolicy',
    'securityContext.sysctls',
    'shareProcessNamespace',
    'securityContext.runAsUser',
    'securityContext.runAsGroup',
    'securityContext.supplementalGroups',
    'securityContext.supplementalGroupsPolicy',
    'securityContext.seLinuxChangePolicy',
  ],
  container: [
    'appArmorProfile',
    'seLinuxOptions',
    'seccompProfile',
    'capabilities',
    'readOnlyRootFilesystem',
    'privileged',
    'allowPrivilegeEscalation',
    'procMount',
    'runAsUser',
    'runAsGroup',
  ].map((name) => `securityContext.${name}`),
};

function isSet(object: object, path: string): boolean {
  const value = path
    .split('.')
    .reduce<unknown>((part, name) => (isObject(part) ? part[name] : undefined), object as Record<string, unknown>);
  return value !== undefined;
}

export function validateOs(spec: PodSpec, path: string): FieldErrors {
  const name = spec.os?.name;
  if (name === undefined) return [];
  if (name === '') return [required(`${path}.os.name`)];
  if (name !== 'linux' && name !== 'windows') return [notInSet(`${path}.os`, name, ['linux', 'windows'])];
  const isLinux = name === 'linux';
  const options = ['securityContext.windowsOptions'];
  const text = isLinux ? 'windows options cannot be set for a linux pod' : 'cannot be set for a windows pod';
  const check = (object: object, at: string, fields: readonly string[]): FieldErrors =>
    fields.filter((field) => isSet(object, field)).map((field) => forbiddenField(`${at}.${field}`, text));
  return [
    ...check(spec, path, isLinux ? options : LINUX_ONLY.pod),
    ...containersWithPath(spec, path).flatMap(([container, at]) =>
      check(container, at, isLinux ? options : LINUX_ONLY.container),
    ),
  ];
}

/** HostProcess containers need the host's network, and can't share a Pod with other containers. */
export function validateHostProcess(spec: PodSpec, path: string): FieldErrors {
  const errors: FieldErrors = [];
  const ofPod = spec.securityContext?.windowsOptions?.hostProcess;
  const settings = containersWithPath(spec, path).map(([{ securityContext }, at]) => {
    const own = securityContext?.windowsOptions?.hostProcess ?? ofPod;
    if (ofPod !== undefined && own !== ofPod) {
      const text = `pod hostProcess value must be identical if both are specified, was ${ofPod}`;
      errors.push(invalid(`${at}.securityContext.windowsOptions.hostProcess`, own, text));
    }
    return own === true;
  });
  if (!settings.includes(true)) return errors;
  if (settings.includes(false)) {
    const text = 'If pod contains any hostProcess containers then all containers must be HostProcess containers';
    errors.push(invalid(path, '', text));
  }
  if (spec.hostNetwork !== true) {
    const text = 'hostNetwork must be true if pod contains any hostProcess containers';
    errors.push(invalid(`${path}.hostNetwork`, false, text));
  }
  return errors;
}
