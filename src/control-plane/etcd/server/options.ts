// etcd's flags. Source: server/embed/config.go
import { parseDuration } from '../../../lib/duration.ts';
import { parseFlags, type Flags } from '../../../lib/flags.ts';
import type { Address, JsonObject, Micros } from '../../../sim/env.ts';
import { MILLISECOND } from '../../../sim/env.ts';

export interface EtcdOptions {
  readonly name: string;
  readonly dataDir: string;
  readonly listenPeer: readonly Address[];
  readonly listenClient: readonly Address[];
  readonly listenMetrics: readonly Address[];
  /** They use TLS. */
  readonly metricsAreSecure: boolean;
  readonly advertisePeerUrls: readonly string[];
  readonly advertiseClientUrls: readonly string[];
  /** Peer URL by name of every member. */
  readonly initialCluster: ReadonlyMap<string, string>;
  /** Undefined means new. `kubeadm init` leaves the flag out. */
  readonly initialClusterState: string | undefined;
  /** The member removes all others from the cluster at its start. */
  readonly forceNewCluster: boolean;
  readonly clusterToken: string;
  readonly strictReconfigCheck: boolean;
  readonly maxLearners: number;
  /** Limit of the backend in bytes. Above it, etcd refuses writes. Infinity: no limit. */
  readonly quotaBackendBytes: number;
  readonly clientTls: Tls;
  readonly peerTls: Tls;
  readonly heartbeat: Micros;
  readonly election: Micros;
  /** Committed entries between two snapshots. */
  readonly snapshotCount: number;
  /** Entries that stay in memory behind a snapshot for slow followers. */
  readonly snapshotCatchupEntries: number;
  readonly watchProgressInterval: Micros;
  readonly maxRequestBytes: number;
  readonly preVote: boolean;
}

/** Paths of the certificates for clients or peers. */
export interface Tls {
  readonly certFile: string | undefined;
  readonly keyFile: string | undefined;
  readonly trustedCaFile: string | undefined;
  readonly clientCertAuth: boolean;
}

const PEER_URL = 'http://127.0.0.1:2380';
const DEFAULT_QUOTA = 2 * 1024 * 1024 * 1024;

/** `{ "argv": ["--name=…"] }`, or the flags as members: `{ "name": "…" }`. */
export function parseOptions(args: JsonObject): EtcdOptions {
  const { argv } = args;
  const words = Array.isArray(argv)
    ? argv.map(String)
    : Object.entries(args).map(([name, value]) => `--${name}=${String(value)}`);
  const given = parseFlags(words);
  const name = given.get('name') ?? 'default';
  const ownPeer = given.get('initial-advertise-peer-urls') ?? PEER_URL;
  const defaults = {
    'listen-client-urls': 'http://127.0.0.1:2379',
    'listen-peer-urls': PEER_URL,
    'initial-cluster': `${name}=${ownPeer}`,
  };
  const missing = Object.entries(defaults).filter(([flag]) => given.get(flag) === undefined);
  const flags = given.with(new Map(missing.map(([flag, value]) => [flag, [value]])));
  const clientUrls = flags.list('listen-client-urls');
  const members = flags.list('initial-cluster').map((member): [string, string] => {
    const at = member.indexOf('=');
    return [member.slice(0, at), member.slice(at + 1)];
  });
  const advertisedPeer = flags.list('initial-advertise-peer-urls');
  const own = members.find(([member]) => member === name);
  return {
    name,
    dataDir: flags.get('data-dir') ?? `${name}.etcd`,
    listenPeer: flags.list('listen-peer-urls').map(addressOf),
    listenClient: clientUrls.map(addressOf),
    listenMetrics: flags.list('listen-metrics-urls').map(addressOf),
    metricsAreSecure: flags.list('listen-metrics-urls').every((url) => url.startsWith('https:')),
    advertisePeerUrls: advertisedPeer.length > 0 ? advertisedPeer : own === undefined ? [] : [own[1]],
    advertiseClientUrls:
      flags.get('advertise-client-urls') === undefined ? clientUrls : flags.list('advertise-client-urls'),
    initialCluster: new Map(members),
    initialClusterState: flags.get('initial-cluster-state'),
    forceNewCluster: flags.bool('force-new-cluster', false),
    clusterToken: flags.get('initial-cluster-token') ?? 'etcd-cluster',
    strictReconfigCheck: flags.bool('strict-reconfig-check', true),
    maxLearners: flags.int('max-learners', 1),
    quotaBackendBytes: quotaOf(flags.int('quota-backend-bytes', 0)),
    clientTls: tlsOf(flags, ''),
    peerTls: tlsOf(flags, 'peer-'),
    heartbeat: flags.int('heartbeat-interval', 100) * MILLISECOND,
    election: flags.int('election-timeout', 1000) * MILLISECOND,
    snapshotCount: flags.int('snapshot-count', 10_000),
    snapshotCatchupEntries: flags.int('snapshot-catchup-entries', 5_000),
    watchProgressInterval: parseDuration(
      flags.get('watch-progress-notify-interval') ?? flags.get('experimental-watch-progress-notify-interval') ?? '10m',
    ),
    maxRequestBytes: flags.int('max-request-bytes', 1.5 * 1024 * 1024),
    preVote: flags.bool('pre-vote', true),
  };
}

/** 0 means the default, a negative number no limit. */
function quotaOf(bytes: number): number {
  if (bytes === 0) return DEFAULT_QUOTA;
  return bytes < 0 ? Number.POSITIVE_INFINITY : bytes;
}

function tlsOf(flags: Flags, prefix: string): Tls {
  return {
    certFile: flags.get(`${prefix}cert-file`) || undefined,
    keyFile: flags.get(`${prefix}key-file`) || undefined,
    trustedCaFile: flags.get(`${prefix}trusted-ca-file`) || undefined,
    clientCertAuth: flags.bool(`${prefix}client-cert-auth`, false),
  };
}

/** `https://10.0.0.11:2380` → `10.0.0.11:2380` */
export function addressOf(url: string): Address {
  const at = url.indexOf('://');
  return (at < 0 ? url : url.slice(at + 3)).replace(/\/$/, '');
}
