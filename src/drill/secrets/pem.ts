// Replaces keys and certificates with working ones, because servers refuse to start without them.
import { memoize } from '../../lib/memoize.ts';
import { DAY } from '../../lib/time.ts';
import { DerError } from '../../lib/x509/der.ts';
import { signCertificate } from '../../lib/x509/issue.ts';
import { parseCertificate } from '../../lib/x509/issued-certificate.ts';
import { deriveKey, keyText, publicKeyInfo, type Key } from '../../lib/x509/key.ts';
import { hostNames, nameOf } from '../../lib/x509/name.ts';
import { readPem, writePem } from '../../lib/x509/pem.ts';

const VALIDITY = 79 * 365 * DAY;
const USAGES = ['digital signature', 'cert sign', 'server auth', 'client auth'];

/** All replacements share one key and one subject, so any key fits any certificate, and any CA verifies it. Undefined: not PEM. */
export function replacedPem(text: string): string | undefined {
  const blocks: string[] = [];
  for (let block = readPem(text); block !== undefined; block = readPem(block.rest))
    blocks.push(replacedBlock(block.type, writePem(block.type, block.bytes)));
  return blocks.length === 0 ? undefined : blocks.join('').trimEnd();
}

function replacedBlock(type: string, text: string): string {
  if (type.endsWith('PRIVATE KEY')) return keyText(sharedKey());
  try {
    const { dnsNames = [] } = parseCertificate(text).alternativeNames;
    return certificateFor(dnsNames.join());
  } catch (error) {
    if (!(error instanceof DerError)) throw error;
    return writePem(type, new Uint8Array(3));
  }
}

const sharedKey = (): Key => deriveKey('00', 'drill');

/** Takes host names, joined by commas. Signing is slow, and a CA bundle needs the same certificate many times. */
const certificateFor = memoize((hosts: string): string => {
  const key = sharedKey();
  const [subject, publicKey] = [nameOf('Kubarium drill'), publicKeyInfo(key)];
  const alternativeNames = hosts === '' ? undefined : hostNames(hosts.split(','), []);
  return signCertificate(
    {
      subject,
      publicKey,
      alternativeNames,
      usages: USAGES,
      isAuthority: true,
      notBefore: 0,
      notAfter: VALIDITY,
      serial: '01',
    },
    { name: subject, publicKey, secret: key.secret },
  );
}, 100);
