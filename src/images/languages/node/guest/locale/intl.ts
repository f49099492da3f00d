import { missing } from '../missing.ts';
import { Collator } from './collator.ts';
import { DateTimeFormat } from './date-format.ts';
import { NumberFormat } from './number-format.ts';

const MISSING =
  'DisplayNames ListFormat Locale PluralRules RelativeTimeFormat Segmenter getCanonicalLocales supportedValuesOf';

/** These classes also work without `new`. */
const callable = (type: new () => object): object =>
  new Proxy(Object.assign(type, missing(`Intl.${type.name}`, 'supportedLocalesOf')), {
    apply: (target, _this, args) => Reflect.construct(target, args),
  });

export const Intl = {
  ...missing('Intl', MISSING, ' It has Collator, DateTimeFormat and NumberFormat.'),
  Collator: callable(Collator),
  DateTimeFormat: callable(DateTimeFormat),
  NumberFormat: callable(NumberFormat),
};
