import { signCertificate } from '../../../lib/x509/issue.ts';
import { deriveKey, keyText, publicKeyInfo } from '../../../lib/x509/key.ts';
import { hostNames, nameOf } from '../../../lib/x509/name.ts';
import { DAY } from '../../../lib/time.ts';

/** The image has a self-signed certificate for tests. Probes of upstream's tests ask test-webserver for this file. */
export function localhostCertificate(): Record<string, string> {
  const key = deriveKey('00', 'agnhost');
  const [name, publicKey] = [nameOf('example.com', ['Acme Co']), publicKeyInfo(key)];
  const certificate = signCertificate(
    {
      subject: name,
      publicKey,
      alternativeNames: hostNames(['example.com'], ['127.0.0.1']),
      usages: ['digital signature', 'cert sign', 'server auth'],
      isAuthority: true,
      notBefore: 0,
      notAfter: 79 * 365 * DAY,
      serial: '01',
    },
    { name, publicKey, secret: key.secret },
  );
  return { '/localhost.crt': certificate, '/localhost.key': keyText(key) };
}
