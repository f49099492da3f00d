// Checks the annotations with a meaning for Pods and their templates. Models ValidatePodSpecificAnnotations of pkg/apis/core/validation.
import { deepEqual } from '../../lib/json.ts';
import { sortedKeys } from '../../lib/order.ts';
import {
  APPARMOR_CONTAINER,
  appArmorProfileOf,
  SECCOMP_CONTAINER,
  SECCOMP_POD,
  seccompProfileOf,
} from '../security-profiles.ts';
import { quote } from '../status.ts';
import type { PodSpec, SeccompProfile } from '../types.gen.ts';
import { containersWithPath } from './containers.ts';
import { forbiddenField, invalid, type FieldErrors } from './field.ts';
import { validateDescendingPath } from './paths.ts';
import { PROFILE_TYPES } from './security-context.ts';

type Annotations = Readonly<Record<string, string>>;

const MIRROR = 'kubernetes.io/config.mirror';
const DELETION_COST = 'controller.kubernetes.io/pod-deletion-cost';

export function validatePodAnnotations(annotations: Annotations = {}, spec: PodSpec, path: string): FieldErrors {
  return sortedKeys(annotations).flatMap((key) => {
    const value = annotations[key] ?? '';
    const at = `${path}[${key}]`;
    if (key === MIRROR && (spec.nodeName ?? '') === '')
      return [invalid(at, value, 'must set spec.nodeName if mirror pod annotation is set')];
    if (key === DELETION_COST && !isInt32(value)) return [invalid(at, value, 'must be a 32bit integer')];
    if (key === SECCOMP_POD || key.startsWith(SECCOMP_CONTAINER)) return validateSeccompName(value, `${path}.${key}`);
    if (!key.startsWith(APPARMOR_CONTAINER)) return [];
    return validateAppArmorName(key.slice(APPARMOR_CONTAINER.length), value, spec, at);
  });
}

const isInt32 = (text: string): boolean => /^(0|[1-9]\d*|-\d+)$/.test(text) && Number(text) === (Number(text) | 0);

function validateSeccompName(name: string, path: string): FieldErrors {
  const profile = seccompProfileOf(name);
  if (profile === undefined) return [invalid(path, name, 'must be a valid seccomp profile')];
  return validateDescendingPath(profile.localhostProfile ?? '', path);
}

function validateAppArmorName(container: string, name: string, spec: PodSpec, path: string): FieldErrors {
  const exists = containersWithPath(spec, 'spec').some(([each]) => each.name === container);
  const errors = exists ? [] : [invalid(path, container, 'container not found')];
  if (name === '' || appArmorProfileOf(name) !== undefined) return errors;
  return [...errors, invalid(path, name, `invalid AppArmor profile name: ${quote(name)}`)];
}

/** An update can't change a Pod's AppArmor profiles, or whether it mirrors a static Pod. */
export function validateFixedAnnotations(next: Annotations = {}, old: Annotations = {}): FieldErrors {
  return Object.keys({ ...old, ...next })
    .filter((key) => next[key] !== old[key] && (key === MIRROR || key.startsWith(APPARMOR_CONTAINER)))
    .map((key) => {
      const change = old[key] === undefined ? 'add' : 'remove or update';
      const what = key === MIRROR ? 'mirror pod annotation' : 'AppArmor annotations';
      return forbiddenField(`metadata.annotations[${key}]`, `may not ${change} ${what}`);
    });
}

/** A deprecated annotation and the field that replaces it must name the same profile. */
export function validateProfilesMatch(annotations: Annotations | undefined, spec: PodSpec, path: string): FieldErrors {
  if (annotations === undefined) return [];
  const errors: FieldErrors = [];
  const compare = (kind: 'seccomp' | 'apparmor', key: string, field: SeccompProfile | undefined, at: string): void => {
    const name = annotations[key];
    if (name === undefined || field === undefined || !PROFILE_TYPES.includes(field.type)) return;
    const annotated = kind === 'seccomp' ? seccompProfileOf(name) : appArmorProfileOf(name);
    if (annotated?.type !== field.type)
      errors.push(forbiddenField(`${at}.type`, `${kind} type in annotation and field must match`));
    else if (field.type === 'Localhost' && !deepEqual(annotated, field))
      errors.push(forbiddenField(`${at}.localhostProfile`, `${kind} profile in annotation and field must match`));
  };
  const { seccompProfile, appArmorProfile } = spec.securityContext ?? {};
  compare('seccomp', SECCOMP_POD, seccompProfile, `${path}.securityContext.seccompProfile`);
  for (const [{ name, securityContext: own }, at] of containersWithPath(spec, path)) {
    compare('seccomp', SECCOMP_CONTAINER + name, own?.seccompProfile, `${at}.securityContext.seccompProfile`);
    if (spec.os?.name === 'windows') continue;
    const profile = own?.appArmorProfile ?? appArmorProfile;
    compare('apparmor', APPARMOR_CONTAINER + name, profile, `${at}.securityContext.appArmorProfile`);
  }
  return errors;
}
