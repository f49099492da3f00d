import { unservedPath } from '../../client/unserved-path.ts';
import { imageRelease } from '../../api/releases.ts';
import { Ports } from '../../api/ports.ts';
import { argvOf, parseFlags, type Flags } from '../../lib/flags.ts';
import { uuidText } from '../../lib/uuid.ts';
import { logError, logInfo, logText } from '../../client/klog.ts';
import type { Client } from '../../client/client.ts';
import type { Informers } from '../../client/contract.ts';
import { checked } from '../../client/command-line/checked.ts';
import { electionOf, healthAddressOf, leaderFlags, limitsOf } from '../../client/command-line/leader-flags.ts';
import type { Settings } from '../../client/command-line/settings.ts';
import { hasServiceAccount, inClusterClient } from '../../client/component-client.ts';
import { recordedClient } from '../../client/recorded-client.ts';
import { serversOf, tlsIn } from '../../client/kube-config.ts';
import { createRestClient } from '../../client/rest-client.ts';
import { createEventRecorderV1 } from '../../client/events-v1.ts';
import { createInformers } from '../../client/informers.ts';
import { runLeaderElection } from '../../client/leader-election.ts';
import type { Env } from '../../sim/env.ts';
import { serveHttp } from '../../sim/net/http-server.ts';
import type { Exchange } from '../../sim/net/http.ts';
import { DEFAULT_PROFILE, ProfileError, type Profile } from './configuration/profile.ts';
import { createScheduler } from './scheduler.ts';

export const SETTINGS: Settings = {
  component: 'kube-scheduler',
  flags: `${leaderFlags('/etc/kubernetes/scheduler.conf')} config`,
  fields: `
    clientConnection.burst:count clientConnection.kubeconfig:file clientConnection.qps:rate leaderElection.leaderElect:bool
    leaderElection.leaseDuration:period leaderElection.renewDeadline:period leaderElection.resourceName
    leaderElection.resourceNamespace leaderElection.retryPeriod:period profiles.pluginConfig profiles.plugins
    profiles.schedulerName

    enableProfiling=false leaderElection.resourceLock=leases podInitialBackoffSeconds=1 podMaxBackoffSeconds=10`,
};

/** The scheduler. Several run, but only the holder of the Lease kube-system/kube-scheduler schedules. */
export const kubeScheduler = checked(SETTINGS, (env) => {
  const flags = parseFlags(argvOf(env.args));
  logInfo(env, 'server.go:175', 'Starting Kubernetes Scheduler', { version: imageRelease(env).gitVersion });
  const config = flags.get('config');
  if (config === undefined) return start(env, flags, [DEFAULT_PROFILE]);
  env.spawn(async () => {
    const { readConfiguration, withConfiguration } = await env.load(
      () => import('./configuration/read-configuration.ts'),
    );
    try {
      start(env, withConfiguration(flags, env.disk, config), readConfiguration(env.disk, config));
    } catch (error) {
      if (!(error instanceof ProfileError)) throw error;
      logError(env, 'run.go:72', 'command failed', error.message);
      env.exit(1);
    }
  });
});

function start(env: Env, flags: Flags, profiles: readonly Profile[]): void {
  const limits = limitsOf(flags, { qps: 50, burst: 100 });
  const userAgent = 'kube-scheduler';
  const kubeconfig = flags.get('kubeconfig');
  // A second scheduler usually runs as a Deployment, with a ServiceAccount instead of a kubeconfig file.
  const connection =
    kubeconfig === undefined && flags.get('master') === undefined && hasServiceAccount(env)
      ? inClusterClient(env, { userAgent })
      : createRestClient(env, { servers: serversOf(env.disk, flags), ...tlsIn(env.disk, kubeconfig), userAgent });
  if (kubeconfig !== undefined) env.trace({ type: 'servers', addresses: serversOf(env.disk, flags) });
  const createClient = (): Client => recordedClient(env, connection.withLimits(limits), 'scheduler');
  const client = createClient();
  const informers = createInformers(env, client);
  const recorderOf = (name: string) => createEventRecorderV1(env, createClient(), name);
  const scheduler = createScheduler(env, client, informers, recorderOf, profiles);
  serveHealth(env, healthAddressOf(flags, Ports.scheduler), informers);
  informers.start();
  if (!flags.bool('leader-elect', true)) {
    env.trace({ type: 'election.skipped' });
    return informers.whenSynced(() => scheduler.start());
  }
  runLeaderElection(env, createClient(), {
    ...electionOf(flags, 'kube-scheduler'),
    identity: `${env.host}_${uuidText(env.random.hex(32))}`,
    onStartedLeading: () => informers.whenSynced(() => scheduler.start()),
    onStoppedLeading: () => {
      logError(env, 'server.go:325', 'Leaderelection lost', undefined);
      env.exit(1);
    },
  });
}

const NOT_SYNCED =
  '[+]leaderElection ok\n[+]shutdown ok\n[-]sched-handler-sync failed: reason withheld\nreadyz check failed\n';

/** Once its caches have synced, a scheduler stays ready, even as a standby or without an API server. */
function serveHealth(env: Env, address: string, informers: Informers): void {
  let isSynced = false;
  informers.whenSynced(() => (isSynced = true));
  logText(env, 'I', 'secure_serving.go:211', `Serving securely on ${address}`);
  const answer = (exchange: Exchange): void => {
    const path = exchange.request.path.split('?')[0];
    if (path === '/readyz' && !isSynced) exchange.respond(500, NOT_SYNCED);
    else if (path === '/healthz' || path === '/livez' || path === '/readyz') exchange.respond(200, 'ok');
    else exchange.respond(...unservedPath(imageRelease(env), exchange.request.path));
  };
  serveHttp(env, address, answer, { tlsOnly: true });
}
