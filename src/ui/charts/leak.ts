import { sortBy } from '../../lib/order.ts';
import type { Chart } from '../../explain/charts/sheet.ts';
import { faultOnPod } from '../../observe/diagnosis/fault-victims.ts';
import type { Observed } from '../../observe/model/writes.ts';
import { applicationOf } from '../../observe/series/levels.ts';
import { readAs } from '../../observe/store/stored.ts';

const LEAK = 'memory-leak';

/** The applications that have or had a memory leak, the newest leak first. */
export function leakingApplications(run: Observed): string[] {
  if (!run.history.faults.items.some(({ fault }) => fault === LEAK)) return [];
  const victims = [...run.world.pods.values()].flatMap((stored) => {
    const leak = faultOnPod(run, LEAK, readAs('pods', stored), 0, Infinity);
    return leak === undefined ? [] : { at: leak.at, application: applicationOf(run.world, stored) };
  });
  return sortBy(victims, ({ at }) => -at).map(({ application }) => application);
}

const TELLING = ['memory', 'visits', 'restarts'];

/** Only a few charts fit, so those that show a leak and its cost go first. */
export function leakFirst(charts: readonly Chart[]): Chart[] {
  return sortBy(charts, ({ name }) => (TELLING.includes(name) ? TELLING.indexOf(name) : TELLING.length));
}
