import { machineUsage } from '../../../unix/control-group.ts';
import { MEMORY_SIZE } from '../../../sim/hardware.ts';
import type { Env } from '../../../sim/env.ts';
import { MAX_PROCESSES, thresholdOf } from '../allocatable.ts';

export type Signal = 'memory.available' | 'nodefs.available' | 'imagefs.available' | 'pid.available';
export type Starved = 'memory' | 'ephemeral-storage' | 'pids';
export type Pressure = 'MemoryPressure' | 'DiskPressure' | 'PIDPressure';

/** In the order in which the kubelet reclaims them. */
const SIGNALS: Readonly<Record<Signal, { readonly resource: Starved; readonly pressure: Pressure }>> = {
  'memory.available': { resource: 'memory', pressure: 'MemoryPressure' },
  'nodefs.available': { resource: 'ephemeral-storage', pressure: 'DiskPressure' },
  'imagefs.available': { resource: 'ephemeral-storage', pressure: 'DiskPressure' },
  'pid.available': { resource: 'pids', pressure: 'PIDPressure' },
};

/** An amount that the node lacks. */
export interface Shortage {
  readonly signal: Signal;
  readonly resource: Starved;
  readonly pressure: Pressure;
  readonly threshold: number;
  readonly available: number;
}

/** Compares what the machine has left with `--eviction-hard` or `--eviction-soft`. */
export function shortages(env: Env, thresholds: string): readonly Shortage[] {
  const machine = machineUsage(env);
  const disk = env.disk.space();
  const files = { available: disk.available, capacity: disk.size };
  const observed: Readonly<Record<Signal, { readonly available: number; readonly capacity: number }>> = {
    'memory.available': { available: Math.max(0, MEMORY_SIZE - machine.memory), capacity: MEMORY_SIZE },
    'nodefs.available': files,
    'imagefs.available': files,
    'pid.available': { available: MAX_PROCESSES - machine.processes, capacity: MAX_PROCESSES },
  };
  const found: Shortage[] = [];
  for (const [signal, { available, capacity }] of Object.entries(observed)) {
    const threshold = thresholdOf(thresholds, signal, capacity);
    if (available < threshold)
      found.push({ signal: signal as Signal, ...SIGNALS[signal as Signal], threshold, available });
  }
  return found;
}
