// etcd's own authority and its certificates. Models cmd/kubeadm/app/phases/certs.
import { APISERVER_ETCD_CLIENT, ETCD_PKI_DIRECTORY } from '../api/etcd-pki.ts';
import type { KeyPair } from '../api/protocols/page-gateway.ts';
import { ETCD_PKI } from '../cli/terminal/home.ts';
import type { ClientTls, Disk, Micros } from '../sim/env.ts';
import { certify, createAuthority, type Authority } from './pki.ts';
import type { Machine } from './topology.ts';

type Files = Readonly<Record<string, string>>;

export interface EtcdPki {
  readonly authority: Authority;
  /** Of operators and health checks. */
  readonly healthcheck: KeyPair;
}

export function createEtcdPki(secret: string, epoch: Micros): EtcdPki {
  const authority = createAuthority(secret, 'etcd-ca', epoch);
  return { authority, healthcheck: certify(authority, { name: 'kube-etcd-healthcheck-client', auth: ['client'] }) };
}

/** Files of a machine with a member. */
export function memberFiles(pki: EtcdPki, { name, ip }: Machine): Files {
  const hosts = { dns: [name, 'localhost'], ip: [ip, '127.0.0.1', '::1'] };
  const pair = (use: string): KeyPair =>
    certify(pki.authority, { name, auth: ['server', 'client'], hosts, use: `etcd ${use}` });
  return {
    ...operatorFiles(pki, ETCD_PKI_DIRECTORY),
    [`${ETCD_PKI_DIRECTORY}/ca.key`]: pki.authority.key,
    ...pairFiles(`${ETCD_PKI_DIRECTORY}/server`, pair('server')),
    ...pairFiles(`${ETCD_PKI_DIRECTORY}/peer`, pair('peer')),
  };
}

/** Files of all machines with an API server. */
export function apiserverFiles(pki: EtcdPki): Files {
  const client = certify(pki.authority, { name: 'kube-apiserver-etcd-client', auth: ['client'] });
  return { ...operatorFiles(pki, ETCD_PKI_DIRECTORY), ...pairFiles(APISERVER_ETCD_CLIENT, client) };
}

/** The files of etcdctl. */
export function operatorFiles({ authority, healthcheck }: EtcdPki, directory: string = ETCD_PKI): Files {
  return {
    [`${directory}/ca.crt`]: authority.certificate,
    ...pairFiles(`${directory}/healthcheck-client`, healthcheck),
  };
}

/** For programs that call etcd from a laptop, as etcdctl does there. */
export function operatorTls(disk: Disk): ClientTls {
  const read = (name: string): string => disk.read(`${ETCD_PKI}/${name}`) ?? '';
  const credentials = { certificate: read('healthcheck-client.crt'), key: read('healthcheck-client.key') };
  return { authorities: read('ca.crt'), credentials };
}

export function pairFiles(path: string, { certificate, key }: KeyPair): Files {
  return { [`${path}.crt`]: certificate, [`${path}.key`]: key };
}
