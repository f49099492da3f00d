// Whether a private key belongs to a certificate. Models crypto/tls's X509KeyPair.
import { ed25519 } from '@noble/curves/ed25519.js';
import { sha512 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { DerError, oidOf, partsOf, readDer, type Der } from './der.ts';
import { parseCertificate } from './issued-certificate.ts';
import { CURVES, P256, pointOf } from './key.ts';
import { readPem, type PemBlock } from './pem.ts';

const EC = '1.2.840.10045.2.1';
const RSA = '1.2.840.113549.1.1.1';
const ED25519 = '1.3.101.112';

/** Both are PEM texts. The key may be of any kind that Go reads, and may follow the certificate in the same text. */
export function isKeyPair(certificate: string, key: string): boolean {
  try {
    const [algorithm, bits] = partsOf(parseCertificate(certificate).publicKey);
    const [kind, curve] = algorithm === undefined ? [] : partsOf(algorithm);
    const secret = secretIn(key);
    if (kind === undefined || bits === undefined || secret === undefined) return false;
    return belongs(oidOf(kind), curve, bits.content.subarray(1), secret);
  } catch (error) {
    if (error instanceof DerError) return false;
    throw error;
  }
}

/** The first private key of a text: RSAPrivateKey, ECPrivateKey or an octet string, without PKCS #8's wrapping. */
function secretIn(text: string): Der | undefined {
  let block: PemBlock | undefined = readPem(text);
  while (block !== undefined && !block.type.endsWith('PRIVATE KEY')) block = readPem(block.rest);
  if (block === undefined) return undefined;
  const key = readDer(block.bytes);
  if (block.type !== 'PRIVATE KEY') return key;
  const [, , wrapped] = partsOf(key);
  return wrapped === undefined ? undefined : readDer(wrapped.content);
}

function belongs(kind: string, curve: Der | undefined, publicKey: Uint8Array, secret: Der): boolean {
  switch (kind) {
    case EC: {
      const name = curve === undefined ? '' : oidOf(curve);
      const [, number] = partsOf(secret);
      const known = CURVES[name];
      if (number === undefined || known?.utils.isValidSecretKey(number.content) !== true) return false;
      const point = name === P256 ? pointOf(number.content) : known.getPublicKey(number.content, false);
      return bytesToHex(point) === bytesToHex(publicKey);
    }
    case RSA: {
      const [modulus, exponent] = partsOf(readDer(publicKey)).map(numberOf);
      const [, n, e, , p, q] = partsOf(secret).map(numberOf);
      return n === modulus && e === exponent && p !== undefined && q !== undefined && p > 1n && q > 1n && p * q === n;
    }
    case ED25519:
      return bytesToHex(ed25519Point(secret.content)) === bytesToHex(publicKey);
    default:
      return false;
  }
}

/** RFC 8032, 5.1.5, without the library's random numbers. */
function ed25519Point(seed: Uint8Array): Uint8Array {
  const { Point } = ed25519;
  const half = sha512(seed).slice(0, 32);
  half[0] = (half[0] ?? 0) & 0xf8;
  half[31] = ((half[31] ?? 0) & 0x7f) | 0x40;
  return Point.BASE.multiplyUnsafe(BigInt(`0x${bytesToHex(half.reverse())}`) % Point.Fn.ORDER).toBytes();
}

function numberOf({ content }: Der): bigint {
  return BigInt(`0x${bytesToHex(content)}`);
}
