// The authority of the simulated internet, which every operating system trusts. It protects nothing, so its key is no secret.
import { DAY } from '../time.ts';
import { signCertificate } from './issue.ts';
import { deriveKey, keyText, publicKeyInfo, type Key } from './key.ts';
import { hostNames, nameOf } from './name.ts';

const SECRET = '00';
const NAME = nameOf('Internet Root X1', ['Internet Security Research']);
const EVER = 20 * 365 * DAY;
const SERIAL = '01';

let root: Key | undefined;
const rootKey = (): Key => (root ??= deriveKey(SECRET, 'internet root'));
const signerOf = (key: Key): Parameters<typeof signCertificate>[1] => ({
  name: NAME,
  publicKey: publicKeyInfo(key),
  secret: key.secret,
});

let authority: string | undefined;

/** Its own certificate, as `/etc/ssl/certs` has it. */
export function publicAuthority(): string {
  const key = rootKey();
  const content = { subject: NAME, publicKey: publicKeyInfo(key), alternativeNames: undefined, usages: ['cert sign'] };
  authority ??= signCertificate(
    { ...content, isAuthority: true, notBefore: 0, notAfter: EVER, serial: SERIAL },
    signerOf(key),
  );
  return authority;
}

/** A certificate for public host names, which is valid for 90 days. */
export function publicCertificate(
  hosts: readonly string[],
  now: number,
): { readonly certificate: string; readonly key: string } {
  const key = deriveKey(SECRET, hosts.join());
  const certificate = signCertificate(
    {
      subject: nameOf(hosts[0] ?? ''),
      publicKey: publicKeyInfo(key),
      alternativeNames: hostNames(hosts, []),
      usages: ['digital signature', 'server auth'],
      notBefore: now - DAY,
      notAfter: now + 89 * DAY,
      serial: SERIAL,
    },
    signerOf(rootKey()),
  );
  return { certificate, key: keyText(key) };
}
