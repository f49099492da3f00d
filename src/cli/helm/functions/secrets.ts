// Hashes and random values.
import { sha1 } from '@noble/hashes/legacy.js';
import { sha256, sha512 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { encodeBase64 } from '../../../lib/base64.ts';
import { byteLength, textToBytes } from '../../../lib/byte-text.ts';
import { uuidText } from '../../../lib/uuid.ts';
import { spend } from '../../text/template/limits.ts';
import { fail, fn, type Functions, Int, type TemplateFunction } from '../../text/template/value.ts';
import { bcrypt } from './bcrypt.ts';

export type RandomBytes = (count: number) => Uint8Array;

const PRINTABLE = Array.from({ length: 95 }, (_, i) => String.fromCharCode(32 + i));
const BCRYPT_COST = 10;
const BCRYPT_STEPS = 200_000;
const ADLER_MODULUS = 65_521;

export function seededBytes(seed: string): RandomBytes {
  let block = 0;
  return (count) => {
    spend(32 + count);
    const bytes = new Uint8Array(count);
    for (let at = 0; at < count; at += 32)
      bytes.set(sha256(textToBytes(`${block++} ${seed}`)).subarray(0, count - at), at);
    return bytes;
  };
}

function checksum(hash: (bytes: Uint8Array) => Uint8Array): TemplateFunction {
  return fn(['string'], (text) => {
    spend(32 + (text.length >> 4));
    return bytesToHex(hash(textToBytes(text)));
  });
}

export function secretFunctions(random: RandomBytes): Functions {
  const below = (limit: number): number => parseInt(bytesToHex(random(6)), 16) % limit;
  const randomText = (allowed: RegExp): TemplateFunction => {
    const alphabet = PRINTABLE.filter((char) => allowed.test(char));
    return fn(['int'], (count) =>
      Array.from(random(Math.max(0, count)), (byte) => alphabet[byte % alphabet.length]).join(''),
    );
  };
  const hashPassword = (password: string): string => {
    if (byteLength(password) > 72)
      return 'failed to encrypt string with bcrypt: bcrypt: password length exceeds 72 bytes';
    spend(BCRYPT_STEPS);
    return bcrypt(password, random(16), BCRYPT_COST);
  };
  return {
    sha1sum: checksum(sha1),
    sha256sum: checksum(sha256),
    sha512sum: checksum(sha512),
    adler32sum: fn(['string'], (text) => {
      let [low, high] = [1, 0];
      for (const byte of textToBytes(text)) {
        low = (low + byte) % ADLER_MODULUS;
        high = (high + low) % ADLER_MODULUS;
      }
      return String(high * 65_536 + low);
    }),
    bcrypt: fn(['string'], hashPassword),
    htpasswd: fn(['string', 'string'], (user, password) =>
      user.includes(':') ? `invalid username: ${user}` : `${user}:${hashPassword(password)}`,
    ),
    randAlphaNum: randomText(/[a-z\d]/i),
    randAlpha: randomText(/[a-z]/i),
    randNumeric: randomText(/\d/),
    randAscii: randomText(/./),
    randBytes: fn(['int'], (count) =>
      count < 0 ? fail('runtime error: makeslice: len out of range') : encodeBase64(random(count)),
    ),
    randInt: fn(['int', 'int'], (min, max) =>
      max > min ? new Int(min + below(max - min)) : fail('invalid argument to Intn'),
    ),
    shuffle: fn(['string'], (text) => {
      const chars: string[] = [];
      for (const char of text) chars.splice(below(chars.length + 1), 0, char);
      return chars.join('');
    }),
    uuidv4: fn([], () => {
      const digits = bytesToHex(random(15));
      return uuidText(`${digits.slice(0, 12)}4${digits.slice(12, 15)}${'89ab'.charAt(below(4))}${digits.slice(15)}`);
    }),
  };
}
