// One member of etcd, which stores the cluster's state. options.ts has its flags.
import { etcdVersion } from '../../../client/builds.ts';
import { checked } from '../../../client/command-line/checked.ts';
import { formatDuration } from '../../../lib/duration.ts';
import type { Env } from '../../../sim/env.ts';
import { serveHttp } from '../../../sim/net/http-server.ts';
import { serveClients } from './api.ts';
import { bootstrap, BootstrapError, type Bootstrapped } from './bootstrap.ts';
import { EtcdServer } from './etcd-server.ts';
import { LeaseApi } from './lease-api.ts';
import { log, type Fields } from './log.ts';
import { parseOptions, type EtcdOptions } from './options.ts';
import { reportVariables, SETTINGS } from './settings.ts';
import { loadIdentity, serverTls, type Identity } from './tls.ts';
import { WalError } from './wal.ts';
import { WatchStreams } from './watch-stream.ts';

export const etcd = checked(SETTINGS, (env) => {
  reportVariables(env);
  const options = parseOptions(env.args);
  log(env, 'info', 'embed/etcd.go:323', 'starting an etcd server', startFields(env, options));
  const identities = identitiesOf(env, options);
  if (identities === undefined) return;
  let server: EtcdServer | undefined;
  env.onSignal((signal) => {
    if (signal !== 'SIGTERM' && signal !== 'SIGINT') return;
    // A leader first transfers the leadership, as upstream's does.
    if (server === undefined) env.exit(0);
    else server.stop();
  });
  env.spawn(async () => {
    const from = await bootstrapOrEnd(env, options, identities.peer);
    if (from === undefined) return;
    server = new EtcdServer(env, options, from, identities.peer);
    serve(env, options, server, identities.client);
    server.start();
  });
});

function startFields(env: Env, options: EtcdOptions): Fields {
  return {
    'etcd-version': etcdVersion(env),
    name: options.name,
    'data-dir': options.dataDir,
    'heartbeat-interval': formatDuration(options.heartbeat),
    'election-timeout': formatDuration(options.election),
    'snapshot-count': options.snapshotCount,
    'initial-advertise-peer-urls': options.advertisePeerUrls,
    'advertise-client-urls': options.advertiseClientUrls,
    'initial-cluster': [...options.initialCluster].map(([name, url]) => `${name}=${url}`).join(','),
    'initial-cluster-state': options.initialClusterState,
    'pre-vote': options.preVote,
  };
}

function identitiesOf(env: Env, options: EtcdOptions): { client: Identity; peer: Identity } | undefined {
  try {
    return { client: loadIdentity(env.disk, options.clientTls), peer: loadIdentity(env.disk, options.peerTls) };
  } catch (error) {
    fail(env, error instanceof Error ? error.message : '');
    return undefined;
  }
}

async function bootstrapOrEnd(env: Env, options: EtcdOptions, peer: Identity): Promise<Bootstrapped | undefined> {
  try {
    return await bootstrap(env, options, peer);
  } catch (error) {
    // A member with a damaged log must not continue with the rest. The operator has to replace it.
    if (!(error instanceof BootstrapError) && !(error instanceof WalError)) throw error;
    fail(env, error.message);
    return undefined;
  }
}

function fail(env: Env, error: string): void {
  log(env, 'fatal', 'etcdmain/etcd.go:164', 'discovery failed', { error });
  env.exit(1);
}

/** The metrics addresses answer health checks without a certificate. */
function serve(env: Env, options: EtcdOptions, server: EtcdServer, identity: Identity): void {
  const streams = new WatchStreams(server);
  const leases = new LeaseApi(server, identity);
  const handle = serveClients(server, streams, leases);
  for (const [addresses, who] of [
    [options.listenClient, identity],
    [options.listenMetrics, options.metricsAreSecure ? { ...identity, clientCertAuth: false } : undefined],
  ] as const) {
    for (const address of addresses) {
      serveHttp(env, address, handle, {
        ...(who === undefined ? {} : serverTls(who)),
        protocol: 'etcd',
        refused(remote, error) {
          const fields = { 'remote-addr': remote, error };
          log(env, 'warn', 'embed/config_logging.go:188', 'rejected connection on client endpoint', fields);
        },
        error: (reason) => {
          fail(env, `listen tcp ${address}: bind: ${reason}`);
        },
      });
      log(env, 'info', 'embed/serve.go:275', 'serving client traffic securely', { traffic: 'grpc+http', address });
    }
  }
}
