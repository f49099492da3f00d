// bcrypt, from Provos and Mazières, "A Future-Adaptable Password Scheme".
import { encodeBase64 } from '../../../lib/base64.ts';
import { textToBytes } from '../../../lib/byte-text.ts';

const SUBKEYS = 18;
const STATE_WORDS = SUBKEYS + 4 * 256;
const ALPHANUMERIC = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';

let initialState: Int32Array | undefined;

/** Blowfish starts from the fraction of π. Machin's formula is much shorter than a table of its 4 KB. */
function digitsOfPi(): Int32Array {
  const arctanOfInverse = (x: bigint): bigint => {
    let sum = 0n;
    for (let n = 1n, term = (1n << BigInt(32 * STATE_WORDS + 32)) / x; term !== 0n; n += 2n, term /= -x * x)
      sum += term / n;
    return sum;
  };
  const digits = (16n * arctanOfInverse(5n) - 4n * arctanOfInverse(239n)).toString(16).slice(1);
  return Int32Array.from({ length: STATE_WORDS }, (_, i) => parseInt(digits.slice(8 * i, 8 * i + 8), 16));
}

/** Big-endian words, repeating the bytes as often as needed. */
function wordsOf(bytes: Uint8Array, length = SUBKEYS): Int32Array {
  const view = new DataView(Uint8Array.from({ length: 4 * length }, (_, i) => bytes[i % bytes.length] ?? 0).buffer);
  return Int32Array.from({ length }, (_, i) => view.getInt32(4 * i));
}

/** Encrypts one block into `out[at]` and `out[at + 1]`. */
function encrypt(state: Int32Array, high: number, low: number, out: Int32Array, at: number): void {
  let left = high;
  let right = low;
  for (let round = 0; round < 16; round++) {
    const x = left ^ (state[round] ?? 0);
    const a = state[SUBKEYS + (x >>> 24)] ?? 0;
    const b = state[SUBKEYS + 256 + ((x >>> 16) & 255)] ?? 0;
    const c = state[SUBKEYS + 512 + ((x >>> 8) & 255)] ?? 0;
    const d = state[SUBKEYS + 768 + (x & 255)] ?? 0;
    left = right ^ (((a + b) ^ c) + d);
    right = x;
  }
  left ^= state[16] ?? 0;
  out[at] = right ^ (state[17] ?? 0);
  out[at + 1] = left;
}

function expandKey(state: Int32Array, key: Int32Array, salt?: Int32Array): void {
  key.forEach((word, i) => (state[i] = (state[i] ?? 0) ^ word));
  for (let i = 0, high = 0, low = 0; i < STATE_WORDS; i += 2) {
    encrypt(state, high ^ (salt?.[i % 4] ?? 0), low ^ (salt?.[(i + 1) % 4] ?? 0), state, i);
    high = state[i] ?? 0;
    low = state[i + 1] ?? 0;
  }
}

/** `salt` has 16 bytes. */
export function bcrypt(password: string, salt: Uint8Array, cost: number): string {
  const state = (initialState ??= digitsOfPi()).slice();
  const keys = [wordsOf(textToBytes(`${password}\0`)), wordsOf(salt)] as const;
  expandKey(state, ...keys);
  for (let round = 0; round < 1 << cost; round++) for (const key of keys) expandKey(state, key);
  const text = wordsOf(textToBytes('OrpheanBeholderScryDoubt'), 6);
  for (let round = 0; round < 64; round++)
    for (const i of [0, 2, 4]) encrypt(state, text[i] ?? 0, text[i + 1] ?? 0, text, i);
  const hash = Uint8Array.from([...text].flatMap((word) => [word >> 24, word >> 16, word >> 8, word])).subarray(0, 23);
  return `$2a$${String(cost).padStart(2, '0')}$${encode(salt)}${encode(hash)}`;
}

/** Base64 with bcrypt's own alphabet and no padding. */
function encode(bytes: Uint8Array): string {
  return encodeBase64(bytes).replace(/./g, (char) => `./${ALPHANUMERIC}`.charAt(`${ALPHANUMERIC}+/`.indexOf(char)));
}
