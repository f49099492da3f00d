import { spend } from './limits.ts';

/** strconv.FormatFloat for a finite number that is not negative. Without a precision, it uses the fewest digits that identify the number. */
export function formatFloat(value: number, verb: 'e' | 'f' | 'g', precision?: number): string {
  let decimal = precision === undefined ? shortest(value) : exact(value);
  if (precision !== undefined) {
    const significant = { e: precision + 1, f: decimal.point + precision, g: Math.max(1, precision) };
    decimal = rounded(decimal, significant[verb]);
  }
  const { digits, point } = decimal;
  const exponent = point - 1;
  const places = verb === 'g' ? 0 : (precision ?? 0);
  if (verb === 'e' || (verb === 'g' && (exponent < -4 || exponent >= Math.max(1, precision ?? 6)))) {
    const suffix = `e${exponent < 0 ? '-' : '+'}${String(Math.abs(exponent)).padStart(2, '0')}`;
    return positional({ digits, point: 1 }, places) + suffix;
  }
  return positional(decimal, places);
}

/** The number 0.digits × 10^point. */
interface Decimal {
  readonly digits: string;
  readonly point: number;
}

function positional({ digits, point }: Decimal, places: number): string {
  const whole = point > 0 ? digits.slice(0, point).padEnd(point, '0') : '0';
  const fraction = (point > 0 ? digits.slice(point) : '0'.repeat(-point) + digits).padEnd(places, '0');
  return fraction === '' ? whole : `${whole}.${fraction}`;
}

function shortest(value: number): Decimal {
  const [mantissa = '', exponent] = value.toExponential().split('e');
  return { digits: mantissa.replace('.', ''), point: Number(exponent) + 1 };
}

function exact(value: number): Decimal {
  let [scaled, fives, places] = [value, 1n, 0];
  for (; !Number.isInteger(scaled); places++) [scaled, fives] = [scaled * 2, fives * 5n];
  spend(places);
  return decimalOf(BigInt(scaled) * fives, places);
}

function decimalOf(integer: bigint, places: number): Decimal {
  const digits = String(integer);
  return { digits: digits.replace(/0+$/, ''), point: integer === 0n ? 1 : digits.length - places };
}

/** Rounds half to even, whereas JavaScript's toFixed rounds half up. */
function rounded({ digits, point }: Decimal, count: number): Decimal {
  if (count >= digits.length) return { digits, point };
  if (count < 0) return decimalOf(0n, 0);
  const kept = BigInt(digits.slice(0, count));
  const dropped = digits.slice(count);
  const roundsUp = dropped === '5' ? kept % 2n === 1n : dropped > '5';
  return decimalOf(roundsUp ? kept + 1n : kept, count - point);
}
