// Go's time layouts, which spell out the reference time `Mon Jan 2 15:04:05 MST 2006`.
import { DAY, fromCivil, MINUTE, parseTime, toCivil } from '../../../lib/time.ts';
import { replaceEach, spend } from '../../text/template/limits.ts';
import { notSimulated } from './convert.ts';

const MONTHS = 'January February March April May June July August September October November December'.split(' ');
const WEEKDAYS = 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ');
const ELEMENT =
  /January|Monday|(?:Jan|Mon)(?![a-z])|MST|2006|002|0[1-6]|15|__2|_2(?!006)|[1-5]|PM|pm|[-Z]07(?::00:00|0000|:?00)?|[.,](?:0+|9+)(?!\d)/g;

const padded = (value: number, width = 2, filler = '0'): string => String(value).padStart(width, filler);

/** `offset` is undefined for UTC. */
export function formatLayout(layout: string, micros: number, offset?: number): string {
  spend(32);
  const local = micros + (offset ?? 0);
  const { year, month, day, hour, minute, second, microsecond, weekday } = toCivil(local);
  const dayOfYear = Math.floor((local - fromCivil(year, 1, 1)) / DAY) + 1;
  const numbers = [month, day, hour % 12 || 12, minute, second, year % 100];
  const texts: Readonly<Record<string, string | undefined>> = {
    January: MONTHS[month - 1],
    Jan: MONTHS[month - 1]?.slice(0, 3),
    Monday: WEEKDAYS[weekday],
    Mon: WEEKDAYS[weekday]?.slice(0, 3),
    2006: padded(year, 4),
    15: padded(hour),
    _2: padded(day, 2, ' '),
    __2: padded(dayOfYear, 3, ' '),
    '002': padded(dayOfYear, 3),
    PM: hour < 12 ? 'AM' : 'PM',
    pm: hour < 12 ? 'am' : 'pm',
  };
  return replaceEach(layout, ELEMENT, (element) => {
    if (element === 'MST') return offset === undefined ? 'UTC' : notSimulated('time zone abbreviations');
    if (/^[-Z]/.test(element)) return offsetText(element, (offset ?? 0) / MINUTE);
    if (!/^[.,]/.test(element)) return texts[element] ?? padded(numbers[Number(element) - 1] ?? 0, element.length);
    const fraction = `${element.charAt(0)}${padded(microsecond, 6)}000`.slice(0, element.length);
    return element.endsWith('9') ? fraction.replace(/[.,]?0+$/, '') : fraction;
  });
}

function offsetText(element: string, minutes: number): string {
  if (element.startsWith('Z') && minutes === 0) return 'Z';
  const size = Math.abs(minutes);
  return (minutes < 0 ? '-' : '+') + padded(Math.floor(size / 60)) + element.slice(3).replace('00', padded(size % 60));
}

/** What completes a text of each layout to RFC 3339. */
const READABLE_LAYOUTS = new Map([
  ['2006-01-02', 'T00:00:00Z'],
  ['2006-01-02T15:04:05', 'Z'],
  ['2006-01-02 15:04:05', 'Z'],
  ['2006-01-02T15:04:05Z', ''],
  ['2006-01-02T15:04:05Z07:00', ''],
]);

export function parseLayout(layout: string, text: string): number | undefined {
  const rest = READABLE_LAYOUTS.get(layout) ?? notSimulated(`reading dates with the layout ${layout}`);
  return text[10] === layout[10] ? parseTime(text.replace(' ', 'T') + rest) : undefined;
}
