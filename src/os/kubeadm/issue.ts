import { signCertificate, type CertificateContent, type Signer } from '../../lib/x509/issue.ts';
import { deriveKey, keyText, publicKeyInfo } from '../../lib/x509/key.ts';
import { MINUTE, YEAR } from '../../lib/time.ts';
import type { Credentials, Micros } from '../../sim/env.ts';
import type { Task } from '../../unix/task.ts';

/** Clocks may differ, so certificates are valid from a little before now. */
const BACKDATE = 5 * MINUTE;

/** A certificate with a new key. */
export function issue(
  { env }: Task,
  signer: Signer,
  { subject, alternativeNames, usages }: Pick<CertificateContent, 'subject' | 'alternativeNames' | 'usages'>,
  validFor: Micros = YEAR,
): Credentials {
  const key = deriveKey(env.random.hex(64), 'kubeadm');
  const certificate = signCertificate(
    {
      subject,
      alternativeNames,
      publicKey: publicKeyInfo(key),
      usages: ['digital signature', 'key encipherment', ...usages],
      notBefore: env.now() - BACKDATE,
      notAfter: env.now() + validFor,
      serial: env.random.hex(16),
    },
    signer,
  );
  return { certificate, key: keyText(key) };
}
