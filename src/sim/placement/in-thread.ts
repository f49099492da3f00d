import type { ProgramTable } from '../env.ts';
import { ProcessRunner } from '../process/runner.ts';
import type { Delivery, EventResult } from '../wire.ts';
import { createHop } from './hop.ts';
import type { Follower, WindowOutcome } from './placement.ts';

/** Each collection marks the heap of a whole cluster, so at a worker's rate they would take a fifth of a long replay. */
const COLLECT_EVERY = 50_000;

/** Runs everything in this thread, for tests and replay. */
export function createInThread(programs: ProgramTable): Follower {
  const runner = new ProcessRunner(programs, createHop(), COLLECT_EVERY);
  const groups = new Map<string, number>();
  let inWindow = false;
  /** Workers that were terminated during the current window. Its outcome reports them as lost. */
  const ended = new Set<string>();

  const settle = (deliveries: readonly Delivery[], results: readonly EventResult[]): WindowOutcome => {
    inWindow = false;
    if (ended.size === 0) return { results };
    const lost = [...ended].map((group) => ({ group, reason: 'terminated' }));
    const gone = new Set(deliveries.filter(({ group }) => ended.has(group)).map(({ to }) => to));
    for (const group of ended) runner.drop(group);
    ended.clear();
    return { results: results.filter(({ process }) => !gone.has(process)), lost };
  };

  return {
    name: 'in-thread',
    run(deliveries, observed) {
      count(groups, deliveries);
      const results = runner.run(deliveries, observed);
      if (!(results instanceof Promise)) return { results };
      inWindow = true;
      return results.then((all) => settle(deliveries, all));
    },
    async repeat(windows) {
      try {
        for (const deliveries of windows) {
          count(groups, deliveries);
          const results = runner.run(deliveries, false);
          if (results instanceof Promise) await results;
        }
        return true;
      } catch {
        // Lazily loaded code failed to load.
        return false;
      }
    },
    end(group) {
      runner.drop(group);
      groups.delete(group);
    },
    workers: () => [...groups].map(([group, events]) => ({ worker: group, groups: [group], events })),
    terminate(worker) {
      if (!groups.delete(worker)) return [];
      if (inWindow) {
        ended.add(worker);
        return [];
      }
      runner.drop(worker);
      return [worker];
    },
    stop() {
      for (const group of groups.keys()) runner.drop(group);
      groups.clear();
    },
  };
}

export function count(groups: Map<string, number>, deliveries: readonly Delivery[]): void {
  for (const { group } of deliveries) groups.set(group, (groups.get(group) ?? 0) + 1);
}
