// Makes CAs, certificates and keys. Models cmd/kubeadm/app/util/pkiutil.
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { KeyPair } from '../api/protocols/page-gateway.ts';
import { signCertificate, type Signer } from '../lib/x509/issue.ts';
import { deriveKey, keyText, publicKeyInfo, type Key } from '../lib/x509/key.ts';
import { hostNames, nameOf } from '../lib/x509/name.ts';
import { writePem } from '../lib/x509/pem.ts';
import { HOUR, MINUTE } from '../lib/time.ts';
import type { Micros } from '../sim/env.ts';

export interface Authority extends KeyPair {
  readonly signer: Signer;
  readonly epoch: Micros;
  readonly secret: string;
}

export interface Names {
  readonly dns: readonly string[];
  readonly ip: readonly string[];
}

/** For whom a certificate is, and for what. */
export interface Holder {
  readonly name: string;
  readonly groups?: readonly string[];
  readonly auth: readonly ('client' | 'server')[];
  readonly hosts?: Names;
  /** Distinguishes certificates of the same holder. */
  readonly use?: string;
  readonly validFor?: Micros;
}

/** Clocks may differ, so certificates are valid from a little before the cluster starts. */
const BACKDATE = 5 * MINUTE;
const YEAR = 8760 * HOUR;
export const AUTHORITY_VALIDITY = 10 * YEAR;
const SERIAL_DIGITS = 16;

/** The secret from which the command kubeadm derives a machine's keys. */
export const RANDOM_SEED = '/var/lib/systemd/random-seed';

/**
 * An authority of a cluster. All keys come from the secret (32 bytes, hexadecimal), so that a replay has the same
 * certificates. Only those who know the secret can forge one.
 */
export function createAuthority(secret: string, name: string, epoch: Micros, validFor = AUTHORITY_VALIDITY): Authority {
  const key = deriveKey(secret, `authority ${name}`);
  const signer: Signer = { name: nameOf(name), publicKey: publicKeyInfo(key), secret: key.secret };
  const certificate = signCertificate(
    {
      subject: signer.name,
      publicKey: signer.publicKey,
      alternativeNames: hostNames([name], []),
      usages: ['digital signature', 'key encipherment', 'cert sign'],
      isAuthority: true,
      notBefore: epoch - BACKDATE,
      notAfter: epoch + validFor,
      serial: serialOf(key),
    },
    signer,
  );
  return { certificate, key: keyText(key), signer, epoch, secret };
}

export function certify(authority: Authority, holder: Holder): KeyPair {
  const { name, groups = [], auth, hosts, use = '', validFor = YEAR } = holder;
  const purpose = `${use}${auth.join()} ${[name, ...groups].join()} ${hosts?.ip.join() ?? ''}`;
  const key = deriveKey(authority.secret, purpose);
  const certificate = signCertificate(
    {
      subject: nameOf(name, groups),
      publicKey: publicKeyInfo(key),
      alternativeNames: hosts === undefined ? undefined : hostNames(hosts.dns, hosts.ip),
      usages: ['digital signature', 'key encipherment', ...auth.map((purpose) => `${purpose} auth`)],
      notBefore: authority.epoch - BACKDATE,
      notAfter: authority.epoch + validFor,
      serial: serialOf(key),
    },
    authority.signer,
  );
  return { certificate, key: keyText(key) };
}

function serialOf({ point }: Key): string {
  return bytesToHex(sha256(point)).slice(0, SERIAL_DIGITS);
}

/** The key with which the API servers sign the tokens of service accounts. */
export function serviceAccountKey(secret: string): { readonly private: string; readonly public: string } {
  const key = deriveKey(secret, 'service accounts');
  return { private: keyText(key), public: writePem('PUBLIC KEY', publicKeyInfo(key)) };
}

/** A password that comes from the cluster's secret. */
export function tokenOf(secret: string, purpose: string): string {
  return bytesToHex(sha256(utf8ToBytes(`${secret} ${purpose}`)));
}
