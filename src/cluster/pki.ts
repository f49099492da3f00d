// The cluster's authorities and certificates, as kubeadm makes them. Models cmd/kubeadm/app/phases/{certs,kubeconfig}.
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { GatewayPki, KeyPair } from '../api/protocols/page-gateway.ts';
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
const AUTHORITY_VALIDITY = 10 * YEAR;
const SERIAL_DIGITS = 16;

export const ADMIN: Holder = { name: 'kubernetes-admin', groups: ['kubeadm:cluster-admins'], auth: ['client'] };

/**
 * An authority of a cluster. All keys come from the secret (32 bytes, hexadecimal), so that a replay has the same
 * certificates. Only those who know the secret can forge one.
 */
export function createAuthority(secret: string, name: string, epoch: Micros): Authority {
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
      notAfter: epoch + AUTHORITY_VALIDITY,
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

/** The secret of a run that brings none: anyone who knows the seed can compute it. */
export function secretOfSeed(seed: number): string {
  return bytesToHex(sha256(utf8ToBytes(`kubarium ${seed}`)));
}

/** The authority that signs every certificate of a Kubernetes API client. */
export function clusterAuthority(secret: string, epoch: Micros): Authority {
  return createAuthority(secret, 'kubernetes', epoch);
}

/**
 * For the TLS server in front of the cluster and for its administrator's kubeconfig. Both are valid as long as the authority:
 * real clients judge them by the wall clock, from which the cluster's time may run away.
 */
export function gatewayPki(secret: string, epoch: Micros, names: Names): GatewayPki {
  const authority = clusterAuthority(secret, epoch);
  const validFor = AUTHORITY_VALIDITY;
  return {
    ca: authority.certificate,
    server: certify(authority, { name: 'kube-apiserver', auth: ['server'], hosts: names, validFor }),
    admin: certify(authority, { ...ADMIN, validFor }),
  };
}
