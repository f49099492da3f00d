// Turns a new Pod's deprecated AppArmor annotations into fields. Models applyAppArmorVersionSkew.
import { deepEqual } from '../../../lib/json.ts';
import type { Mutable } from '../../defaults/mutable.ts';
import type { AppArmorProfile, Pod } from '../../types.gen.ts';

const ANNOTATION = 'container.apparmor.security.beta.kubernetes.io/';

export function copyAppArmorAnnotations({ metadata: { annotations }, spec }: Mutable<Pod>): void {
  if (annotations === undefined || spec.os?.name === 'windows') return;
  for (const container of [...(spec.initContainers ?? []), ...(spec.containers ?? [])]) {
    const profile = profileOf(annotations[ANNOTATION + container.name] ?? '');
    if (profile === undefined || deepEqual(profile, spec.securityContext?.appArmorProfile)) continue;
    container.securityContext = { appArmorProfile: profile, ...container.securityContext };
  }
}

function profileOf(annotation: string): AppArmorProfile | undefined {
  if (annotation === 'unconfined') return { type: 'Unconfined' };
  if (annotation === 'runtime/default') return { type: 'RuntimeDefault' };
  const localhostProfile = /^localhost\/(.+)$/.exec(annotation)?.[1];
  return localhostProfile === undefined ? undefined : { type: 'Localhost', localhostProfile };
}
