// Whether a certificate is valid. Models crypto/x509's Verify, for chains of a certificate and its authority.
import { bytesToHex } from '@noble/hashes/utils.js';
import { formatTime } from '../time.ts';
import { checkSignature } from './check-signature.ts';
import { DerError } from './der.ts';
import { parseCertificate, type IssuedCertificate } from './issued-certificate.ts';
import { isKnownSignature, rememberSignature } from './known-signatures.ts';
import { readPem, writePem } from './pem.ts';

/** Extended key usages. */
export const CLIENT_AUTH = '1.3.6.1.5.5.7.3.2';
export const SERVER_AUTH = '1.3.6.1.5.5.7.3.1';
const ANY = '2.5.29.37.0';

/** The certificates of a file such as ca.crt. Throws DerError. */
export function parseAuthorities(text: string): readonly IssuedCertificate[] {
  const found: IssuedCertificate[] = [];
  for (let block = readPem(text); block !== undefined; block = readPem(block.rest)) {
    if (block.type === 'CERTIFICATE') found.push(parseCertificate(writePem(block.type, block.bytes)));
  }
  return found;
}

/** Throws DerError: in Go's words, why the certificate is not valid now (micros since 1970). */
export function checkValidity({ notBefore, notAfter }: IssuedCertificate, now: number): void {
  const problem =
    now < notBefore ? `before ${formatTime(notBefore)}` : now > notAfter ? `after ${formatTime(notAfter)}` : undefined;
  if (problem !== undefined)
    throw new DerError(
      `x509: certificate has expired or is not yet valid: current time ${formatTime(now)} is ${problem}`,
    );
}

/** Throws DerError: in Go's words, why the certificate is not for this name or address. Models VerifyHostname. */
export function checkHost(
  { alternativeNames, subject }: IssuedCertificate,
  host: string,
  acceptsCommonName = false,
): void {
  const isAddress = /^[\d.]+$|:/.test(host);
  const names = isAddress ? alternativeNames.ipAddresses : alternativeNames.dnsNames;
  const hasNames = alternativeNames.dnsNames.length > 0 || alternativeNames.ipAddresses.length > 0;
  const wildcard = host.replace(/^[^.]+/, '*');
  const isNamed = names.some((name) => name === host || (!isAddress && name === wildcard));
  if (isNamed || (acceptsCommonName && !hasNames && subject.commonName === host)) return;
  if (!hasNames && !isAddress && subject.commonName === host)
    throw new DerError('x509: certificate relies on legacy Common Name field, use SANs instead');
  if (names.length > 0) throw new DerError(`x509: certificate is valid for ${names.join(', ')}, not ${host}`);
  throw new DerError(
    isAddress
      ? `x509: cannot validate certificate for ${host} because it doesn't contain any IP SANs`
      : `x509: certificate is not valid for any names, but wanted to match ${host}`,
  );
}

/** Throws DerError: in Go's words, why none of the authorities has issued the certificate for this purpose. */
export function checkIssuer(
  certificate: IssuedCertificate,
  authorities: readonly IssuedCertificate[],
  purpose: string,
): void {
  if (!authorities.some((authority) => isSignedBy(certificate, authority)))
    throw new DerError('x509: certificate signed by unknown authority');
  const { purposes } = certificate;
  if (purposes.length > 0 && !purposes.includes(purpose) && !purposes.includes(ANY))
    throw new DerError('x509: certificate specifies an incompatible key usage');
}

function isSignedBy({ rawIssuer, signed }: IssuedCertificate, { rawSubject, publicKey }: IssuedCertificate): boolean {
  if (bytesToHex(rawIssuer) !== bytesToHex(rawSubject)) return false;
  if (isKnownSignature(signed.signature, signed.content, publicKey.raw)) return true;
  try {
    checkSignature({ ...signed, publicKey });
  } catch (error) {
    if (error instanceof DerError) return false;
    throw error;
  }
  rememberSignature(signed.signature, signed.content, publicKey.raw);
  return true;
}
