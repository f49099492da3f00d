// Certificates as they are read. Models crypto/x509's ParseCertificate.
import { parseTime, SECOND } from '../time.ts';
import type { Signed } from './check-signature.ts';
import type { Der } from './der.ts';
import { DerError, oidOf, partsOf, readDer, Tag, textOf } from './der.ts';
import { alternativeNamesOf, subjectOf, type AlternativeNames, type Subject } from './name.ts';
import { readPem } from './pem.ts';

export interface IssuedCertificate {
  readonly subject: Subject;
  readonly issuer: Subject;
  /** Micros since 1970. */
  readonly notBefore: number;
  readonly notAfter: number;
  /** Object identifiers of the extended key usages. */
  readonly purposes: readonly string[];
  readonly alternativeNames: AlternativeNames;
  readonly rawSubject: Uint8Array;
  readonly rawIssuer: Uint8Array;
  readonly publicKey: Der;
  /** The issuer's signature, without the issuer's key. */
  readonly signed: Omit<Signed, 'publicKey'>;
  readonly raw: Uint8Array;
}

export const EXTENDED_KEY_USAGE = '2.5.29.37';
export const SUBJECT_ALTERNATIVE_NAME = '2.5.29.17';
const EXTENSIONS = 0xa3;

/** The first certificate of a PEM text. Throws DerError. */
export function parseCertificate(text: string): IssuedCertificate {
  const block = readPem(text);
  if (block?.type !== 'CERTIFICATE') throw new DerError('must contain at least one CERTIFICATE PEM block');
  const whole = readDer(block.bytes);
  const [content, algorithm, signature] = partsOf(whole);
  if (content === undefined || algorithm === undefined || signature === undefined) throw malformed();
  const [version, ...rest] = partsOf(content);
  const [, , issuer, validity, subject, publicKey, ...more] = version?.tag === 0xa0 ? rest : [version, ...rest];
  const [from, until] = validity === undefined ? [] : partsOf(validity);
  if (issuer === undefined || from === undefined || until === undefined) throw malformed();
  if (subject === undefined || publicKey === undefined) throw malformed();
  const extensions = more.find((part) => part?.tag === EXTENSIONS);
  const purposes = extensionOf(extensions, EXTENDED_KEY_USAGE);
  return {
    subject: subjectOf(subject),
    issuer: subjectOf(issuer),
    notBefore: timeOf(from),
    notAfter: timeOf(until),
    purposes: purposes === undefined ? [] : partsOf(purposes).map(oidOf),
    alternativeNames: alternativeNamesOf(extensionOf(extensions, SUBJECT_ALTERNATIVE_NAME)),
    rawSubject: subject.raw,
    rawIssuer: issuer.raw,
    publicKey,
    signed: { content: content.raw, algorithm, signature: signature.content.subarray(1) },
    raw: whole.raw,
  };
}

function extensionOf(extensions: Der | undefined, oid: string): Der | undefined {
  for (const extension of extensions === undefined ? [] : partsOf(extensions).flatMap(partsOf)) {
    const [type, ...value] = partsOf(extension);
    const held = value.at(-1);
    if (type !== undefined && held !== undefined && oidOf(type) === oid) return readDer(held.content);
  }
  return undefined;
}

function malformed(): DerError {
  return new DerError('x509: malformed certificate');
}

function timeOf(value: Der): number {
  const text = textOf(value);
  const digits = value.tag === Tag.utcTime ? `${text < '5' ? '20' : '19'}${text}` : text;
  const parts = /^(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(\d\d)Z$/.exec(digits);
  const time = parts === null ? undefined : parseTime(`${parts.slice(1, 4).join('-')}T${parts.slice(4).join(':')}Z`);
  if (time === undefined) throw new DerError('x509: malformed validity date');
  return Math.floor(time / SECOND) * SECOND;
}
