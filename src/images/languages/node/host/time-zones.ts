import { MILLISECOND } from '../../../../sim/env.ts';
import { offsetAt, timeZone, UTC } from '../../../../lib/time-zone.ts';
import { TIME_ZONES } from '../../../../lib/time-zones.gen.ts';
import type { ZoneCalls } from '../protocol.ts';

const NAMES = new Map(TIME_ZONES.match(/\b[A-Z]\S*/g)?.map((name) => [name.toLowerCase(), name]));

export const zoneCalls = (): ZoneCalls => ({
  zoneName: (name) => NAMES.get(name.toLowerCase()),
  zoneOffset: (name, time) => offsetAt(timeZone(name) ?? UTC, time * MILLISECOND) / MILLISECOND,
});
