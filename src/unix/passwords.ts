// Passwords as Apache's htpasswd writes them.
import { md5, sha1 } from '@noble/hashes/legacy.js';
import { encodeBase64 } from '../lib/base64.ts';
import { concatBytes, utf8ToBytes } from '@noble/hashes/utils.js';

const LETTERS = './0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';

/** Whether the stored text belongs to the password: `$apr1$…`, `{SHA}…` or plain text. */
export function isPassword(password: string, stored: string): boolean {
  const [, salt] = /^\$apr1\$([^$]*)\$/.exec(stored) ?? [];
  if (salt !== undefined) return stored === apr1(password, salt);
  if (stored.startsWith('{SHA}')) return stored === shaPassword(password);
  return stored.replace(/^\{PLAIN\}/, '') === password;
}

export const shaPassword = (password: string): string => `{SHA}${encodeBase64(sha1(utf8ToBytes(password)))}`;

/** Apache's variant of MD5 with a salt and a thousand rounds. */
export function apr1(password: string, salt: string): string {
  const [secret, grain] = [utf8ToBytes(password), utf8ToBytes(salt)];
  const mixed = md5(concatBytes(secret, grain, secret));
  const parts: Uint8Array[] = [secret, utf8ToBytes('$apr1$'), grain];
  for (let left = secret.length; left > 0; left -= 16) parts.push(mixed.subarray(0, Math.min(16, left)));
  for (let bits = secret.length; bits > 0; bits >>= 1)
    parts.push((bits & 1) === 1 ? new Uint8Array(1) : secret.subarray(0, 1));
  let result: Uint8Array = md5(concatBytes(...parts));
  for (let round = 0; round < 1_000; round++) {
    const odd = round % 2 === 1;
    result = md5(
      concatBytes(
        odd ? secret : result,
        round % 3 === 0 ? new Uint8Array() : grain,
        round % 7 === 0 ? new Uint8Array() : secret,
        odd ? result : secret,
      ),
    );
  }
  const at = (index: number): number => result[index] ?? 0;
  const letters = (value: number, count: number): string =>
    Array.from({ length: count }, (_, index) => LETTERS[(value >> (6 * index)) & 63] ?? '').join('');
  const groups = [0, 1, 2, 3, 4].map((i) => letters((at(i) << 16) | (at(i + 6) << 8) | at(i === 4 ? 5 : i + 12), 4));
  return `$apr1$${salt}$${groups.join('')}${letters(at(11), 2)}`;
}
