// RSA signatures (RFC 8017). Models crypto/rsa's VerifyPKCS1v15 and VerifyPSS.
import { bytesToHex, concatBytes, hexToBytes } from '@noble/hashes/utils.js';

export interface RsaKey {
  readonly n: bigint;
  readonly e: bigint;
}

type Hash = (content: Uint8Array) => Uint8Array;

/** Returns the signed number as hexadecimal text, or undefined for an impossible signature. */
function recover({ n, e }: RsaKey, signature: Uint8Array): string | undefined {
  const length = bytesOf(n);
  let base = BigInt(`0x${bytesToHex(signature)}`);
  if (signature.length !== length || base >= n) return undefined;
  let result = 1n;
  for (let rest = e; rest > 0n; rest >>= 1n) {
    if ((rest & 1n) === 1n) result = (result * base) % n;
    base = (base * base) % n;
  }
  return result.toString(16).padStart(2 * length, '0');
}

function bytesOf(number: bigint): number {
  return Math.ceil(number.toString(16).length / 2);
}

/** `prefix`: the DER text that names the hash function. */
export function verifyPkcs1(key: RsaKey, signature: Uint8Array, digest: Uint8Array, prefix: string): boolean {
  const info = `00${prefix}${bytesToHex(digest)}`;
  return recover(key, signature) === `0001${info.padStart(2 * bytesOf(key.n) - 4, 'f')}`;
}

/** The salt is as long as the hash, as Go's x509 demands. */
export function verifyPss(key: RsaKey, signature: Uint8Array, content: Uint8Array, hash: Hash): boolean {
  const digest = hash(content);
  const bits = key.n.toString(2).length - 1;
  const text = recover(key, signature);
  if (text === undefined) return false;
  const encoded = hexToBytes(text.slice(-2 * Math.ceil(bits / 8)));
  const masked = encoded.subarray(0, -digest.length - 1);
  const check = encoded.subarray(masked.length, -1);
  const zeros = 8 * encoded.length - bits;
  if (encoded.at(-1) !== 0xbc || (masked[0] ?? 0) >> (8 - zeros) > 0) return false;
  const mask = maskOf(check, masked.length, hash);
  const block = masked.map((byte, i) => byte ^ (mask[i] ?? 0));
  block[0] = (block[0] ?? 0) & (0xff >> zeros);
  const salt = block.subarray(-digest.length);
  if (!/^(00)*01$/.test(bytesToHex(block.subarray(0, -digest.length)))) return false;
  return bytesToHex(hash(concatBytes(new Uint8Array(8), digest, salt))) === bytesToHex(check);
}

/** MGF1. */
function maskOf(seed: Uint8Array, length: number, hash: Hash): Uint8Array {
  const parts: Uint8Array[] = [];
  for (let i = 0, size = 0; size < length; i++) {
    const part = hash(concatBytes(seed, Uint8Array.of(i >> 24, i >> 16, i >> 8, i)));
    parts.push(part);
    size += part.length;
  }
  return concatBytes(...parts);
}
