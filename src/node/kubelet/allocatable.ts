// The memory and disk space that a node has for pods.
import { quantityValue } from '../../api/quantity.ts';
import type { KubeletConfig } from './config.ts';

/** The amount that must stay free on the machine. Returns 0 without a threshold. */
export function thresholdOf(thresholds: string, signal: string, capacity: number): number {
  const [, text = ''] =
    thresholds
      .split(',')
      .find((each) => each.startsWith(`${signal}<`))
      ?.split('<') ?? [];
  if (text === '') return 0;
  return text.endsWith('%') ? Math.floor((capacity * parseFloat(text)) / 100) : quantityValue(text);
}

/** Bytes of memory for pods. */
export function allocatableMemory(config: KubeletConfig): number {
  return forPods(config, config.capacity.memory, 'memory', 'memory.available');
}

/** Bytes of the disk for pods. */
export function allocatableStorage(config: KubeletConfig): number {
  return forPods(config, config.capacity.ephemeralStorage, 'ephemeral-storage', 'nodefs.available');
}

function forPods(
  { reserved, eviction }: KubeletConfig,
  quantity: string,
  resource: 'memory' | 'ephemeral-storage',
  signal: string,
): number {
  const total = quantityValue(quantity);
  return Math.max(0, total - reserved[resource] - thresholdOf(eviction.hard, signal, total));
}

/** Linux's default for kernel.pid_max on machines with few processors, as the kubelet sees it. */
export const MAX_PROCESSES = 62_000;
