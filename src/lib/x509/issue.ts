// Certificates that an authority of the cluster signs. Models pkg/controller/certificates/authority and crypto/x509's CreateCertificate.
import { sha256 } from '@noble/hashes/sha2.js';
import { formatTime, MINUTE } from '../time.ts';
import type { CertificateRequest } from './certificate-request.ts';
import { der, derBits, derOid, partsOf, readDer, Tag } from './der.ts';
import { EXTENDED_KEY_USAGE, parseCertificate, SUBJECT_ALTERNATIVE_NAME } from './issued-certificate.ts';
import { ECDSA_WITH_SHA256, secretOf, sign } from './key.ts';
import { rememberSignature } from './known-signatures.ts';
import { nameOf } from './name.ts';
import { writePem } from './pem.ts';

/** An authority that signs: its name and its key, as its own certificate has them. */
export interface Signer {
  /** A Name. */
  readonly name: Uint8Array;
  /** SubjectPublicKeyInfo. */
  readonly publicKey: Uint8Array;
  readonly secret: Uint8Array;
}

export interface CertificateContent {
  /** A Name. */
  readonly subject: Uint8Array;
  /** SubjectPublicKeyInfo. */
  readonly publicKey: Uint8Array;
  /** GeneralNames. */
  readonly alternativeNames: Uint8Array | undefined;
  /** Words of a CertificateSigningRequest's `spec.usages`. */
  readonly usages: readonly string[];
  readonly isAuthority?: boolean;
  /** Micros since 1970. */
  readonly notBefore: number;
  readonly notAfter: number;
  /** Hexadecimal. */
  readonly serial: string;
}

export interface Issue {
  readonly request: CertificateRequest;
  readonly signer: Signer;
  readonly usages: readonly string[];
  /** Micros since 1970. */
  readonly now: number;
  /** Micros for which it is valid. */
  readonly duration: number;
  /** Hexadecimal. */
  readonly serial: string;
}

/** Clocks may differ, so a certificate is valid from a little before its request. */
const BACKDATE = 5 * MINUTE;
/** A certificate for a shorter time keeps its whole duration. */
const SHORT = 480 * MINUTE;

const SUBJECT_KEY_ID = '2.5.29.14';
const AUTHORITY_KEY_ID = '2.5.29.35';
const KEY_USAGE = '2.5.29.15';
const BASIC_CONSTRAINTS = '2.5.29.19';
const TRUE = der(Tag.boolean, [0xff]);

/** By their bit. */
const KEY_USAGES: Readonly<Record<string, number>> = {
  signing: 0,
  'digital signature': 0,
  'content commitment': 1,
  'key encipherment': 2,
  'data encipherment': 3,
  'key agreement': 4,
  'cert sign': 5,
  'crl sign': 6,
  'encipher only': 7,
  'decipher only': 8,
};

const PURPOSE = '1.3.6.1.5.5.7.3';
const EXTENDED_KEY_USAGES: Readonly<Record<string, string>> = {
  any: '2.5.29.37.0',
  'server auth': `${PURPOSE}.1`,
  'client auth': `${PURPOSE}.2`,
  'code signing': `${PURPOSE}.3`,
  'email protection': `${PURPOSE}.4`,
  's/mime': `${PURPOSE}.4`,
  'ipsec end system': `${PURPOSE}.5`,
  'ipsec tunnel': `${PURPOSE}.6`,
  'ipsec user': `${PURPOSE}.7`,
  timestamping: `${PURPOSE}.8`,
  'ocsp signing': `${PURPOSE}.9`,
  'microsoft sgc': '1.3.6.1.4.1.311.10.3.3',
  'netscape sgc': '2.16.840.1.113730.4.1',
};

/** An authority by its files. Undefined: one is missing or holds no P-256 key. */
export function signerOf(certificate: string | undefined, key: string | undefined): Signer | undefined {
  const secret = secretOf(key ?? '');
  if (certificate === undefined || secret === undefined) return undefined;
  const { rawSubject, publicKey } = parseCertificate(certificate);
  return { name: rawSubject, publicKey: publicKey.raw, secret };
}

/** Answers a request. Returns a PEM text. */
export function issueCertificate({ request, signer, usages, now, duration, serial }: Issue): string {
  const notBefore = now - BACKDATE;
  const notAfter = duration < SHORT ? notBefore + duration : now + duration - BACKDATE;
  const { rawSubject, publicKey, rawAlternativeNames: alternativeNames } = request;
  const inOrder = nameOf(request.subject.commonName, request.subject.organization);
  // The names have the same length if the request's has no other attributes.
  const subject = inOrder.length === rawSubject.length ? inOrder : rawSubject;
  return signCertificate({ subject, publicKey, alternativeNames, usages, notBefore, notAfter, serial }, signer);
}

/** Returns a PEM text. */
export function signCertificate(content: CertificateContent, signer: Signer): string {
  const signed = der(
    Tag.sequence,
    der(0xa0, der(Tag.integer, [2])),
    der(Tag.integer, positive(content.serial)),
    ECDSA_WITH_SHA256,
    signer.name,
    der(Tag.sequence, derTime(content.notBefore), derTime(content.notAfter)),
    content.subject,
    content.publicKey,
    der(0xa3, der(Tag.sequence, ...extensionsOf(content, signer))),
  );
  const signature = sign(signer.secret, signed);
  rememberSignature(signature, signed, signer.publicKey);
  const bits = der(Tag.bitString, [0], signature);
  return writePem('CERTIFICATE', der(Tag.sequence, signed, ECDSA_WITH_SHA256, bits));
}

/** Bytes of a number, as few as say that it is not negative. */
function positive(hexadecimal: string): number[] {
  const bytes = (hexadecimal.match(/../g) ?? []).map((pair) => Number.parseInt(pair, 16));
  const from = bytes.findIndex((byte) => byte > 0);
  const kept = from < 0 ? [] : bytes.slice(from);
  return (kept[0] ?? SIGN) >= SIGN ? [0, ...kept] : kept;
}

const SIGN = 0x80;

function extensionsOf(content: CertificateContent, signer: Signer): Uint8Array[] {
  const { usages, isAuthority = false, alternativeNames } = content;
  const bits = usages.flatMap((usage) => KEY_USAGES[usage] ?? []);
  const purposes = [...new Set(usages.flatMap((usage) => EXTENDED_KEY_USAGES[usage] ?? []))];
  const own = der(Tag.octetString, keyIdOf(content.publicKey));
  return [
    ...(bits.length === 0 ? [] : [extension(KEY_USAGE, true, derBits(bits))]),
    ...(purposes.length === 0
      ? []
      : [extension(EXTENDED_KEY_USAGE, false, der(Tag.sequence, ...purposes.map(derOid)))]),
    extension(BASIC_CONSTRAINTS, true, isAuthority ? der(Tag.sequence, TRUE) : der(Tag.sequence)),
    isAuthority
      ? extension(SUBJECT_KEY_ID, false, own)
      : extension(AUTHORITY_KEY_ID, false, der(Tag.sequence, der(0x80, keyIdOf(signer.publicKey)))),
    ...(alternativeNames === undefined ? [] : [extension(SUBJECT_ALTERNATIVE_NAME, false, alternativeNames)]),
  ];
}

const KEY_ID_BYTES = 20;

/** RFC 7093, method 1, as Go does it since 1.25. */
function keyIdOf(publicKey: Uint8Array): Uint8Array {
  const bits = partsOf(readDer(publicKey))[1]?.content.subarray(1);
  return sha256(bits ?? publicKey).subarray(0, KEY_ID_BYTES);
}

function extension(oid: string, critical: boolean, value: Uint8Array): Uint8Array {
  return der(Tag.sequence, derOid(oid), ...(critical ? [TRUE] : []), der(Tag.octetString, value));
}

const UTC_UNTIL = '2050';

/** `YYMMDDhhmmssZ`, with four digits of the year from 2050. */
function derTime(time: number): Uint8Array {
  const digits = formatTime(time).replace(/[-:T]/g, '');
  return digits < UTC_UNTIL
    ? der(Tag.utcTime, new TextEncoder().encode(digits.slice(2)))
    : der(Tag.generalizedTime, new TextEncoder().encode(digits));
}
