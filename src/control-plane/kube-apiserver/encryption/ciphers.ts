// How values are encrypted. Models apiserver/pkg/storage/value/encrypt.
import { cbc, gcm } from '@noble/ciphers/aes.js';
import { xsalsa20poly1305 } from '@noble/ciphers/salsa.js';
import { concatBytes } from '@noble/ciphers/utils.js';

export interface Cipher {
  /** `random`: makes bytes that no other value has. */
  encrypt(plain: Uint8Array, random: (length: number) => Uint8Array): Uint8Array;
  /** Undefined: the data do not fit the key. */
  decrypt(data: Uint8Array): Uint8Array | undefined;
}

type Algorithm = (
  key: Uint8Array,
  nonce: Uint8Array,
) => { encrypt(plain: Uint8Array): Uint8Array; decrypt(data: Uint8Array): Uint8Array };

/** A stored value starts with its nonce. */
function withNonce(algorithm: Algorithm, length: number): (key: Uint8Array) => Cipher {
  return (key) => ({
    encrypt(plain, random) {
      const nonce = random(length);
      return concatBytes(nonce, algorithm(key, nonce).encrypt(plain));
    },
    decrypt(data) {
      try {
        return algorithm(key, data.slice(0, length)).decrypt(data.slice(length));
      } catch {
        return undefined;
      }
    },
  });
}

export const secretbox = withNonce(xsalsa20poly1305, 24);

/** By their names in the configuration. */
export const CIPHERS: Readonly<Record<string, (key: Uint8Array) => Cipher>> = {
  aescbc: withNonce(cbc, 16),
  aesgcm: withNonce(gcm, 12),
  secretbox,
};
