import { missing, warnOfOptions } from '../missing.ts';
import { hourCycleOf, patternOf } from './date-pattern.ts';
import { checkChoice, GB, localeOf, tagOf, US, type Locale, type Locales } from './locales.ts';
import { findZone, localZone, offsetAt, zoneTitle } from './zones.ts';

type Options = Intl.DateTimeFormatOptions;
/** The fields that a call shows if its options name none. */
export type Usual = 'date' | 'time' | 'both';

const MONTHS = 'January February March April May June July August September October November December'.split(' ');
const WEEKDAYS = 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ');
const [DIGITS, NAMES, STYLES] = ['numeric 2-digit', 'long short narrow', 'full long medium short'];
const CHOICES = {
  ...{ weekday: NAMES, year: DIGITS, month: `${DIGITS} ${NAMES}`, day: DIGITS, dateStyle: STYLES, timeStyle: STYLES },
  ...{ hour: DIGITS, minute: DIGITS, second: DIGITS, fractionalSecondDigits: '1 2 3', hourCycle: 'h11 h12 h23 h24' },
  timeZoneName: 'short long shortOffset longOffset shortGeneric longGeneric',
};
const KNOWN = `${Object.keys(CHOICES).join(' ')} hour12 timeZone`;
const DATE: Options = { year: 'numeric', month: 'numeric', day: 'numeric' };
const TIME: Options = { hour: 'numeric', minute: 'numeric', second: 'numeric' };

export class DateTimeFormat {
  readonly #tag: string;
  readonly #locale: Locale;
  readonly #zone: string;
  readonly #options: Options;
  readonly #tokens: readonly string[];

  constructor(locales?: Locales, options: Options = {}, usual?: Usual) {
    for (const [name, choices] of Object.entries(CHOICES))
      checkChoice('DateTimeFormat', name, Reflect.get(options, name), choices);
    warnOfOptions('Intl.DateTimeFormat', options, KNOWN);
    const zone = options.timeZone === undefined ? localZone() : findZone(String(options.timeZone));
    if (zone === undefined) throw new RangeError(`Invalid time zone specified: ${options.timeZone}`);
    this.#zone = zone;
    this.#tag = tagOf(locales);
    this.#locale = localeOf(this.#tag);
    this.#options = { ...options, ...impliedFields(this.#locale, options, usual) };
    this.#tokens = patternOf(this.#locale, this.#options).match(/'.*?'|(\w)\1*|[^\w']+/g) ?? [];
  }

  /** V8 replaces the narrow space in the text, but not in its parts. */
  get format(): (date?: Date | number) => string {
    return (date) =>
      this.formatToParts(date)
        .reduce((text, part) => text + part.value, '')
        .replace('\u202f', ' ');
  }

  formatToParts(date: Date | number = Date.now()): { readonly type: string; readonly value: string }[] {
    const time = new Date(Number(date)).getTime();
    if (Number.isNaN(time)) throw new RangeError('Invalid time value');
    const offset = offsetAt(this.#zone, time);
    const wall = new Date(time + offset);
    return this.#tokens.map((token) => {
      const [type, value] = this.#part(token, wall, offset);
      return { type, value: typeof value === 'number' ? String(value).padStart(token.length, '0') : value };
    });
  }

  resolvedOptions(): object {
    const hourCycle = hourCycleOf(this.#locale, this.#options);
    const clock = this.#options.hour && { hourCycle, hour12: hourCycle < 'h2' };
    const general = { locale: this.#tag, calendar: 'gregory', numberingSystem: 'latn', timeZone: this.#zone };
    return { ...general, ...clock, ...this.#options, ...general };
  }

  #part(token: string, wall: Date, offset: number): readonly [type: string, value: string | number] {
    const named = (name = ''): string =>
      token.length === 4
        ? name
        : name.slice(0, token.length === 5 ? 1 : this.#locale === GB && name === 'September' ? 4 : 3);
    switch (token[0]) {
      case 'E':
        return ['weekday', named(WEEKDAYS[wall.getUTCDay()])];
      case 'y': {
        const year = Math.max(wall.getUTCFullYear(), 1 - wall.getUTCFullYear());
        return ['year', token === 'yy' ? year % 100 : year];
      }
      case 'M':
        return ['month', token.length > 2 ? named(MONTHS[wall.getUTCMonth()]) : wall.getUTCMonth() + 1];
      case 'd':
        return ['day', wall.getUTCDate()];
      case 'h': {
        const last = Number(hourCycleOf(this.#locale, this.#options).slice(1));
        return ['hour', last % 2 === 0 ? wall.getUTCHours() % last || last : wall.getUTCHours() % (last + 1)];
      }
      case 'm':
        return ['minute', wall.getUTCMinutes()];
      case 's':
        return ['second', wall.getUTCSeconds()];
      case 'S':
        return ['fractionalSecond', wall.toISOString().slice(-4, token.length - 4)];
      case 'a': {
        const period = wall.getUTCHours() < 12 ? 'AM' : 'PM';
        return ['dayPeriod', this.#locale === GB ? period.toLowerCase() : period];
      }
      case 'z':
        return ['timeZoneName', zoneTitle(this.#zone, offset, this.#options.timeZoneName ?? '')];
      default:
        return ['literal', token.replaceAll("'", '')];
    }
  }
}

Object.assign(DateTimeFormat.prototype, missing('Intl.DateTimeFormat', 'formatRange formatRangeToParts'));

function impliedFields(locale: Locale, options: Options, usual: Usual | undefined): Options {
  const { dateStyle, timeStyle } = options;
  const hasDate = options.weekday ?? options.year ?? options.month ?? options.day;
  const hasTime = options.hour ?? options.minute ?? options.second ?? options.fractionalSecondDigits;
  if (dateStyle === undefined && timeStyle === undefined) {
    if ((hasDate && usual !== 'time') || (hasTime && usual !== 'date')) return {};
    return usual === 'both' ? { ...DATE, ...TIME } : usual === 'time' ? TIME : DATE;
  }
  if (hasDate || hasTime || options.timeZoneName) throw new TypeError('Invalid option : option');
  if (usual === 'date' && timeStyle) throw new TypeError('Invalid option : timeStyle');
  if (usual === 'time' && dateStyle) throw new TypeError('Invalid option : dateStyle');
  const dates: Readonly<Record<string, Options>> = {
    full: { ...DATE, weekday: 'long', month: 'long' },
    long: { ...DATE, month: 'long' },
    medium: { ...DATE, month: 'short' },
    short: { ...DATE, year: locale === US ? '2-digit' : 'numeric' },
  };
  const times: Readonly<Record<string, Options>> = {
    full: { ...TIME, timeZoneName: 'long' },
    long: { ...TIME, timeZoneName: 'short' },
    medium: TIME,
    short: { hour: 'numeric', minute: 'numeric' },
  };
  return { ...dates[dateStyle ?? ''], ...times[timeStyle ?? ''] };
}
