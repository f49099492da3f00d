// Turns a new Pod's deprecated AppArmor annotations into fields. Models applyAppArmorVersionSkew.
import { deepEqual } from '../../../lib/json.ts';
import type { Mutable } from '../../defaults/mutable.ts';
import { APPARMOR_CONTAINER, appArmorProfileOf } from '../../security-profiles.ts';
import type { Pod } from '../../types.gen.ts';

export function copyAppArmorAnnotations({ metadata: { annotations }, spec }: Mutable<Pod>): void {
  if (annotations === undefined || spec.os?.name === 'windows') return;
  for (const container of [...(spec.initContainers ?? []), ...(spec.containers ?? [])]) {
    const profile = appArmorProfileOf(annotations[APPARMOR_CONTAINER + container.name] ?? '');
    if (profile === undefined || profile.localhostProfile === '') continue;
    if (deepEqual(profile, spec.securityContext?.appArmorProfile)) continue;
    container.securityContext = { appArmorProfile: profile, ...container.securityContext };
  }
}
