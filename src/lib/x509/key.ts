// ECDSA keys on P-256: the kind that the cluster's own certificates have. Models crypto/x509's MarshalECPrivateKey (SEC 1).
import { ecdsa, weierstrass, type ECDSA } from '@noble/curves/abstract/weierstrass.js';
import * as nist from '@noble/curves/nist.js';
import { hkdf } from '@noble/hashes/hkdf.js';
import { sha256, sha384, sha512 } from '@noble/hashes/sha2.js';
import { bytesToHex, hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import { memoize } from '../memoize.ts';
import { der, derOid, partsOf, readDer, Tag } from './der.ts';
import { readPem, writePem } from './pem.ts';

export interface Key {
  /** The private number. */
  readonly secret: Uint8Array;
  /** A point of the curve, uncompressed. */
  readonly point: Uint8Array;
}

export const P256 = '1.2.840.10045.3.1.7';

/** The library blinds its computations with random numbers, which do not change results. Workers have none. */
function noRandomness(): never {
  throw new Error('keys are derived, not drawn');
}

function withoutBlinding({ Point }: ECDSA, hash: Parameters<typeof ecdsa>[1]): ECDSA {
  return ecdsa(weierstrass(Point.CURVE(), { randomBytes: noRandomness }), hash, { randomBytes: noRandomness });
}

const p256 = withoutBlinding(nist.p256, sha256);
export const CURVES: Readonly<Record<string, ECDSA>> = {
  [P256]: p256,
  '1.3.132.0.34': withoutBlinding(nist.p384, sha384),
  '1.3.132.0.35': withoutBlinding(nist.p521, sha512),
};

const PRIME256V1 = derOid(P256);
const ALGORITHM = der(Tag.sequence, derOid('1.2.840.10045.2.1'), PRIME256V1);
export const ECDSA_WITH_SHA256 = der(Tag.sequence, derOid('1.2.840.10045.4.3.2'));
const SEED_BYTES = 48;

/** The same key for the same secret (hexadecimal) and purpose; neither a key nor its purpose tells anything about another key. */
export function deriveKey(secret: string, purpose: string): Key {
  const seed = hkdf(sha256, hexToBytes(secret), undefined, utf8ToBytes(purpose), SEED_BYTES);
  const number = p256.utils.randomSecretKey(seed);
  return { secret: number, point: pointOf(number) };
}

/** Points by their private number: computing one takes half a millisecond, and every connection of a machine needs it. */
const points = new Map<string, Uint8Array>();
const LIMIT = 20_000;

/** The public key of a private number on P-256, uncompressed. */
export function pointOf(secret: Uint8Array): Uint8Array {
  const name = bytesToHex(secret);
  const known = points.get(name);
  if (known !== undefined) return known;
  const point = p256.getPublicKey(secret, false);
  if (points.size >= LIMIT) points.clear();
  points.set(name, point);
  return point;
}

/** `-----BEGIN EC PRIVATE KEY-----` */
export function keyText({ secret, point }: Key): string {
  const parts = [
    der(Tag.integer, [1]),
    der(Tag.octetString, secret),
    der(0xa0, PRIME256V1),
    der(0xa1, der(Tag.bitString, [0], point)),
  ];
  return writePem('EC PRIVATE KEY', der(Tag.sequence, ...parts));
}

/** The private number of a P-256 key, as `EC PRIVATE KEY` or `PRIVATE KEY` (PKCS #8) hold it. */
export function secretOf(text: string): Uint8Array | undefined {
  const block = readPem(text);
  if (block === undefined || !block.type.endsWith('PRIVATE KEY')) return undefined;
  const [, second, third] = partsOf(readDer(block.bytes));
  const held = block.type === 'PRIVATE KEY' && third !== undefined ? partsOf(readDer(third.content))[1] : second;
  return held?.tag === Tag.octetString && p256.utils.isValidSecretKey(held.content) ? held.content : undefined;
}

/** SubjectPublicKeyInfo. */
export function publicKeyInfo({ point }: Key): Uint8Array {
  return der(Tag.sequence, ALGORITHM, der(Tag.bitString, [0], point));
}

/** `der`: for certificates. `compact`: two numbers of 32 bytes, for JSON Web Tokens (RFC 7518, 3.4). */
type Form = 'der' | 'compact';

/** The signature of the same content by the same key is always the same (RFC 6979). */
export function sign(secret: Uint8Array, content: Uint8Array, format: Form = 'der'): Uint8Array {
  return signatureOf(`${format} ${bytesToHex(secret)} ${bytesToHex(sha256(content))}`);
}

/** Replays, branches and the runs of a drill sign the same certificates again. */
const signatureOf = memoize((request) => {
  const [format, secret = '', digest = ''] = request.split(' ');
  return p256.sign(hexToBytes(digest), hexToBytes(secret), { lowS: false, prehash: false, format: format as Form });
}, LIMIT);

export function isSignedBy(point: Uint8Array, signature: Uint8Array, content: Uint8Array, format: Form): boolean {
  return p256.verify(signature, content, point, { lowS: false, format });
}
