import { missing, warn, warnOfOptions } from '../missing.ts';
import { checkChoice, FI, localeOf, tagOf, type Locales } from './locales.ts';

type Options = Intl.NumberFormatOptions;

const MAX_DIGITS = 100;
const DIGIT_OPTIONS = ['minimumIntegerDigits', 'minimumFractionDigits', 'maximumFractionDigits'] as const;
const KNOWN = `style currency useGrouping ${DIGIT_OPTIONS.join(' ')}`;

export class NumberFormat {
  readonly format: (value: unknown) => string;

  constructor(locales?: Locales, options: Options = {}) {
    const { style, currency, useGrouping = true, minimumIntegerDigits = 1 } = options;
    checkChoice('NumberFormat', 'style', style, 'decimal percent currency unit');
    warnOfOptions('Intl.NumberFormat', options, KNOWN);
    const locale = localeOf(tagOf(locales));
    const [min, max] = fractionDigits(options);
    const unit = style === 'currency' ? currencySign(locale.currencies, currency) : style === 'percent' ? '%' : '';
    const digitsOf = (value: number | bigint): string => {
      if (Number.isNaN(value)) return locale === FI ? 'epäluku' : 'NaN';
      if (value === Infinity) return '∞';
      const digits = scaled(value, max + (style === 'percent' ? 2 : 0)).padStart(
        max + Number(minimumIntegerDigits),
        '0',
      );
      const whole = digits.slice(0, digits.length - max);
      const fraction = digits.slice(whole.length).replace(/0+$/, '').padEnd(min, '0');
      const isGrouped = useGrouping && (useGrouping !== 'min2' || whole.length > 4);
      return (
        (isGrouped ? whole.replace(/\B(?=(?:\d{3})+$)/g, locale.group) : whole) + (fraction && locale.point + fraction)
      );
    };
    this.format = (given) => {
      const value = typeof given === 'bigint' ? given : Number(given);
      const [sign, digits] =
        value < 0 || Object.is(value, -0) ? [locale.minus, digitsOf(-value)] : ['', digitsOf(value)];
      if (locale.point === ',') return sign + digits + (unit && `\u00a0${unit}`);
      return sign + (style === 'percent' ? digits + unit : unit + digits);
    };
  }
}

Object.assign(NumberFormat.prototype, missing('Intl.NumberFormat', 'formatRange formatToParts resolvedOptions'));

function fractionDigits(options: Options): readonly [min: number, max: number] {
  for (const name of DIGIT_OPTIONS) {
    const count = options[name] ?? 0;
    if (!(count >= 0 && count <= MAX_DIGITS)) throw new RangeError(`${name} value is out of range.`);
  }
  const [least, most] = options.style === 'currency' ? [2, 2] : [0, options.style === 'percent' ? 0 : 3];
  const min = Math.floor(options.minimumFractionDigits ?? Math.min(least, options.maximumFractionDigits ?? least));
  const max = Math.floor(options.maximumFractionDigits ?? Math.max(min, most));
  if (max < min) throw new RangeError('maximumFractionDigits value is out of range.');
  return [min, max];
}

function currencySign(signs: string, currency: string | undefined): string {
  if (currency === undefined) throw new TypeError('Currency code is required with currency style.');
  const sign = signs.split(' ')[['USD', 'EUR', 'GBP'].indexOf(currency.toUpperCase())];
  if (sign === undefined) warn(`Intl has no format for the currency ${currency}`);
  return sign ?? currency;
}

/** The rounded digits of value × 10^places. ICU rounds the decimal text, so 1.005 gives 1.01, unlike `toFixed`. */
function scaled(value: number | bigint, places: number): string {
  const [, whole = '', fraction = '', exponent = 0] = /^(\d+)\.?(\d*)(?:e(.+))?/.exec(String(value)) ?? [];
  const shift = Number(exponent) + places - fraction.length;
  const [digits, power] = [BigInt(whole + fraction), 10n ** BigInt(Math.abs(shift))];
  return String(shift >= 0 ? digits * power : (digits + power / 2n) / power);
}
