// The certificates of etcd's members and operators.
import { IMPLIED_VERSION, RELEASES } from '../api/releases.ts';
import { ETCD_PKI } from '../cli/terminal/home.ts';
import { ETCD_CA, ETCD_HEALTHCHECK } from '../kubeadm/certificates.ts';
import { DEFAULT_CLUSTER, defaultNode } from '../kubeadm/configuration.ts';
import type { ClientTls, Disk } from '../sim/env.ts';
import { pairFiles, type ClusterPki, type Files } from './pki.ts';
import type { Machine } from './topology.ts';

/** Files of a machine with a member, which are the same in every release. */
export function memberFiles(pki: ClusterPki, { name, ip }: Machine): Files {
  const config = { release: RELEASES[IMPLIED_VERSION], cluster: DEFAULT_CLUSTER, node: defaultNode(name, ip) };
  return pki.files(config, ({ file }) => file.startsWith('etcd/'));
}

/** The files of etcdctl. */
export function operatorFiles(pki: ClusterPki, directory: string = ETCD_PKI): Files {
  return {
    [`${directory}/ca.crt`]: pki.authority(ETCD_CA.name).certificate,
    ...pairFiles(`${directory}/healthcheck-client`, pki.pair(ETCD_HEALTHCHECK, ETCD_CA.name)),
  };
}

/** For programs that call etcd from a laptop, as etcdctl does there. */
export function operatorTls(disk: Disk): ClientTls {
  const read = (name: string): string => disk.read(`${ETCD_PKI}/${name}`) ?? '';
  const credentials = { certificate: read('healthcheck-client.crt'), key: read('healthcheck-client.key') };
  return { authorities: read('ca.crt'), credentials };
}
