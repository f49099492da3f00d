import { nextTime, parseSchedule, ScheduleError } from '../../api/cron-schedule.ts';
import { parseTime } from '../../lib/time.ts';
import { timeZone } from '../../lib/time-zone.ts';
import type { Micros } from '../../sim/env.ts';
import { readAs } from '../store/stored.ts';
import type { StoredObject } from '../model/world.ts';

/** The virtual time at which a CronJob starts its next Job. Undefined: it starts none, or waits for its active Job. */
export function nextRunOf(cronJob: StoredObject, epoch: Micros, now: Micros): Micros | undefined {
  const { spec, status } = readAs('cronjobs', cronJob);
  const zone = timeZone(spec?.timeZone ?? '');
  if (spec === undefined || spec.suspend === true || zone === undefined) return undefined;
  if (spec.concurrencyPolicy === 'Forbid' && (status?.active ?? []).length > 0) return undefined;
  try {
    const schedule = parseSchedule(spec.schedule);
    // An interval counts from the last run.
    const last = parseTime(status?.lastScheduleTime ?? '') ?? epoch + cronJob.createdAt;
    const at = nextTime(schedule, 'every' in schedule ? last : epoch + now, zone);
    return at === undefined ? undefined : at - epoch;
  } catch (error) {
    if (error instanceof ScheduleError) return undefined;
    throw error;
  }
}
