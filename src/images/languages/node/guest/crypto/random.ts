// Random values come from the run's seed, so they keep no secret.
import type { Buffer } from '../buffer.ts';
import { checkInteger, outOfRange } from '../values.ts';
import { bytesOf, calls, fromHost } from './data.ts';

const INT_RANGE = 2 ** 48;

export function randomBytes(size: number): Buffer {
  if (!(typeof size === 'number' && size >= 0 && size < 2 ** 31)) checkInteger('size', size, 0);
  return fromHost(calls.randomBytes(Math.trunc(size)));
}

export function randomFillSync<Target extends ArrayBufferView | ArrayBuffer>(
  target: Target,
  offset = 0,
  size?: number,
): Target {
  const unit = Number(Reflect.get(target, 'BYTES_PER_ELEMENT') ?? 1);
  const bytes = bytesOf('buf', target);
  bytes.set(randomBytes(size === undefined ? bytes.length - offset * unit : size * unit), offset * unit);
  return target;
}

export function randomUUID(): string {
  const bytes = randomBytes(16);
  bytes[6] = 0x40 | ((bytes[6] ?? 0) & 0x0f);
  bytes[8] = 0x80 | ((bytes[8] ?? 0) & 0x3f);
  return bytes.toString('hex').replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}

export function randomInt(first: number, second?: number): number {
  const [min, max] = second === undefined ? [0, first] : [first, second];
  checkInteger('min', min, Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER);
  checkInteger('max', max, Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER);
  if (max <= min) throw outOfRange('max', `greater than the value of "min" (${min})`, max);
  if (max - min >= INT_RANGE) throw outOfRange('max - min', `<= ${INT_RANGE - 1}`, max - min);
  return min + Number(BigInt(`0x${randomBytes(16).toString('hex')}`) % BigInt(max - min));
}
