// etcd and CoreDNS have their own version numbers, which come from their image's tag.
import { IMPLIED_VERSION, RELEASES } from '../api/releases.ts';
import type { Env } from '../sim/env.ts';

/** The Go version and commit of the releases that kubeadm installs. */
const BUILDS: Readonly<Record<string, { readonly goVersion: string; readonly commit: string }>> = {
  'coreDns 1.13.1': { goVersion: 'go1.25.2', commit: '1db4568' },
  'coreDns 1.14.2': { goVersion: 'go1.26.1', commit: 'dd1df4f' },
  'etcd 3.6.6': { goVersion: 'go1.24.10', commit: 'd2809cf' },
  'etcd 3.6.8': { goVersion: 'go1.24.13', commit: '4e814e2' },
};

export function buildOf(program: 'coreDns' | 'etcd', tag: unknown) {
  const version = typeof tag === 'string' && tag !== '' ? tag.replace(/^v/, '') : RELEASES[IMPLIED_VERSION][program];
  return { version, goVersion: 'unknown', commit: 'unknown', ...BUILDS[`${program} ${version}`] };
}

export const etcdVersion = ({ args }: Pick<Env, 'args'>): string => buildOf('etcd', args['version']).version;

export function coreDnsBanner(tag: unknown): string {
  const { version, goVersion, commit } = buildOf('coreDns', tag);
  return `CoreDNS-${version}\nlinux/amd64, ${goVersion}, ${commit}\n`;
}
