import { checkItems } from '../../../lib/limits.ts';
import { show } from '../../text/template/format.ts';
import { spend } from '../../text/template/limits.ts';
import {
  fail,
  fn,
  type Functions,
  Int,
  type TemplateFunction,
  typed,
  type Value,
  variadic,
} from '../../text/template/value.ts';
import { toFloat64, toInt64 } from './convert.ts';

const MAX_INT64 = (1n << 63n) - 1n;
/** Sprig calculates with decimals, and rounds a quotient to 16 places. */
const QUOTIENT_SCALE = 10_000_000_000_000_000n;

type Fraction = readonly [numerator: bigint, denominator: bigint];

const wrapped = (value: bigint): bigint => BigInt.asIntN(64, value);
const divisor = (value: Value): bigint => toInt64(value) || fail('runtime error: integer divide by zero');
const sum = ([a, b]: Fraction, [c, d]: Fraction): Fraction => [a * d + c * b, b * d];
const max = integerFold((a, b) => (a > b ? a : b));

export const NUMBER_FUNCTIONS: Functions = {
  int: fn(['any'], (value) => new Int(toInt64(value))),
  int64: fn(['any'], toInt64),
  float64: fn(['any'], toFloat64),
  atoi: fn(['string'], (text) => {
    const value = /^[-+]?\d{1,99}$/.test(text) ? BigInt(text) : 0n;
    return new Int(value > MAX_INT64 ? MAX_INT64 : value < ~MAX_INT64 ? ~MAX_INT64 : value);
  }),
  toDecimal: fn(['any'], (value) => toInt64(show(value).replace(/^[-+]?/, '$&0o'))),

  add: variadic([], 'any', (values) => wrapped(values.map(toInt64).reduce((a, b) => a + b, 0n))),
  add1: fn(['any'], (value) => wrapped(toInt64(value) + 1n)),
  sub: fn(['any', 'any'], (a, b) => wrapped(toInt64(a) - toInt64(b))),
  mul: integerFold((a, b) => wrapped(a * b)),
  div: fn(['any', 'any'], (a, b) => wrapped(toInt64(a) / divisor(b))),
  mod: fn(['any', 'any'], (a, b) => toInt64(a) % divisor(b)),
  max,
  biggest: max,
  min: integerFold((a, b) => (a < b ? a : b)),

  addf: variadic([], 'any', (values) => decimalFold([0, ...values], sum)),
  add1f: fn(['any'], (value) => decimalFold([value, 1], sum)),
  subf: variadic(['any'], 'any', (first, rest) => decimalFold([first, ...rest], (a, [c, d]) => sum(a, [-c, d]))),
  mulf: variadic(['any'], 'any', (first, rest) => decimalFold([first, ...rest], ([a, b], [c, d]) => [a * c, b * d])),
  divf: variadic(['any'], 'any', (first, rest) => decimalFold([first, ...rest], quotient)),
  maxf: variadic(['any'], 'any', (first, rest) => [first, ...rest].map(toFloat64).reduce((a, b) => Math.max(a, b))),
  minf: variadic(['any'], 'any', (first, rest) => [first, ...rest].map(toFloat64).reduce((a, b) => Math.min(a, b))),
  floor: fn(['any'], (value) => Math.floor(toFloat64(value))),
  ceil: fn(['any'], (value) => Math.ceil(toFloat64(value))),
  round: variadic(['any', 'int'], 'float64', (value, places, [threshold = 0.5]) => {
    const scale = Number(`1e${places}`);
    const scaled = toFloat64(value) * scale;
    return (scaled % 1 >= threshold ? Math.ceil(scaled) : Math.floor(scaled)) / scale;
  }),

  until: fn(['int'], (count) => sequence(0, count, count < 0 ? -1 : 1)),
  untilStep: fn(['int', 'int', 'int'], sequence),
  seq: variadic([], 'int', (args) => {
    if (args.length === 0 || args.length > 3) return '';
    const [start = 1, step] = args.slice(0, -1);
    const end = args.at(-1) ?? 0;
    const direction = end < start ? -1 : 1;
    return show(sequence(start, end + direction, step ?? direction)).slice(1, -1);
  }),
};

function integerFold(combine: (a: bigint, b: bigint) => bigint): TemplateFunction {
  return variadic(['any'], 'any', (first, rest) => [first, ...rest].map(toInt64).reduce(combine));
}

/** Denominators are always powers of ten. */
function decimalFold(values: readonly Value[], combine: (a: Fraction, b: Fraction) => Fraction): number {
  spend(values.length * values.length);
  const [numerator, denominator] = values.map(toFloat64).map(fractionOf).reduce(combine);
  return Number(`${numerator}e-${String(denominator).length - 1}`);
}

function fractionOf(value: number): Fraction {
  if (!Number.isFinite(value)) fail(`Cannot create a Decimal from ${show(value)}`);
  const [mantissa = '', exponent] = value.toExponential().split('e');
  const [whole = '', fraction = ''] = mantissa.split('.');
  const shift = Number(exponent) - fraction.length;
  return [BigInt(whole + fraction + '0'.repeat(Math.max(0, shift))), BigInt(`1${'0'.repeat(Math.max(0, -shift))}`)];
}

function quotient([a, b]: Fraction, [c, d]: Fraction): Fraction {
  if (c === 0n) fail('decimal division by 0');
  const doubled = (2n * a * d * QUOTIENT_SCALE) / (b * c);
  return [doubled / 2n + (doubled % 2n), QUOTIENT_SCALE];
}

function sequence(start: number, stop: number, step: number): Value[] {
  const length = step === 0 ? 0 : Math.max(0, Math.ceil((stop - start) / step));
  checkItems(length);
  spend(length);
  return typed(
    Array.from({ length }, (_, i) => new Int(start + i * step)),
    '[]int',
  );
}
