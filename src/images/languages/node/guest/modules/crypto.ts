import { Cipher, CIPHERS, type CipherOptions } from '../crypto/cipher.ts';
import { bytesOf } from '../crypto/data.ts';
import { pbkdf2, scrypt } from '../crypto/derive.ts';
import { createHash, createHmac, HASH_NAMES } from '../crypto/hash.ts';
import { randomBytes, randomFillSync, randomInt } from '../crypto/random.ts';
import { crypto as webcrypto } from '../crypto/web.ts';
import { nodeError } from '../host.ts';
import { missing } from '../missing.ts';
import { setImmediate } from '../timers.ts';
import { invalidType } from '../values.ts';

const MISSING = [
  'checkPrime checkPrimeSync createDiffieHellman createECDH createPrivateKey createPublicKey createSecretKey createSign',
  'createVerify diffieHellman generateKey generateKeyPair generateKeyPairSync generateKeySync generatePrime',
  'generatePrimeSync getCipherInfo getCurves getDiffieHellman getFips hkdf hkdfSync KeyObject privateDecrypt',
  'privateEncrypt publicDecrypt publicEncrypt sign verify X509Certificate',
].join(' ');

const withOptionalCallback =
  (run: (...args: never) => unknown) =>
  (...args: unknown[]): unknown => {
    const callback = args.at(-1);
    if (typeof callback !== 'function') return Reflect.apply(run, undefined, args);
    const value: unknown = Reflect.apply(run, undefined, args.slice(0, -1));
    return void setImmediate(() => callback(null, value));
  };

/** The work gets a turn of its own, with its own limit of steps. */
const inLaterTurn =
  (prepare: (...args: never) => () => unknown) =>
  (...args: unknown[]): void => {
    const callback = args.pop();
    if (typeof callback !== 'function') throw invalidType('callback', 'of type function', callback);
    const work: () => unknown = Reflect.apply(prepare, undefined, args);
    setImmediate(() => callback(null, work()));
  };

function timingSafeEqual(buf1: unknown, buf2: unknown): boolean {
  for (const [name, value] of Object.entries({ buf1, buf2 }))
    if (typeof value === 'string')
      throw invalidType(name, 'an instance of ArrayBuffer, Buffer, TypedArray, or DataView', value);
  const [a, b] = [bytesOf('buf1', buf1), bytesOf('buf2', buf2)];
  if (a.length === b.length) return a.equals(b);
  throw nodeError(RangeError, 'ERR_CRYPTO_TIMING_SAFE_EQUAL_LENGTH', 'Input buffers must have the same byte length');
}

const cipher = (decrypts: boolean) => (algorithm: string, key: unknown, iv: unknown, options?: CipherOptions) =>
  new Cipher(decrypts, algorithm, key, iv, options);

export const api = {
  ...missing('crypto', MISSING, ' It has random values, hashes, HMAC, PBKDF2, scrypt and AES.'),
  ...webcrypto,
  webcrypto,
  randomBytes: withOptionalCallback(randomBytes),
  randomInt: withOptionalCallback(randomInt),
  randomFill: withOptionalCallback(randomFillSync),
  randomFillSync,
  createHash,
  createHmac,
  hash: (algorithm: string, data: unknown, encoding = 'hex') => createHash(algorithm).update(data).digest(encoding),
  getHashes: () => [...HASH_NAMES],
  timingSafeEqual,
  pbkdf2: inLaterTurn(pbkdf2),
  pbkdf2Sync: (...args: Parameters<typeof pbkdf2>) => pbkdf2(...args)(),
  scrypt: inLaterTurn(scrypt),
  scryptSync: (...args: Parameters<typeof scrypt>) => scrypt(...args)(),
  createCipheriv: cipher(false),
  createDecipheriv: cipher(true),
  getCiphers: () => [...CIPHERS],
};
