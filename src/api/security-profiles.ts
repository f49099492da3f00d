// The deprecated annotations that chose seccomp and AppArmor profiles before security contexts had fields for them.
import type { AppArmorProfile, SeccompProfile } from './types.gen.ts';

export const SECCOMP_POD = 'seccomp.security.alpha.kubernetes.io/pod';
export const SECCOMP_CONTAINER = 'container.seccomp.security.alpha.kubernetes.io/';
export const APPARMOR_CONTAINER = 'container.apparmor.security.beta.kubernetes.io/';

const LOCALHOST = 'localhost/';

/** Returns undefined if the annotation's value names no profile. */
export function appArmorProfileOf(value: string): AppArmorProfile | undefined {
  if (value === 'unconfined') return { type: 'Unconfined' };
  if (value === 'runtime/default') return { type: 'RuntimeDefault' };
  return value.startsWith(LOCALHOST)
    ? { type: 'Localhost', localhostProfile: value.slice(LOCALHOST.length) }
    : undefined;
}

export function seccompProfileOf(value: string): SeccompProfile | undefined {
  return appArmorProfileOf(value === 'docker/default' ? 'runtime/default' : value);
}
