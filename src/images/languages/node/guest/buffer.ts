import type { Encoding } from '../protocol.ts';
import { engine, nodeError, parse, stringify } from './host.ts';
import { INSPECT } from './inspect.ts';
import { defineHidden, invalidType, isObject, outOfRange } from './values.ts';

const ENCODINGS = new Map<string, Encoding>([
  ...(['utf8', 'bytes', 'latin1', 'ascii', 'utf16le', 'hex', 'base64', 'base64url'] as const).map(
    (name) => [name, name] as const,
  ),
  ['binary', 'latin1'],
  ['ucs2', 'utf16le'],
]);
const MAX_SHOWN = 50;
const DATA = 'of type string or an instance of Buffer, ArrayBuffer, or Array or an Array-like Object';

const findEncoding = (name: unknown): Encoding | undefined =>
  ENCODINGS.get(String(name).toLowerCase().replace('-', ''));

function encodingOf(name: unknown): Encoding {
  const found = name === undefined || name === null ? 'utf8' : findEncoding(name);
  if (found === undefined) throw nodeError(TypeError, 'ERR_UNKNOWN_ENCODING', `Unknown encoding: ${String(name)}`);
  return found;
}

/** Offsets, and then perhaps an encoding. */
type Places = readonly (number | string | undefined)[];

const encodingFirst = (places: Places) =>
  [places.find((one) => typeof one === 'string'), ...places.filter((one) => typeof one !== 'string')] as const;

class Bytes extends Uint8Array {
  constructor(value: number | string | ArrayLike<number> | ArrayBuffer, second?: number | string, length?: number) {
    if (typeof value === 'string') super(from(value, second));
    else if (typeof value === 'number') super(value);
    else if ('length' in value) super(value);
    else super(value, Number(second ?? 0), length);
  }

  override toString(encoding?: string, start = 0, end = this.length): string {
    const [from, to] = [Math.max(0, start), Math.min(end, this.length)];
    if (to <= from) return '';
    return parse(engine.decode(this.buffer.slice(this.byteOffset + from, this.byteOffset + to), encodingOf(encoding)));
  }

  toJSON(): { readonly type: 'Buffer'; readonly data: number[] } {
    return { type: 'Buffer', data: [...this] };
  }

  /** Shares the memory, unlike the method of Uint8Array. */
  override slice(start?: number, end?: number): Bytes {
    return this.subarray(start, end);
  }

  override subarray(start?: number, end?: number): Bytes {
    const { byteOffset, length } = new Uint8Array(this.buffer, this.byteOffset, this.length).subarray(start, end);
    return new Bytes(this.buffer, byteOffset, length);
  }

  override fill(value: number | string | Uint8Array, ...rest: Places): this {
    const [encoding, start = 0, end = this.length] = encodingFirst(rest);
    const pattern = typeof value === 'number' ? [value] : from(value, encoding);
    if (pattern.length <= 1) return super.fill(pattern[0] ?? 0, start, end);
    const part = this.subarray(start, end);
    part.set(pattern.slice(0, part.length));
    for (let done = pattern.length; done < part.length; done *= 2)
      part.set(part.subarray(0, Math.min(done, part.length - done)), done);
    return this;
  }

  override indexOf(value: number | string | Uint8Array, ...rest: Places): number {
    const [encoding, start = 0] = encodingFirst(rest);
    if (typeof value === 'number') return super.indexOf(value, start);
    const wanted = from(value, encoding).toString('latin1');
    return this.toString('latin1').indexOf(wanted, start < 0 ? this.length + start : start);
  }

  override lastIndexOf(value: number | string | Uint8Array, ...rest: Places): number {
    const [encoding, start = this.length] = encodingFirst(rest);
    if (typeof value === 'number') return super.lastIndexOf(value, start);
    const wanted = from(value, encoding).toString('latin1');
    return this.toString('latin1').lastIndexOf(wanted, start < 0 ? this.length + start : start);
  }

  override includes(value: number | string | Uint8Array, ...rest: Places): boolean {
    return this.indexOf(value, ...rest) >= 0;
  }

  compare(other: Uint8Array, ...places: readonly number[]): number {
    if (places.length > 0) return this.subarray(places[2], places[3]).compare(other.subarray(places[0], places[1]));
    const at = this.findIndex((byte, index) => byte !== other[index]);
    return Math.sign(at < 0 ? this.length - other.length : (this[at] ?? 0) - (other[at] ?? -1));
  }

  equals(other: Uint8Array): boolean {
    return this.length === other.length && this.compare(other) === 0;
  }

  copy(target: Uint8Array, at = 0, start = 0, end = this.length): number {
    const part = this.subarray(start, Math.min(end, start + Math.max(0, target.length - at)));
    target.set(part, at);
    return part.length;
  }

  write(text: string, ...rest: Places): number {
    const [encoding, at = 0, length = this.length] = encodingFirst(rest);
    const bytes = from(text, encoding);
    let end = Math.min(length, this.length - at);
    // Node writes no part of a character.
    while (encodingOf(encoding) === 'utf8' && (bytes[end] ?? 0) >> 6 === 2) end--;
    return bytes.copy(this, at, 0, end);
  }

  [INSPECT](): string {
    const shown = this.toString('hex', 0, MAX_SHOWN).replace(/..(?!$)/g, '$& ');
    const rest = this.length - MAX_SHOWN;
    return `<Buffer ${shown}${rest > 0 ? ` ... ${rest} more byte${rest === 1 ? '' : 's'}` : ''}>`;
  }
}

/** readUInt16BE, writeDoubleLE and their relatives. */
function addNumberMethods(name: string, type: string, order: string): void {
  const view = (bytes: Bytes): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const [get, set] = [Reflect.get(DataView.prototype, `get${type}`), Reflect.get(DataView.prototype, `set${type}`)];
  const bits = Number(type.replace(/\D/g, ''));
  const min = type.startsWith('Int') ? -(2 ** (bits - 1)) : 0;
  const [max, hasRange] = [min + 2 ** bits - 1, /^U?int/i.test(type)];
  defineHidden(Bytes.prototype, `read${name}${order}`, function (this: Bytes, at = 0) {
    return get.call(view(this), at, order === 'LE');
  });
  defineHidden(Bytes.prototype, `write${name}${order}`, function (this: Bytes, value: number, at = 0) {
    if (hasRange && (value < min || value > max)) throw outOfRange('value', `>= ${min} and <= ${max}`, value);
    set.call(view(this), at, value, order === 'LE');
    return at + bits / 8;
  });
}

for (const type of 'Int8 Uint8 Int16 Uint16 Int32 Uint32 BigInt64 BigUint64 Float32 Float64'.split(' ')) {
  const name = type.replace('Float32', 'Float').replace('Float64', 'Double');
  for (const spelling of new Set([name, name.replace('Uint', 'UInt')]))
    for (const order of type.endsWith('8') ? [''] : ['BE', 'LE']) addNumberMethods(spelling, type, order);
}

function from(value: unknown, encodingOrOffset?: string | number, length?: number): Bytes {
  if (typeof value === 'string') {
    const encoding = encodingOf(typeof encodingOrOffset === 'number' ? undefined : encodingOrOffset);
    return value === '' ? new Bytes(0) : new Bytes(engine.encode(stringify(value), encoding));
  }
  if (value instanceof ArrayBuffer) return new Bytes(value, encodingOrOffset, length);
  if (value instanceof Uint8Array || Array.isArray(value)) return new Bytes(value);
  if (isObject(value) && value['type'] === 'Buffer') return from(value['data']);
  if (isObject(value) && typeof value['length'] === 'number') return new Bytes(Array.prototype.slice.call(value));
  throw invalidType('first', DATA, value);
}

function alloc(size: number, fill?: number | string | Uint8Array, encoding?: string): Bytes {
  if (typeof size !== 'number') throw invalidType('size', 'of type number', size);
  const bytes = new Bytes(size);
  return fill === undefined ? bytes : bytes.fill(typeof fill === 'string' ? from(fill, encoding) : fill);
}

function concat(parts: readonly Uint8Array[], length = parts.reduce((sum, part) => sum + part.length, 0)): Bytes {
  const whole = new Bytes(length);
  let at = 0;
  for (const [index, part] of parts.entries()) {
    if (!(part instanceof Uint8Array)) throw invalidType(`list[${index}]`, 'an instance of Buffer or Uint8Array', part);
    whole.set(part.subarray(0, length - at), at);
    at = Math.min(length, at + part.length);
  }
  return whole;
}

Object.defineProperty(Bytes, 'name', { value: 'Buffer' });
defineHidden(Bytes.prototype, 'toLocaleString', Bytes.prototype.toString);

const statics = {
  from,
  alloc,
  allocUnsafe: (size: number): Bytes => alloc(size),
  concat,
  isBuffer: (value: unknown): value is Bytes => value instanceof Bytes,
  isEncoding: (name: unknown): boolean => findEncoding(name) !== undefined,
  byteLength: (value: string | ArrayBufferView | ArrayBuffer, encoding?: string): number =>
    (typeof value === 'string' ? from(value, encoding) : value).byteLength,
  compare: (a: Uint8Array, b: Uint8Array): number => from(a).compare(b),
};

export type Buffer = Bytes;
export const Buffer: typeof statics & (new (length: number) => Bytes) = Object.assign(Bytes, statics);

/** The text that a file or a stream stores for a program's data. */
export function storedText(data: unknown, encoding?: string): string {
  if (typeof data === 'string') return encodingOf(encoding) === 'utf8' ? data : from(data, encoding).toString('bytes');
  if (!ArrayBuffer.isView(data))
    throw invalidType('data', 'of type string or an instance of Buffer, TypedArray, or DataView', data);
  return from(new Uint8Array(data.buffer, data.byteOffset, data.byteLength)).toString('bytes');
}

/** The reverse of `storedText`. Without an encoding, the data is a Buffer. */
export function dataOf(text: string, encoding?: string | null): string | Bytes {
  if (encoding === undefined || encoding === null) return from(text, 'bytes');
  return encodingOf(encoding) === 'utf8' && !/[\udc80-\udcff]/.test(text)
    ? text
    : from(text, 'bytes').toString(encoding);
}
