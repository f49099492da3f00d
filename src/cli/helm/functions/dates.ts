import { DurationError, formatDuration, parseDuration } from '../../../lib/duration.ts';
import { offsetAt, timeZone, UTC } from '../../../lib/time-zone.ts';
import { DAY, formatNanoTime, fromCivil, HOUR, MILLISECOND, MINUTE, SECOND, toCivil, YEAR } from '../../../lib/time.ts';
import { spend } from '../../text/template/limits.ts';
import { quote } from '../../text/template/quote.ts';
import {
  fail,
  fn,
  type Functions,
  Int,
  integerOf,
  Struct,
  typeOf,
  type Value,
  variadic,
} from '../../text/template/value.ts';
import { notSimulated } from './convert.ts';
import { formatLayout, parseLayout } from './time-layout.ts';

const ZERO_TIME = fromCivil(1, 1, 1);
const UNITS = Object.entries({ y: YEAR, mo: 30 * DAY, d: DAY, h: HOUR, m: MINUTE, s: SECOND });
const MISSING_METHODS = 'Add Month Weekday YearDay Nanosecond Sub Round Truncate In Location'.split(' ');

/** Go's time.Time. The laptop's time zone is UTC. */
class Time extends Struct {
  readonly micros: number;

  constructor(micros: number) {
    const text = formatLayout('2006-01-02 15:04:05.999999999 -0700 MST', micros);
    super('time.Time', {}, { text, json: formatNanoTime(micros), methods: timeMethods(micros, text) });
    this.micros = micros;
  }
}

function timeMethods(micros: number, text: string): Functions {
  spend(100);
  const { year, month, day, hour, minute, second, microsecond } = toCivil(micros);
  const parts = Object.entries({ Year: year, Day: day, Hour: hour, Minute: minute, Second: second });
  return {
    ...Object.fromEntries(
      MISSING_METHODS.map((name) => [name, variadic([], 'any', () => notSimulated(`Time.${name}`))]),
    ),
    ...Object.fromEntries(parts.map(([name, value]) => [name, fn([], () => new Int(value))])),
    String: fn([], () => text),
    Format: fn(['string'], (layout) => formatLayout(layout, micros)),
    UTC: fn([], () => new Time(micros)),
    Local: fn([], () => new Time(micros)),
    Unix: fn([], () => BigInt(Math.floor(micros / SECOND))),
    UnixMilli: fn([], () => BigInt(Math.floor(micros / MILLISECOND))),
    UnixNano: fn([], () => BigInt(micros) * 1000n),
    IsZero: fn([], () => micros === ZERO_TIME),
    Before: fn(['any'], (other) => micros < microsOf(other)),
    After: fn(['any'], (other) => micros > microsOf(other)),
    Equal: fn(['any'], (other) => micros === microsOf(other)),
    AddDate: fn(
      ['int', 'int', 'int'],
      (years, months, days) =>
        new Time(fromCivil(year + years, month + months, day + days, hour, minute, second) + microsecond),
    ),
  };
}

function microsOf(value: Value): number {
  return value instanceof Time ? value.micros : fail(`wrong type for value; expected time.Time; got ${typeOf(value)}`);
}

function durationOf(text: string, onError: (message: string) => number = () => 0): number {
  try {
    return parseDuration(text);
  } catch (error) {
    if (error instanceof DurationError) return onError(error.message);
    throw error;
  }
}

/** `now` is in microseconds. */
export function dateFunctions(now: number): Functions {
  // Sprig takes anything but a time or an integer to mean the present, even a float from values.yaml.
  const instantOf = (value: Value): number => {
    if (value instanceof Time) return value.micros;
    return integerOf(value) === undefined ? now : Number(integerOf(value)) * SECOND;
  };
  const format = (layout: string, value: Value, zoneName = 'UTC'): string => {
    const zone = timeZone(zoneName) ?? UTC;
    const instant = instantOf(value);
    return formatLayout(layout, instant, zone === UTC ? undefined : offsetAt(zone, instant));
  };
  const dateInZone = fn(['string', 'any', 'string'], format);
  const dateModify = fn(['string', 'any'], (change, time) => new Time(microsOf(time) + durationOf(change)));
  const mustDateModify = fn(['string', 'any'], (change, time) => new Time(microsOf(time) + durationOf(change, fail)));
  return {
    now: fn([], () => new Time(now)),
    date: fn(['string', 'any'], format),
    dateInZone,
    date_in_zone: dateInZone,
    htmlDate: fn(['any'], (value) => format('2006-01-02', value)),
    htmlDateInZone: fn(['any', 'string'], (value, zone) => format('2006-01-02', value, zone)),
    dateModify,
    date_modify: dateModify,
    mustDateModify,
    must_date_modify: mustDateModify,
    toDate: fn(['string', 'string'], (layout, text) => new Time(parseLayout(layout, text) ?? ZERO_TIME)),
    mustToDate: fn(
      ['string', 'string'],
      (layout, text) =>
        new Time(parseLayout(layout, text) ?? fail(`parsing time ${quote(text)} as ${quote(layout)}: cannot parse`)),
    ),
    unixEpoch: fn(['any'], (time) => String(Math.floor(microsOf(time) / SECOND))),
    ago: fn(['any'], (value) => formatDuration(Math.round((now - instantOf(value)) / SECOND) * SECOND)),
    duration: fn(['any'], (value) => {
      const isSeconds = typeof value === 'bigint' || (typeof value === 'string' && /^[-+]?\d{1,18}$/.test(value));
      return formatDuration(isSeconds ? Number(value) * SECOND : 0);
    }),
    durationRound: fn(['any'], (value) => {
      let micros = value instanceof Time ? now - value.micros : 0;
      if (typeof value === 'string') micros = durationOf(value);
      if (typeof value === 'bigint') micros = Number(value) / 1000;
      const unit = UNITS.find(([, size]) => Math.abs(micros) > size);
      return unit === undefined ? '0s' : `${Math.floor(Math.abs(micros) / unit[1])}${unit[0]}`;
    }),
  };
}
