import type { ClientTls, Credentials, Env, Micros } from '../../sim/env.ts';
import { ClusterDefaults, Ports } from '../../api/ports.ts';
import { parseDuration } from '../../lib/duration.ts';
import { argvOf, parseFlags, type Flags } from '../../lib/flags.ts';
import { MINUTE, SECOND } from '../../lib/time.ts';
import type { AuthorizationMode } from './auth.ts';
import { hasFeature } from '../../api/features.ts';
import { imageRelease } from '../../api/releases.ts';

/** The command line: `{ "argv": ["--advertise-address=10.0.0.11", "--etcd-servers=https://127.0.0.1:2379", …] }` with upstream's flags. */
export interface Options {
  readonly advertiseAddress: string;
  readonly bindAddress: string;
  readonly securePort: number;
  /** `ip:port` of the members. The server tries the first one first. */
  readonly etcdServers: readonly string[];
  /** The server's own certificate. */
  readonly credentials: Credentials;
  /** The certificate for etcd, and the authority that must have signed etcd's. */
  readonly etcdTls: ClientTls;
  readonly serviceClusterIpRange: string;
  readonly nodePorts: { readonly from: number; readonly to: number };
  readonly compactionInterval: Micros;
  readonly requestTimeout: Micros;
  readonly minRequestTimeout: Micros;
  readonly eventTtlSeconds: number;
  readonly serviceAccountIssuer: string;
  /** Tokens for these audiences may use the API. */
  readonly apiAudiences: readonly string[];
  /** Accepts the tokens of new machines. */
  readonly bootstrapTokens: boolean;
  /** Texts of the files that the flags name; empty: there is none. */
  readonly serviceAccountKey: string;
  readonly clientCa: string;
  readonly requestHeaderCa: string;
  /** Common names of the proxies that may name a user in headers; none listed: every certificate of that authority may. */
  readonly requestHeaderNames: readonly string[];
  /** Shown to other API servers. */
  readonly proxyCredentials: Credentials;
  /** Connects to endpoints of other API servers, not to their Service. */
  readonly aggregatorRouting: boolean;
  /** Shown to kubelets. */
  readonly kubeletCredentials: Credentials;
  readonly authorizationModes: readonly AuthorizationMode[];
  /** Requests without credentials. `reset`: upstream refuses them together with the mode AlwaysAllow. */
  readonly anonymous: 'allowed' | 'refused' | 'reset';
  readonly allowPrivileged: boolean;
  /** Pods stay on a node with such a taint for this many seconds, unless they say otherwise. */
  readonly tolerationSeconds: { readonly notReady: number; readonly unreachable: number };
  /** Requests served at once: those that read, and those that write. */
  readonly maxRequestsInFlight: number;
  readonly maxMutatingRequestsInFlight: number;
  readonly priorityAndFairness: boolean;
  readonly audit: {
    readonly policyFile: string;
    /** `-`: the standard output. Empty: there is no log. */
    readonly path: string;
    /** Mebibytes. */
    readonly maxSize: number;
    /** Old files to keep. 0: all. */
    readonly maxBackup: number;
  };
  /** Empty: values are not encrypted. */
  readonly encryptionConfigFile: string;
  /** Admission plugins. */
  readonly enabledPlugins: readonly string[];
  readonly disabledPlugins: readonly string[];
  /** The path of the plugins' configuration; empty: they use defaults. */
  readonly admissionConfigFile: string;
}

export function parseOptions(env: Env): Options {
  const flags = parseFlags(argvOf(env.args));
  const fileOf = (flag: string): string => env.disk.read(flags.get(flag) ?? '') ?? '';
  const hasRetention = hasFeature(imageRelease(env), 'AuditLogRetention');
  const issuer = flags.get('service-account-issuer') ?? 'https://kubernetes.default.svc.cluster.local';
  const servers = flags.list('etcd-servers').map((server) => server.replace(/^https?:\/\//, '').replace(/\/$/, ''));
  return {
    advertiseAddress: flags.get('advertise-address') ?? env.ip,
    bindAddress: flags.get('bind-address') ?? '0.0.0.0',
    securePort: flags.int('secure-port', Ports.apiserver),
    credentials: { certificate: fileOf('tls-cert-file'), key: fileOf('tls-private-key-file') },
    etcdTls: {
      authorities: flags.get('etcd-cafile') === undefined ? undefined : fileOf('etcd-cafile'),
      credentials: { certificate: fileOf('etcd-certfile'), key: fileOf('etcd-keyfile') },
    },
    etcdServers: servers.length === 0 ? [`127.0.0.1:${Ports.etcdClient}`] : servers,
    serviceClusterIpRange: flags.get('service-cluster-ip-range') ?? ClusterDefaults.serviceCidr,
    nodePorts: parsePortRange(flags.get('service-node-port-range')) ?? ClusterDefaults.nodePortRange,
    compactionInterval: durationOf(flags.get('etcd-compaction-interval'), 5 * MINUTE),
    requestTimeout: durationOf(flags.get('request-timeout'), MINUTE),
    minRequestTimeout: flags.int('min-request-timeout', 1800) * SECOND,
    eventTtlSeconds: Math.floor(durationOf(flags.get('event-ttl'), 60 * MINUTE) / SECOND),
    serviceAccountIssuer: issuer,
    apiAudiences: flags.get('api-audiences') === undefined ? [issuer] : flags.list('api-audiences'),
    bootstrapTokens: flags.bool('enable-bootstrap-token-auth', false),
    serviceAccountKey: fileOf('service-account-signing-key-file'),
    clientCa: fileOf('client-ca-file'),
    requestHeaderCa: fileOf('requestheader-client-ca-file'),
    requestHeaderNames: flags.list('requestheader-allowed-names'),
    proxyCredentials: { certificate: fileOf('proxy-client-cert-file'), key: fileOf('proxy-client-key-file') },
    aggregatorRouting: flags.bool('enable-aggregator-routing', false),
    kubeletCredentials: { certificate: fileOf('kubelet-client-certificate'), key: fileOf('kubelet-client-key') },
    maxRequestsInFlight: flags.int('max-requests-inflight', 400),
    maxMutatingRequestsInFlight: flags.int('max-mutating-requests-inflight', 200),
    priorityAndFairness: flags.bool('enable-priority-and-fairness', true),
    audit: {
      policyFile: flags.get('audit-policy-file') ?? '',
      path: flags.get('audit-log-path') ?? '',
      maxSize: flags.int('audit-log-maxsize', 100) || (hasRetention ? Infinity : 100),
      maxBackup: flags.int('audit-log-maxbackup', hasRetention ? 100 : 0),
    },
    encryptionConfigFile: flags.get('encryption-provider-config') ?? '',
    enabledPlugins: flags.list('enable-admission-plugins'),
    disabledPlugins: flags.list('disable-admission-plugins'),
    admissionConfigFile: flags.get('admission-control-config-file') ?? '',
    authorizationModes: modesOf(flags),
    anonymous: anonymousOf(flags),
    allowPrivileged: flags.bool('allow-privileged', false),
    tolerationSeconds: {
      notReady: flags.int('default-not-ready-toleration-seconds', 300),
      unreachable: flags.int('default-unreachable-toleration-seconds', 300),
    },
  };
}

function durationOf(text: string | undefined, fallback: Micros): Micros {
  return text === undefined ? fallback : parseDuration(text);
}

function parsePortRange(text: string | undefined): { from: number; to: number } | undefined {
  const match = /^([0-9]+)-([0-9]+)$/.exec(text ?? '');
  return match === null ? undefined : { from: Number(match[1]), to: Number(match[2]) };
}

const MODES: readonly AuthorizationMode[] = ['AlwaysAllow', 'AlwaysDeny', 'Node', 'RBAC'];

function modesOf(flags: Flags): readonly AuthorizationMode[] {
  const names = flags.list('authorization-mode');
  return names.length === 0 ? ['AlwaysAllow'] : names.flatMap((name) => MODES.filter((mode) => mode === name));
}

/** A server without an authority for clients could serve nobody without anonymous requests, so it keeps them. */
function anonymousOf(flags: Flags): Options['anonymous'] {
  if (!flags.bool('anonymous-auth', true)) return 'refused';
  return modesOf(flags).includes('AlwaysAllow') && flags.get('client-ca-file') !== undefined ? 'reset' : 'allowed';
}
