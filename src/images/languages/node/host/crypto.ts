import { cbc, ctr, gcm } from '@noble/ciphers/aes.js';
import { md5, sha1 } from '@noble/hashes/legacy.js';
import { pbkdf2 } from '@noble/hashes/pbkdf2.js';
import { scrypt } from '@noble/hashes/scrypt.js';
import { sha224, sha256, sha384, sha512 } from '@noble/hashes/sha2.js';
import { hexToBytes, type CHash } from '@noble/hashes/utils.js';
import { encodeBase64 } from '../../../../lib/base64.ts';
import type { CryptoCalls } from '../protocol-crypto.ts';
import { encode } from './encodings.ts';
import { GuestError, type NodeProcess } from './process.ts';

const HASHES = new Map<string, CHash>(Object.entries({ sha1, sha224, sha256, sha384, sha512 }));

/** Steps for the start of an algorithm, for a byte that it reads or writes, and for a round of scrypt. */
const SETUP_STEPS = 10_000;
const BYTE_STEPS = 5;
const SCRYPT_STEPS = 160;
/** Steps for an iteration of PBKDF2. JavaScript computes the 64 bits of SHA-384 and SHA-512 slowly. */
const ITERATION_STEPS = { narrow: 320, wide: 900 };

const bytesOf = (text: string): Uint8Array => encode(text, 'base64');

function hashOf(name: string): CHash {
  const found = HASHES.get(name);
  if (found === undefined) throw new GuestError(`Kubarium's crypto cannot derive a key with ${name}.`);
  return found;
}

export function cryptoCalls(process: NodeProcess): CryptoCalls {
  /** The host cannot stop an algorithm. So the process pays first, and too much work never starts. */
  const compute = (steps: number, run: () => Uint8Array): string => {
    if (!(steps >= 0)) throw new RangeError();
    process.charge(SETUP_STEPS + steps);
    process.check();
    try {
      return encodeBase64(run());
    } catch (error) {
      // The libraries refuse a bad argument with a plain Error.
      throw error instanceof Error && error.name === 'Error' ? new RangeError(error.message) : error;
    }
  };
  return {
    randomBytes: (length) =>
      compute(4 * BYTE_STEPS * length, () =>
        ctr(hexToBytes(process.task.env.random.hex(32)), new Uint8Array(16)).encrypt(new Uint8Array(length)),
      ),
    hashNames: () => ['md5', ...HASHES.keys()],
    hash: (name, data) => compute(BYTE_STEPS * data.length, () => (name === 'md5' ? md5 : hashOf(name))(bytesOf(data))),
    pbkdf2(name, password, salt, c, dkLen) {
      const hash = hashOf(name);
      const steps =
        ITERATION_STEPS[hash.blockLen > 64 ? 'wide' : 'narrow'] * (c + 1) * Math.ceil(dkLen / hash.outputLen);
      return compute(steps, () => pbkdf2(hash, bytesOf(password), bytesOf(salt), { c, dkLen }));
    },
    // The two passes of PBKDF2 in scrypt cost as much as 16 rounds.
    scrypt: (password, salt, { N, r, p }, dkLen) =>
      compute(SCRYPT_STEPS * ((N + 16) * r * p + dkLen), () =>
        scrypt(bytesOf(password), bytesOf(salt), { N, r, p, dkLen }),
      ),
    aes: (mode, key, iv, data, associated) =>
      compute(4 * SETUP_STEPS + BYTE_STEPS * (data.length + associated.length), () => {
        const [secret, nonce, input] = [bytesOf(key), bytesOf(iv), bytesOf(data)];
        if (mode === 'gcm') return gcm(secret, nonce, bytesOf(associated)).encrypt(input);
        if (mode === 'ctr') return ctr(secret, nonce).encrypt(input);
        return cbc(secret, nonce, { disablePadding: true })[mode === 'cbc' ? 'encrypt' : 'decrypt'](input);
      }),
  };
}
