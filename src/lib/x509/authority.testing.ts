import { parseTime } from '../time.ts';
import { signCertificate, type Signer } from './issue.ts';
import { deriveKey, keyText, publicKeyInfo } from './key.ts';
import { nameOf } from './name.ts';

/** An authority for tests: its certificate and key as texts, and certificates that it issues. */
export interface TestAuthority {
  readonly text: string;
  readonly key: string;
  certify(name: string, groups?: readonly string[], more?: Partial<TestCertificate>): string;
}

interface TestCertificate {
  readonly usages: readonly string[];
  readonly notBefore: number;
  readonly notAfter: number;
}

const ALWAYS = { notBefore: parseTime('2020-01-01T00:00:00Z') ?? 0, notAfter: parseTime('2049-01-01T00:00:00Z') ?? 0 };

export function testAuthority(name: string, secret = '00'): TestAuthority {
  const key = deriveKey(secret, name);
  const signer: Signer = { name: nameOf(name), publicKey: publicKeyInfo(key), secret: key.secret };
  const issued = new Map<string, string>();
  const sign = (subject: Uint8Array, isAuthority: boolean, more: Partial<TestCertificate>): string =>
    signCertificate(
      {
        subject,
        publicKey: signer.publicKey,
        alternativeNames: undefined,
        usages: isAuthority ? ['cert sign'] : ['client auth'],
        isAuthority,
        serial: '01',
        ...ALWAYS,
        ...more,
      },
      signer,
    );
  return {
    text: sign(signer.name, true, {}),
    key: keyText(key),
    certify(user, groups = [], more = {}) {
      const id = JSON.stringify([user, groups, more]);
      const text = issued.get(id) ?? sign(nameOf(user, groups), false, more);
      issued.set(id, text);
      return text;
    },
  };
}
