import { decodeBase64 } from '../../../lib/base64.ts';
import { signCertificate } from '../../../lib/x509/issue.ts';
import { deriveKey, keyText, publicKeyInfo } from '../../../lib/x509/key.ts';
import { hostNames, nameOf } from '../../../lib/x509/name.ts';
import type { Secret } from '../../../api/types.gen.ts';
import { DAY } from '../../../lib/time.ts';
import type { Credentials, Env } from '../../../sim/env.ts';

/** The certificate for hosts without their own. Each controller makes one at its start. Models internal/net/ssl. */
export function fakeCertificate(
  env: Env,
  { name, host, organizations = [] }: { name: string; host: string; organizations?: readonly string[] },
): Credentials {
  const key = deriveKey(env.random.hex(64), 'fake certificate');
  const subject = nameOf(name, organizations);
  const publicKey = publicKeyInfo(key);
  const certificate = signCertificate(
    {
      subject,
      publicKey,
      alternativeNames: hostNames([host], []),
      usages: ['digital signature', 'key encipherment', 'server auth'],
      notBefore: env.now(),
      notAfter: env.now() + 365 * DAY,
      serial: env.random.hex(32),
    },
    { name: subject, publicKey, secret: key.secret },
  );
  return { certificate, key: keyText(key) };
}

const readKey = (secret: Secret | undefined, name: string): string =>
  new TextDecoder().decode(decodeBase64(secret?.data?.[name] ?? ''));

/**
 * The passwords of `auth-secret` in the format of htpasswd. With the type `auth-file`, the key `auth` contains the file. With `auth-map`, each
 * key is a user.
 */
export function passwordsOf(secret: Secret | undefined, type: string): string | undefined {
  if (secret === undefined) return undefined;
  if (type === 'auth-map')
    return Object.keys(secret.data ?? {})
      .map((user) => `${user}:${readKey(secret, user)}`)
      .join('\n');
  return secret.data?.['auth'] === undefined ? undefined : readKey(secret, 'auth');
}

/** The authorities that may sign the certificates of clients. */
export const authoritiesOf = (secret: Secret | undefined): string | undefined =>
  secret?.data?.['ca.crt'] === undefined ? undefined : readKey(secret, 'ca.crt');

/** Undefined: the Secret contains no certificate with its key. */
export function credentialsOf(secret: Secret | undefined): Credentials | undefined {
  const [certificate, key] = [readKey(secret, 'tls.crt'), readKey(secret, 'tls.key')];
  return certificate === '' || key === '' ? undefined : { certificate, key };
}
