import type { CryptoCalls } from '../../protocol-crypto.ts';
import { Buffer } from '../buffer.ts';
import { hostCalls } from '../host.ts';
import { invalidType } from '../values.ts';

export const calls = hostCalls<CryptoCalls>();

/** The result shares the memory of an array. */
export function bytesOf(name: string, data: unknown, encoding?: string): Buffer {
  if (typeof data === 'string') return Buffer.from(data, Buffer.isEncoding(encoding) ? encoding : undefined);
  if (data instanceof ArrayBuffer) return Buffer.from(data);
  if (ArrayBuffer.isView(data)) return Buffer.from(data.buffer, data.byteOffset, data.byteLength);
  throw invalidType(name, 'of type string or an instance of Buffer, TypedArray, or DataView', data);
}

export const toHost = (name: string, data: unknown): string => bytesOf(name, data).toString('base64');
export const fromHost = (text: string): Buffer => Buffer.from(text, 'base64');

export const encoded = (bytes: Buffer, encoding?: string): Buffer | string =>
  Buffer.isEncoding(encoding) ? bytes.toString(encoding) : bytes;
