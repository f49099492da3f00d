import { nextTime, parseSchedule, ScheduleError } from '../../../api/cron-schedule.ts';
import { timeZone } from '../../../lib/time-zone.ts';
import type { Micros } from '../../../sim/env.ts';

/** The next time of a CronJob's schedule. Both times count from the Unix epoch. */
export function nextRunOf(schedule: string, zoneName: string, now: Micros): Micros | undefined {
  const zone = timeZone(zoneName);
  try {
    return zone === undefined ? undefined : nextTime(parseSchedule(schedule), now, zone);
  } catch (error) {
    if (error instanceof ScheduleError) return undefined;
    throw error;
  }
}
