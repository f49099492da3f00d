import type { PodSpec } from '../../api/types.gen.ts';

/** The scheduler that a pod names, unless it is the default one. */
export function otherScheduler(spec: PodSpec | undefined): string | undefined {
  const name = spec?.schedulerName;
  return name === 'default-scheduler' ? undefined : name;
}
