// Sprig's lenient conversions, which most of its functions apply to their arguments.
import { bytesToText } from '../../../lib/byte-text.ts';
import { show } from '../../text/template/format.ts';
import { nested, spend, spendText } from '../../text/template/limits.ts';
import { fitsInt64, parseFloat64, parseInteger } from '../../text/template/quote.ts';
import { fail, Int, integerOf, isNil, itemsOf, Struct, typeOf, type Value } from '../../text/template/value.ts';

export const NIL_DEREFERENCE = 'runtime error: invalid memory address or nil pointer dereference';

export const notSimulated = (what: string): never => fail(`Kubarium does not simulate ${what}`);

export function toText(value: Value): string {
  const text = value instanceof Uint8Array ? bytesToText(value) : show(value);
  spendText(text.length);
  return text;
}

export const toTexts = (value: Value): string[] =>
  (itemsOf(value) ?? [value]).filter((item) => item !== null).map(toText);

export function toInt64(value: Value): bigint {
  if (typeof value === 'boolean') return BigInt(value);
  if (typeof value === 'number') {
    const whole = Number.isFinite(value) ? BigInt(Math.trunc(value)) : undefined;
    // An x86 processor gives the smallest integer for a float that is out of range.
    return whole !== undefined && fitsInt64(whole) ? whole : -(1n << 63n);
  }
  const integer = typeof value === 'string' ? parseInteger(value.replace(/\.0+$/, '')) : integerOf(value);
  return integer !== undefined && fitsInt64(integer) ? integer : 0n;
}

export function toFloat64(value: Value): number {
  if (typeof value === 'string') return parseFloat64(value) ?? 0;
  return typeof value === 'number' ? value : Number(toInt64(value));
}

/** reflect.DeepEqual, for which numbers of different types are never equal. */
export function deepEqual(a: Value, b: Value): boolean {
  spend(0.25);
  if (a === b) return true;
  if (typeof a !== 'object' || typeOf(a) !== typeOf(b)) return false;
  if (a instanceof Int) return a.value === integerOf(b);
  if (a instanceof Struct) return show(a) === show(b);
  return nested(() => {
    if (a instanceof Map && b instanceof Map)
      return a.size === b.size && [...a].every(([key, item]) => b.has(key) && deepEqual(item, b.get(key) ?? null));
    const [x, y] = [itemsOf(a) ?? [], itemsOf(b) ?? []];
    return x.length === y.length && isNil(x) === isNil(y) && x.every((item, i) => deepEqual(item, y[i] ?? null));
  });
}
