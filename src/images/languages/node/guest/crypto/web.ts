// The global `crypto`.
import { missing } from '../missing.ts';
import { DOMException } from '../net/abort.ts';
import { invalidType } from '../values.ts';
import { digest, hashName } from './hash.ts';
import { randomFillSync, randomUUID } from './random.ts';

const MAX_RANDOM_BYTES = 65_536;
const WITH_KEYS = 'decrypt deriveBits deriveKey encrypt exportKey generateKey importKey sign unwrapKey verify wrapKey';

function getRandomValues(array: unknown): ArrayBufferView {
  if (!ArrayBuffer.isView(array) || /Float|DataView/.test(array.constructor.name))
    throw new DOMException('The data argument must be an integer-type TypedArray', 'TypeMismatchError');
  if (array.byteLength > MAX_RANDOM_BYTES)
    throw new DOMException('The requested length exceeds 65,536 bytes', 'QuotaExceededError');
  return randomFillSync(array);
}

const subtle = {
  ...missing('crypto.subtle', WITH_KEYS, " It has digest. require('crypto') has HMAC, AES and PBKDF2."),
  async digest(algorithm: string | { readonly name: string }, data: unknown): Promise<ArrayBufferLike> {
    const name = typeof algorithm === 'string' ? algorithm : algorithm.name;
    if (typeof data === 'string')
      throw invalidType('data', 'an instance of ArrayBuffer, Buffer, TypedArray, or DataView', data);
    if (!/^sha-(?:1|256|384|512)$/i.test(name))
      throw new DOMException('Unrecognized algorithm name', 'NotSupportedError');
    return digest(hashName(name), data).buffer;
  },
};

export const crypto = { getRandomValues, randomUUID, subtle };
