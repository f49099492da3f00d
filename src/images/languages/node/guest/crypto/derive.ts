// Derives keys from passwords. Each function checks its arguments and returns the work, which a callback's version does later.
import { Buffer } from '../buffer.ts';
import { nodeError } from '../host.ts';
import { checkInteger, checkString } from '../values.ts';
import { calls, fromHost, toHost } from './data.ts';
import { hashName } from './hash.ts';

const USUAL_MEMORY = 32 * 1024 * 1024;

export function pbkdf2(password: unknown, salt: unknown, iterations: number, length: number, digest: string) {
  checkString('digest', digest);
  checkInteger('iterations', iterations, 1);
  checkInteger('keylen', length, 0);
  const given = [hashName(digest), toHost('password', password), toHost('salt', salt)] as const;
  return (): Buffer => (length === 0 ? Buffer.alloc(0) : fromHost(calls.pbkdf2(...given, iterations, length)));
}

export function scrypt(
  password: unknown,
  salt: unknown,
  length: number,
  options: Readonly<Record<string, number>> = {},
) {
  const { cost = 16_384, blockSize = 8, parallelization = 1, maxmem = USUAL_MEMORY } = options;
  const { N = cost, r = blockSize, p = parallelization } = options;
  for (const [name, value] of Object.entries({ keylen: length, N, r, p })) checkInteger(name, value, 0);
  const isTooLarge = 128 * r * (N + 2 + p) > maxmem;
  if (N < 2 || (N & (N - 1)) !== 0 || isTooLarge) {
    const reason = isTooLarge ? ': error:030000AC:digital envelope routines::memory limit exceeded' : '';
    throw nodeError(RangeError, 'ERR_CRYPTO_INVALID_SCRYPT_PARAMS', `Invalid scrypt params${reason}`);
  }
  const given = [toHost('password', password), toHost('salt', salt)] as const;
  return (): Buffer => (length === 0 ? Buffer.alloc(0) : fromHost(calls.scrypt(...given, { N, r, p }, length)));
}
