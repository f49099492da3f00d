import type { Pod } from '../../api/types.gen.ts';
import { applicationOf, controllerOf } from '../notices/pods.ts';

/** `1 pod`, `2 pods` */
export function counted(count: number, word: string): string {
  return `${count} ${word}${count === 1 ? '' : 's'}`;
}

/** `a`, `a and b`, `a, b, c and 3 more` */
export function listed(names: readonly string[], max = 4): string {
  const shown = names.length > max ? [...names.slice(0, max - 1), `${names.length - max + 1} more`] : names;
  return shown.length < 2 ? shown.join('') : `${shown.slice(0, -1).join(', ')} and ${shown.at(-1) ?? ''}`;
}

/** `2 Pods of web and db-1`. Pods with generated names are counted by application. */
export function podsText(pods: readonly Partial<Pod>[]): string {
  const counts = new Map<string, number>();
  const names: string[] = [];
  for (const pod of pods) {
    if ([undefined, 'StatefulSet'].includes(controllerOf(pod)?.kind)) names.push(pod.metadata?.name ?? '');
    else counts.set(applicationOf(pod), (counts.get(applicationOf(pod)) ?? 0) + 1);
  }
  const parts = [...[...counts].map(([name, count]) => `${counted(count, 'Pod')} of ${name}`), ...names];
  return parts.length > 2 ? counted(pods.length, 'Pod') : listed(parts);
}

/** Names of machines and programs stay as they are; sentences begin with a capital letter. */
export function sentence(text: string): string {
  return /^(each|no|some|packets|the)\b/.test(text) ? text.charAt(0).toUpperCase() + text.slice(1) : text;
}
