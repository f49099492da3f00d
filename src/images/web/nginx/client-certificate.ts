// The certificate of a client, as nginx judges and describes it. Models ngx_ssl_get_client_verify and ngx_ssl_get_subject_dn.
import { DerError } from '../../../lib/x509/der.ts';
import { parseCertificate, type IssuedCertificate } from '../../../lib/x509/issued-certificate.ts';
import { checkIssuer, checkValidity, CLIENT_AUTH, parseAuthorities } from '../../../lib/x509/verify.ts';
import type { Micros } from '../../../sim/env.ts';

function read(certificate: string | undefined): IssuedCertificate | undefined {
  try {
    return certificate === undefined ? undefined : parseCertificate(certificate);
  } catch (error) {
    if (error instanceof DerError) return undefined;
    throw error;
  }
}

/** The variable `$ssl_client_verify`: SUCCESS, NONE, or FAILED with OpenSSL's reason. */
export function verifyClient(certificate: string | undefined, authorities: string, now: Micros): string {
  const own = read(certificate);
  if (own === undefined) return 'NONE';
  let problem = 'unable to verify the first certificate';
  try {
    checkIssuer(own, parseAuthorities(authorities), CLIENT_AUTH);
    problem = now < own.notBefore ? 'certificate is not yet valid' : 'certificate has expired';
    checkValidity(own, now);
    return 'SUCCESS';
  } catch (error) {
    if (error instanceof DerError) return `FAILED:${problem}`;
    throw error;
  }
}

/** The variable `$ssl_client_s_dn`: `CN=alice,O=shop`. */
export function subjectName(certificate: string | undefined): string {
  const subject = read(certificate)?.subject;
  if (subject === undefined) return '';
  const { commonName, organizationalUnit, organization, locality, province, country } = subject;
  const parts = { CN: [commonName], OU: organizationalUnit, O: organization, L: locality, ST: province, C: country };
  return Object.entries(parts)
    .flatMap(([name, values]) => values.filter((value) => value !== '').map((value) => `${name}=${value}`))
    .join(',');
}
