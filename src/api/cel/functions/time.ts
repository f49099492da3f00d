// Timestamps and durations in microseconds. The library's own use the host's time zone and locale.
import { DurationError, parseDuration } from '../../../lib/duration.ts';
import {
  DAY,
  fromCivil,
  HOUR,
  MILLISECOND,
  MINUTE,
  parseTime,
  SECOND,
  toCivil,
  formatTime,
  type CivilTime,
} from '../../../lib/time.ts';
import { offsetAt, timeZone } from '../../../lib/time-zone.ts';
import { CelError, Opaque, type Functions } from '../values.ts';

type Time = Opaque<bigint>;

const PER_SECOND = BigInt(SECOND);
const [FIRST, LAST] = [-62_135_596_800n * PER_SECOND, 253_402_300_800n * PER_SECOND];
const MAX_DURATION = 9_223_372_036_854_775n;

const fractionOf = (micros: bigint): bigint => ((micros % PER_SECOND) + PER_SECOND) % PER_SECOND;
/** Whole seconds are exact as a number of microseconds, also in the year 9999. */
const wholeOf = (micros: bigint): number => Number(micros - fractionOf(micros));
const decimals = (fraction: bigint): string => `.${String(fraction).padStart(6, '0')}`.replace(/\.?0*$/, '');

function timestampOf(micros: bigint): Time {
  if (micros < FIRST || micros >= LAST) throw new CelError('timestamp overflow');
  return new Opaque('timestamp', micros, formatTime(wholeOf(micros)).replace('Z', `${decimals(fractionOf(micros))}Z`));
}

export function durationOf(micros: bigint): Time {
  const [sign, size] = micros < 0n ? ['-', -micros] : ['', micros];
  if (size > MAX_DURATION) throw new CelError('integer overflow');
  return new Opaque('duration', micros, `${sign}${size / PER_SECOND}${decimals(size % PER_SECOND)}s`);
}

export function toTimestamp(text: string): Time {
  const whole = parseTime(text.replace(/\.\d+/, ''));
  if (whole === undefined) throw new CelError("type conversion error from 'string' to 'google.protobuf.Timestamp'");
  return timestampOf(BigInt(whole) + BigInt((/\.(\d{1,6})/.exec(text)?.[1] ?? '').padEnd(6, '0')));
}

export function toDuration(text: string): Time {
  try {
    return durationOf(BigInt(parseDuration(text)));
  } catch (error) {
    if (!(error instanceof DurationError)) throw error;
    throw new CelError("type conversion error from 'string' to 'google.protobuf.Duration'");
  }
}

/** `zone`: a name or an offset such as `-02:30`. */
function civil({ data }: Time, zone: string): CivilTime {
  const instant = wholeOf(data);
  const [, sign, hours, minutes] = /^([+-]?)(\d\d?):(\d\d)$/.exec(zone) ?? [];
  if (hours !== undefined)
    return toCivil(instant + (sign === '-' ? -1 : 1) * (Number(hours) * HOUR + Number(minutes) * MINUTE));
  const rules = timeZone(zone);
  if (rules === undefined) throw new CelError(`unknown time zone ${zone}`);
  return toCivil(instant + offsetAt(rules, instant));
}

const PARTS: Readonly<Record<string, (time: CivilTime, micros: bigint) => number>> = {
  getFullYear: ({ year }) => year,
  getMonth: ({ month }) => month - 1,
  getDate: ({ day }) => day,
  getDayOfMonth: ({ day }) => day - 1,
  getDayOfWeek: ({ weekday }) => weekday,
  getDayOfYear: ({ year, month, day }) => (fromCivil(year, month, day) - fromCivil(year, 1, 1)) / DAY,
  getHours: ({ hour }) => hour,
  getMinutes: ({ minute }) => minute,
  getSeconds: ({ second }) => second,
  getMilliseconds: (_time, micros) => Number(fractionOf(micros) / 1000n),
};
const UNITS = { getHours: HOUR, getMinutes: MINUTE, getSeconds: SECOND, getMilliseconds: MILLISECOND };

export const TIME_FUNCTIONS: Functions = {
  'timestamp(string): timestamp': toTimestamp,
  'timestamp(int): timestamp': (seconds: bigint) => timestampOf(seconds * PER_SECOND),
  'timestamp(timestamp): timestamp': (time: Time) => time,
  'duration(string): duration': toDuration,
  'duration(duration): duration': (time: Time) => time,
  'string(timestamp): string': ({ text }: Time) => text,
  'string(duration): string': ({ text }: Time) => text,
  'int(timestamp): int': ({ data }: Time) => BigInt(wholeOf(data)) / PER_SECOND,
  'int(duration): int': ({ data }: Time) => data * 1000n,
  ...Object.fromEntries(
    Object.entries(PARTS).flatMap(([name, of]) =>
      ['', 'string'].map((args) => [
        `timestamp.${name}(${args}): int`,
        (time: Time, zone = 'UTC') => BigInt(of(civil(time, zone), time.data)),
      ]),
    ),
  ),
  ...Object.fromEntries(
    Object.entries(UNITS).map(([name, unit]) => [`duration.${name}(): int`, ({ data }: Time) => data / BigInt(unit)]),
  ),
};

export const TIME_OPERATORS: Readonly<Record<string, (a: Time, b: Time) => Time>> = {
  'duration + duration: duration': (a, b) => durationOf(a.data + b.data),
  'duration - duration: duration': (a, b) => durationOf(a.data - b.data),
  'timestamp - timestamp: duration': (a, b) => durationOf(a.data - b.data),
  'timestamp + duration: timestamp': (a, b) => timestampOf(a.data + b.data),
  'duration + timestamp: timestamp': (a, b) => timestampOf(a.data + b.data),
  'timestamp - duration: timestamp': (a, b) => timestampOf(a.data - b.data),
};
