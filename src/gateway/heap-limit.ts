// Node aborts the whole process when its heap is full, so a cluster has to stop before that.
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { getHeapSpaceStatistics, getHeapStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { resourceLimits } from 'node:worker_threads';
import { bootBytes, maxWorkersIn, USABLE_SHARE } from '../cluster/memory-estimate.ts';
import type { Topology } from '../cluster/topology.ts';
import { humanBytes } from '../lib/human-bytes.ts';

const MIB = 1024 * 1024;
const CHECK_INTERVAL_MS = 20;
/** The share of the limit by which the heap must grow between two forced collections. */
const MIN_GROWTH = 0.05;

export class HeapLimitError extends Error {
  override readonly name = 'HeapLimitError';
}

/** Throws a HeapLimitError if the cluster can't boot in this process. */
export function checkClusterFits(topology: Topology): void {
  const [needed, limit] = [bootBytes(topology), heapLimit()];
  if (needed <= limit * USABLE_SHARE) return;
  // Workloads need room too.
  const workers = maxWorkersIn(limit / 2, topology);
  const advice = workers > 0 ? `Use up to about ${workers} workers, or raise` : 'Raise';
  throw new HeapLimitError(
    `A cluster with ${topology.workers} workers needs a heap of at least ${humanBytes(needed / USABLE_SHARE)}, but Node's limit is ${humanBytes(limit)}. ` +
      `${advice} the limit with ${flagFor(2 * needed)}.`,
  );
}

/** Returns a cheap function to call while a run executes. It throws a HeapLimitError once live objects nearly fill the heap. */
export function createHeapCheck(): () => void {
  const limit = heapLimit();
  const usable = limit * USABLE_SHARE;
  let collectAt = usable;
  let checkedAt = 0;
  return () => {
    if (performance.now() - checkedAt < CHECK_INTERVAL_MS) return;
    if (oldGenerationBytes() > collectAt) {
      // Until now, the figure includes garbage.
      collectGarbage();
      const live = getHeapStatistics().used_heap_size;
      if (live > usable)
        throw new HeapLimitError(
          `The cluster stopped because Node's heap is almost full (${humanBytes(live)} of ${humanBytes(limit)}). ` +
            `Use fewer Pods or workers, or raise the limit with ${flagFor(2 * limit)}.`,
        );
      collectAt = Math.max(usable, live + limit * MIN_GROWTH);
    }
    checkedAt = performance.now();
  };
}

/** Saves a run that had to stop, in a folder that only this user can read. Returns a sentence that says where. */
export function rescueRun(recording: string): string {
  try {
    const path = join(mkdtempSync(join(tmpdir(), 'kubarium-')), 'run.kubarium.json');
    writeFileSync(path, recording);
    return `The run is saved in ${path}`;
  } catch (error) {
    return `The run could not be saved: ${String(error)}`;
  }
}

const flagFor = (bytes: number): string => `NODE_OPTIONS=--max-old-space-size=${Math.ceil(bytes / MIB / 256) * 256}`;

/** V8's own figure includes the young generation, which can't hold a cluster. That matters most when the user sets a small limit. */
function heapLimit(): number {
  const flags = [process.env['NODE_OPTIONS'], ...process.execArgv].join(' ');
  const given = [...flags.matchAll(/--max[-_]old[-_]space[-_]size[= ](\d+)/g)].at(-1)?.[1];
  const mebibytes = Number(given ?? resourceLimits.maxOldGenerationSizeMb) || Infinity;
  return Math.min(mebibytes * MIB, getHeapStatistics().heap_size_limit);
}

function oldGenerationBytes(): number {
  const spaces = getHeapSpaceStatistics().filter((space) => !space.space_name.startsWith('new_'));
  return spaces.reduce((sum, space) => sum + space.space_used_size, 0);
}

function collectGarbage(): void {
  if (globalThis.gc !== undefined) return globalThis.gc();
  setFlagsFromString('--expose-gc');
  runInNewContext('gc()');
  setFlagsFromString('--no-expose-gc');
}
