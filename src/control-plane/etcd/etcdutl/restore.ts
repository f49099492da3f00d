// Creates the data directory of a new cluster from a snapshot. Models etcdutl/snapshot/v3_snapshot.go
import type { Member } from '../../../api/protocols/etcd.ts';
import type { Snapshot } from '../../../api/protocols/etcd-snapshot.ts';
import type { Flags } from '../../../lib/flags.ts';
import { sortBy } from '../../../lib/order.ts';
import type { Env } from '../../../sim/env.ts';
import { configurationOf } from '../raft/quorum.ts';
import { identify } from '../server/identity.ts';
import { restoredImage } from '../server/keyspace.ts';
import type { EtcdOptions } from '../server/options.ts';
import { Storage, type Files } from '../server/storage.ts';

export class EtcdutlError extends Error {}

export interface Restored {
  readonly dataDir: string;
  readonly walDir: string;
  readonly snapDir: string;
  readonly clusterId: string;
  readonly members: readonly Member[];
}

export function restore(env: Env, { image }: Snapshot, flags: Flags, pathOf: (path: string) => string): Restored {
  const name = flags.get('name') ?? 'default';
  const dataDir = flags.get('data-dir') ?? `${name}.etcd`;
  const path = pathOf(dataDir);
  // An empty directory has only its marker file.
  if (env.disk.list(`${path}/`).some((file) => file !== `${path}/.dir`))
    throw new EtcdutlError(`data-dir "${dataDir}" not empty or could not be read`);
  const peers = peersOf(flags);
  checkName(flags, name, peers);
  const clusterToken = flags.get('initial-cluster-token') ?? 'etcd-cluster';
  const member = { name, dataDir: path, initialCluster: peers, clusterToken };
  const cluster = writeDataDirectory(env.disk, image, member, bumpOf(flags));
  return { dataDir, walDir: `${dataDir}/member/wal`, snapDir: `${dataDir}/member/snap`, ...cluster };
}

type NewMember = Pick<EtcdOptions, 'name' | 'dataDir' | 'initialCluster' | 'clusterToken'>;

/** The files that a restore leaves on a machine, by path. */
export function dataDirectoryFiles(image: string, member: NewMember): Record<string, string> {
  const files = new Map<string, string>();
  const write = (path: string, text: string): boolean => files.set(path, text).has(path);
  const disk: Files = {
    read: (path) => files.get(path),
    write,
    append: (path, text) => write(path, (files.get(path) ?? '') + text),
    list: (prefix) => [...files.keys()].filter((path) => path.startsWith(prefix)),
    remove: (path) => files.delete(path),
  };
  writeDataDirectory(disk, image, member, 0);
  return Object.fromEntries(files);
}

function writeDataDirectory(
  disk: Files,
  image: string,
  { name, dataDir, initialCluster: peers, clusterToken }: NewMember,
  bump: number,
): Pick<Restored, 'clusterId' | 'members'> {
  const { clusterId, memberIds } = identify(peers, clusterToken);
  const members = sortBy(
    [...peers].map(([each, url]): Member => {
      return { id: memberIds.get(each) ?? '', name: each, peerUrls: [url], clientUrls: [], isLearner: false };
    }),
    ({ id }) => id.padStart(16, '0'),
  );
  const ids = members.map(({ id }) => id);
  const storage = new Storage(disk, dataDir);
  storage.load();
  storage.create({ memberId: memberIds.get(name) ?? '', clusterId });
  // The log adds each member with an entry of term 1, after the entries that wrote the keys.
  storage.save({ term: 1, vote: ids[0] ?? '', commit: ids.length }, []);
  const data = restoredImage(image, { members, removed: [] }, bump);
  const snapshot = { index: ids.length, term: 1, configuration: configurationOf(ids), data };
  storage.saveSnapshot(snapshot, []);
  storage.forgetOld(snapshot);
  return { clusterId, members };
}

function peersOf(flags: Flags): Map<string, string> {
  const members = flags.list('initial-cluster');
  if (members.length === 0) return new Map([['default', 'http://localhost:2380']]);
  return new Map(
    members.map((member): [string, string] => {
      const at = member.indexOf('=');
      return [member.slice(0, at), member.slice(at + 1)];
    }),
  );
}

function checkName(flags: Flags, name: string, peers: ReadonlyMap<string, string>): void {
  const url = peers.get(name);
  if (url === undefined)
    throw new EtcdutlError(`couldn't find local name "${name}" in the initial cluster configuration`);
  const advertised = flags.get('initial-advertise-peer-urls') ?? 'http://localhost:2380';
  if (advertised !== url)
    throw new EtcdutlError(
      `--initial-cluster has ${name}=${url} but missing from --initial-advertise-peer-urls=${advertised}`,
    );
}

/** Increases all revisions, so that clients never see an old revision again with new content. */
function bumpOf(flags: Flags): number {
  const bump = flags.int('bump-revision', 0);
  const mark = flags.bool('mark-compacted', false);
  if (bump > 0 && !mark) throw new EtcdutlError('--mark-compacted required if --bump-revision');
  if (mark && bump === 0) throw new EtcdutlError('--bump-revision required if --mark-compacted');
  return bump;
}
