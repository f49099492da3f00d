import { Buffer } from '../buffer.ts';
import { nodeError } from '../host.ts';
import { missing } from '../missing.ts';
import { checkString } from '../values.ts';
import { bytesOf, calls, encoded, fromHost, toHost } from './data.ts';

export const HASH_NAMES = calls.hashNames();

export function hashName(given: string): string {
  checkString('algorithm', given);
  const name = given.toLowerCase().replace(/^rsa-|(?<=^sha)2?-/, '');
  if (HASH_NAMES.includes(name)) return name;
  throw new Error(`Digest method not supported: ${given}. Kubarium's crypto has ${HASH_NAMES.join(', ')}.`);
}

export const digest = (name: string, data: unknown): Buffer => fromHost(calls.hash(name, toHost('data', data)));

/** Keeps its data until `digest`, so that the host has no state for it. */
export class Hash {
  readonly #finish: (data: Buffer) => Buffer;
  #parts: Buffer[] | undefined = [];

  constructor(finish: (data: Buffer) => Buffer) {
    this.#finish = finish;
  }

  update(data: unknown, encoding?: string): this {
    this.#openParts().push(Buffer.from(bytesOf('data', data, encoding)));
    return this;
  }

  copy(): Hash {
    return new Hash(this.#finish).update(Buffer.concat(this.#openParts()));
  }

  digest(encoding?: string): Buffer | string {
    const data = Buffer.concat(this.#openParts());
    this.#parts = undefined;
    return encoded(this.#finish(data), encoding);
  }

  #openParts(): Buffer[] {
    if (this.#parts === undefined) throw nodeError(Error, 'ERR_CRYPTO_HASH_FINALIZED', 'Digest already called');
    return this.#parts;
  }
}

Object.assign(Hash.prototype, missing('Hash', 'end on pipe read setEncoding write', ' Use update and digest.'));

export function createHash(algorithm: string): Hash {
  const name = hashName(algorithm);
  return new Hash((data) => digest(name, data));
}

/** RFC 2104. The host's library has no HMAC for our MD5. */
export function createHmac(algorithm: string, key: unknown, options?: { readonly encoding?: string }): Hash {
  const [name, secret] = [hashName(algorithm), bytesOf('key', key, options?.encoding)];
  const block = new Uint8Array(name === 'sha384' || name === 'sha512' ? 128 : 64);
  block.set(secret.length > block.length ? digest(name, secret) : secret);
  const pass = (pad: number, data: Buffer): Buffer => digest(name, Buffer.concat([block.map((b) => b ^ pad), data]));
  return new Hash((data) => pass(0x5c, pass(0x36, data)));
}
