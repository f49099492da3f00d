// The certificates of a ready-made cluster, which all come from its secret.
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { GatewayPki, KeyPair } from '../api/protocols/page-gateway.ts';
import { ADMIN, CERTIFICATES, type CertificateSpec } from '../kubeadm/certificates.ts';
import type { Configuration } from '../kubeadm/configuration.ts';
import {
  AUTHORITY_VALIDITY,
  certify,
  createAuthority,
  tokenOf,
  type Authority,
  type Holder,
  type Names,
} from '../kubeadm/pki.ts';
import type { Micros } from '../sim/env.ts';

export type Files = Readonly<Record<string, string>>;

/** Signs each certificate once and gives it to every machine that needs it, because signing is a large part of the boot. */
export class ClusterPki {
  readonly #secret: string;
  readonly #epoch: Micros;
  readonly #authorities = new Map<string, Authority>();
  readonly #pairs = new Map<string, KeyPair>();

  constructor(secret: string, epoch: Micros) {
    this.#secret = secret;
    this.#epoch = epoch;
  }

  authority(name = 'kubernetes'): Authority {
    const authority = this.#authorities.get(name) ?? createAuthority(this.#secret, name, this.#epoch);
    this.#authorities.set(name, authority);
    return authority;
  }

  pair(holder: Holder, authority?: string): KeyPair {
    const id = JSON.stringify([authority, holder]);
    const pair = this.#pairs.get(id) ?? certify(this.authority(authority), holder);
    this.#pairs.set(id, pair);
    return pair;
  }

  /** The files that `kubeadm init phase certs` writes for the selected certificates. */
  files(config: Configuration, isSelected: (spec: CertificateSpec) => boolean): Files {
    const files = CERTIFICATES.filter(isSelected).flatMap((spec) => {
      const holder = spec.holder(config);
      const pair = spec.authority ? this.pair(holder, spec.authority.holder(config).name) : this.authority(holder.name);
      return Object.entries(pairFiles(`${config.cluster.certificatesDir}/${spec.file}`, pair));
    });
    return Object.fromEntries(files);
  }
}

export function pairFiles(path: string, { certificate, key }: KeyPair): Files {
  return { [`${path}.crt`]: certificate, [`${path}.key`]: key };
}

/** The token with which new machines join. */
export function bootstrapToken(secret: string): string {
  const digits = tokenOf(secret, 'bootstrap token');
  return `${digits.slice(0, 6)}.${digits.slice(6, 22)}`;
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
