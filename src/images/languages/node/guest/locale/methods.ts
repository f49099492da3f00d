// localeCompare and the toLocale… methods. Each function gets the method's receiver first.
import { stringify } from '../host.ts';
import { warn } from '../missing.ts';
import { Collator } from './collator.ts';
import { DateTimeFormat, type Usual } from './date-format.ts';
import { tagOf, type Locales } from './locales.ts';
import { NumberFormat } from './number-format.ts';
import { localZone } from './zones.ts';

/** A loop passes the same arguments each time, and a new format costs many steps. */
function keepingLast<Args extends unknown[], Made>(make: (...args: Args) => Made): (...args: Args) => Made {
  let last: { readonly key: string; readonly made: Made } | undefined;
  return (...args) => {
    const key = stringify(args);
    if (last?.key !== key) last = { key, made: make(...args) };
    return last.made;
  };
}

const collator = keepingLast((locales: Locales, options?: object) => new Collator(locales, options));
const numberFormat = keepingLast((locales: Locales, options?: object) => new NumberFormat(locales, options));
let usualCollator: Collator | undefined;

export function compareTexts(text: string, other: unknown, locales: Locales, options?: object): number {
  const isUsual = locales === undefined && options === undefined;
  return (isUsual ? (usualCollator ??= new Collator()) : collator(locales, options)).compare(text, other);
}

export const numberText = (value: number | bigint, locales: Locales, options?: object): string =>
  numberFormat(locales, options).format(value.valueOf());

export const listText = (list: ArrayLike<number | undefined>, locales: Locales, options?: object): string =>
  Array.from(list, (item) => item?.toLocaleString(locales, options)).join();

function dateMethod(usual: Usual) {
  const format = keepingLast((locales: Locales, options: object) => new DateTimeFormat(locales, options, usual));
  return (date: Date, locales: Locales, options?: Intl.DateTimeFormatOptions): string =>
    Number.isNaN(date.getTime())
      ? 'Invalid Date'
      : format(locales, { ...options, timeZone: options?.timeZone ?? localZone() }).format(date);
}

export const dateText = dateMethod('date');
export const timeText = dateMethod('time');
export const dateAndTimeText = dateMethod('both');

const caseMethod = (method: 'toLowerCase' | 'toUpperCase') => (text: string, locales: Locales) => {
  const tag = tagOf(locales);
  if (/^(?:az|el|lt|tr)\b/.test(tag)) warn(`Intl changes the case of ${tag} as in English`);
  return String(text)[method]();
};

export const lowerCase = caseMethod('toLowerCase');
export const upperCase = caseMethod('toUpperCase');
