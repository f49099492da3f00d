import { EXTENSION_REQUEST } from './certificate-request.ts';
import { der, derOid, Tag } from './der.ts';
import { SUBJECT_ALTERNATIVE_NAME } from './issued-certificate.ts';
import { ECDSA_WITH_SHA256, publicKeyInfo, sign, type Key } from './key.ts';
import { writePem } from './pem.ts';

const NO_ATTRIBUTES = der(0xa0);

/** The request for the extension `subjectAltName`. */
function withNames(names: Uint8Array): Uint8Array {
  const extension = der(Tag.sequence, derOid(SUBJECT_ALTERNATIVE_NAME), der(Tag.octetString, names));
  const value = der(Tag.set, der(Tag.sequence, extension));
  return der(0xa0, der(Tag.sequence, derOid(EXTENSION_REQUEST), value));
}

/** A certificate signing request for a name and a key. Models x509.CreateCertificateRequest. */
export function requestText(subject: Uint8Array, key: Key, alternativeNames?: Uint8Array): string {
  const attributes = alternativeNames === undefined ? NO_ATTRIBUTES : withNames(alternativeNames);
  const info = der(Tag.sequence, der(Tag.integer, [0]), subject, publicKeyInfo(key), attributes);
  const signature = der(Tag.bitString, [0], sign(key.secret, info));
  return writePem('CERTIFICATE REQUEST', der(Tag.sequence, info, ECDSA_WITH_SHA256, signature));
}
