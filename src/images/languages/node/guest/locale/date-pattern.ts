// Chooses the layout of a date. A pattern has the letters of Unicode's LDML for its fields, and words in quotes.
import { warn } from '../missing.ts';
import { FI, GB, US, type Locale } from './locales.ts';

type Options = Intl.DateTimeFormatOptions;

const WIDTHS: Readonly<Record<string, number>> = { numeric: 1, '2-digit': 2, short: 3, long: 4, narrow: 5 };
const field = (letter: string, form = ''): string => letter.repeat(WIDTHS[form] ?? 0);
const joined = (separator: string, ...parts: readonly string[]): string => parts.filter(Boolean).join(separator);

export function hourCycleOf(locale: Locale, { hour12, hourCycle }: Options): string {
  if (hour12 !== undefined) return hour12 ? 'h12' : 'h23';
  return hourCycle ?? (locale === US ? 'h12' : 'h23');
}

export function patternOf(locale: Locale, options: Options): string {
  const [date, time] = [datePattern(locale, options), timePattern(locale, options)];
  if (!isExact(locale, options))
    warn('Intl has only an approximate layout for a date with this locale and these options');
  const between = options.month === 'long' ? ' at ' : /^E+$/.test(date) ? ' ' : locale.beforeTime;
  return joined(`'${between}'`, date, joined(' ', time, options.timeZoneName ? 'z' : ''));
}

function isExact(locale: Locale, options: Options): boolean {
  const { weekday, year, month, day, hour, minute, second, timeZoneName, dateStyle, timeStyle } = options;
  const hasName = field('M', month).length > 2;
  const hasGap = (year && day && !month) || (second && !minute) || (options.fractionalSecondDigits && !second);
  if (hasGap || ((minute || timeZoneName) && !hour) || (weekday && (year || month || day) && !(month && day)))
    return false;
  if (options.hourCycle === 'h11' || options.hourCycle === 'h24') return false;
  if (locale === US) return !(weekday && timeZoneName && !day);
  if (timeZoneName?.endsWith('Offset') && hour === 'numeric' && second) return false;
  if ((weekday && hour && !day) || (timeZoneName && !minute)) return false;
  const isWhole = (year && day && month === day) || !(year || month || day);
  if (locale === GB) return Boolean(hasName || isWhole) && !(weekday && hasName && !year);
  const hasWords = weekday || timeZoneName || dateStyle || timeStyle || (hour && hourCycleOf(locale, options) < 'h2');
  return Boolean(isWhole && !hasWords && (minute || !hour));
}

function datePattern(locale: Locale, { weekday, year, month, day }: Options): string {
  const [E, y, M, d] = [field('E', weekday), field('y', year), field('M', month), field('d', day)];
  if (M.length > 2)
    return joined(', ', E, locale === US ? joined(d ? ', ' : ' ', joined(' ', M, d), y) : joined(' ', d, M, y));
  const wanted: Readonly<Record<string, string>> = { y, M, d };
  const separator = /\W/.exec(locale.date)?.[0] ?? '';
  const parts = locale.date.split(separator).map((usual) => {
    const own = wanted[usual.charAt(0)] ?? '';
    return own.length === 1 ? usual : own;
  });
  return joined(', ', E, joined(separator, ...parts));
}

function timePattern(locale: Locale, options: Options): string {
  const { hour, minute, second, fractionalSecondDigits = 0 } = options;
  const hasPeriod = hour !== undefined && hourCycleOf(locale, options) < 'h2';
  // With these options, ICU drops the second digit that a locale has for the hour.
  const isShort = options.timeZoneName ? second : minute === '2-digit' && second !== 'numeric';
  const isPadded = locale === US ? !hasPeriod : locale !== FI && (options.timeStyle || !(hasPeriod || isShort));
  const hours = hour && isPadded ? 'hh' : field('h', hour);
  const clock = joined(locale.inTime, hours, minute ? 'mm' : '', second ? 'ss' : '');
  return joined('\u202f', joined(locale.point, clock, 'S'.repeat(fractionalSecondDigits)), hasPeriod ? 'a' : '');
}
