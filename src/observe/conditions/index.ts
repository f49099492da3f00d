import type { Objects } from '../store/stored.ts';
import type { Condition } from './condition.ts';
import { evicted } from './evicted.ts';
import { notReady } from './not-ready.ts';
import { pods } from './pods.ts';
import { readyNodes } from './ready-nodes.ts';
import { readyPods } from './ready-pods.ts';

export const CONDITIONS: readonly Condition[] = [evicted, notReady, pods, readyNodes, readyPods];

/** Reads a text such as `ready-pods 6`. Throws an error that names the mistake. The result reads all objects, so ask it only after a write. */
export function parseCondition(text: string): (cluster: Objects) => boolean {
  const [name = '', word, ...rest] = text.trim().split(/\s+/);
  const condition = CONDITIONS.find((one) => one.name === name);
  if (condition === undefined)
    throw new Error(`unknown condition "${name}"; valid conditions: ${CONDITIONS.map(usageOf).join(', ')}`);
  if (word === undefined || rest.length > 0 || (condition.takes === 'COUNT' && !/^\d+$/.test(word)))
    throw new Error(`usage: ${usageOf(condition)}`);
  return (cluster) => condition.holds(cluster, word);
}

function usageOf({ name, takes }: Condition): string {
  return `${name} ${takes}`;
}
