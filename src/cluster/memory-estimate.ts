// docs/design/threads.md has the measurements behind these figures.
import type { Topology } from './topology.ts';

/** The share of a heap that a run may fill. An etcd snapshot can briefly take the rest. */
export const USABLE_SHARE = 0.7;

const BASE_BYTES = 40_000_000;
/** An object of a snapshot is in the topology, on etcd's disk and in several caches. */
const OBJECT_BYTES = 20_000;

function workerBytes({ bare, nodes }: Topology): number {
  if (bare) return 50_000;
  return nodes === 'light' ? 250_000 : 800_000;
}

/** The heap that the simulation needs to boot. It errs on the low side, because Node rejects a cluster based on it. */
export function bootBytes(topology: Topology): number {
  const objects = topology.snapshot?.objects.length ?? 0;
  return BASE_BYTES + topology.workers * workerBytes(topology) + objects * OBJECT_BYTES;
}

/** A round number of workers that can boot in so many bytes. */
export function maxWorkersIn(bytes: number, topology: Topology): number {
  const workers = Math.max(0, Math.floor((bytes - BASE_BYTES) / workerBytes(topology)));
  const step = workers >= 100 ? 100 : workers >= 10 ? 10 : 1;
  return workers - (workers % step);
}
