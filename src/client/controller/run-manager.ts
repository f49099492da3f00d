import { unservedPath } from '../unserved-path.ts';
import { imageRelease } from '../../api/releases.ts';
import { argvOf, parseFlags } from '../../lib/flags.ts';
import type { Flags } from '../../lib/flags.ts';
import { uuidText } from '../../lib/uuid.ts';
import type { Env, Micros } from '../../sim/env.ts';
import { serveHttp } from '../../sim/net/http-server.ts';
import type { Exchange } from '../../sim/net/http.ts';
import { electionOf, healthAddressOf, limitsOf } from '../command-line/leader-flags.ts';
import { reportIgnored } from '../command-line/settings.ts';
import { hasServiceAccount, inClusterConnection } from '../component-client.ts';
import type { EventRecorder, Limits, RestClient } from '../contract.ts';
import { createEventRecorder } from '../events.ts';
import { createInformers } from '../informers.ts';
import { logError, logInfo, logText } from '../klog.ts';
import { connectionIn, serversOf } from '../kube-config.ts';
import { runLeaderElection } from '../leader-election.ts';
import { recordedClient } from '../recorded-client.ts';
import { createRestClient } from '../rest-client.ts';
import { clientOfAccount } from './account-clients.ts';
import { createCache } from './cache.ts';
import { chooseControllers } from './controller-choice.ts';
import type { ControllerProgram } from './controller.ts';

/** A program that runs controllers while it is the leader. */
export interface ControllerManager {
  /** Also the name of its lease. */
  readonly name: string;
  /** Default of --secure-port. */
  readonly port: number;
  readonly controllers: readonly ControllerProgram[];
  /** Service accounts whose name differs from their controller's. */
  readonly accounts: Readonly<Record<string, string>>;
}

/** Models k8s.io/controller-manager, which kube-controller-manager and cloud-controller-manager share. */
export function runControllerManager(env: Env, manager: ControllerManager): void {
  const { name, controllers } = manager;
  const flags = parseFlags(argvOf(env.args));
  logInfo(env, 'controllermanager.go:189', 'Starting', { version: imageRelease(env).gitVersion });
  const limits = limitsOf(flags, { qps: 20, burst: 30 });
  const election = electionOf(flags, name);
  const { enabled, unknown } = chooseControllers(controllers, flags.list('controllers'));
  for (const item of unknown)
    reportIgnored(env, { component: name }, `"${item}" in --controllers`, 'Kubarium has no such controller.');
  const { client, elector, anonymous } = createClients(
    env,
    flags,
    { userAgent: name, limits },
    election.renewDeadline / 2,
  );
  const informers = createInformers(env, client);
  const cache = createCache(informers);
  serveHealth(env, flags, manager.port);

  /** Each controller has a client with limits of its own, for its events too. */
  function start(controller: ControllerProgram, account: RestClient): void {
    const own = account.withLimits(controller.limits?.(limits) ?? limits);
    const recorder = (component: string): EventRecorder => createEventRecorder(env, own, { component });
    controller.start({ env, client: recordedClient(env, own, controller.name), informers, cache, flags, recorder });
    logInfo(env, 'controllermanager.go:778', 'Started controller', { controller: controller.name });
  }

  function run(): void {
    if (flags.bool('use-service-account-credentials', false)) return env.spawn(runAsAccounts);
    for (const controller of enabled) start(controller, client);
    informers.start();
  }

  /** Each controller has the permissions of its own service account. */
  async function runAsAccounts(): Promise<void> {
    const owner = client.withLimits(limits);
    const clients = enabled.map((controller) =>
      controller.asManager === true
        ? undefined
        : clientOfAccount(env, owner, anonymous, manager.accounts[controller.name] ?? controller.name),
    );
    for (const [index, controller] of enabled.entries()) start(controller, (await clients[index]) ?? client);
    informers.start();
  }
  if (!flags.bool('leader-elect', true)) {
    env.trace({ type: 'election.skipped' });
    return run();
  }
  runLeaderElection(env, elector, {
    ...election,
    identity: `${env.host}_${uuid(env)}`,
    recorder: createEventRecorder(env, client, { component: name }),
    onStartedLeading: run,
    onStoppedLeading() {
      logError(env, 'controllermanager.go:368', 'leaderelection lost', undefined);
      env.exit(1);
    },
  });
}

/** Without a kubeconfig file, as in a DaemonSet, the manager acts as its Pod's ServiceAccount. */
function createClients(
  env: Env,
  flags: Flags,
  options: { userAgent: string; limits: Limits },
  electionTimeout: Micros,
) {
  const isInCluster =
    flags.get('kubeconfig') === undefined && flags.get('master') === undefined && hasServiceAccount(env);
  const { server, tls, tokenFile } = isInCluster
    ? inClusterConnection(env)
    : connectionIn(env.disk, flags.get('kubeconfig'));
  const servers = isInCluster ? [server] : serversOf(env.disk, flags);
  env.trace({ type: 'servers', addresses: servers });
  const anyone = { ...options, servers, authorities: tls.authorities };
  const authenticated = (extra?: { timeout: Micros }): RestClient => {
    const client = createRestClient(env, { ...anyone, credentials: tls.credentials, ...extra });
    return tokenFile === undefined ? client : client.withToken(() => env.disk.read(tokenFile) ?? '');
  };
  return {
    client: authenticated(),
    elector: authenticated({ timeout: electionTimeout }),
    anonymous: createRestClient(env, anyone),
  };
}

function serveHealth(env: Env, flags: Flags, port: number): void {
  const address = healthAddressOf(flags, port);
  logText(env, 'I', 'secure_serving.go:211', `Serving securely on ${address}`);
  const answer = (exchange: Exchange): void => {
    const path = exchange.request.path.split('?')[0] ?? '';
    if (path === '/healthz' || path === '/livez' || path === '/readyz') exchange.respond(200, 'ok');
    else exchange.respond(...unservedPath(imageRelease(env), path, '404 page not found'));
  };
  serveHttp(env, address, answer, { tlsOnly: true });
}

function uuid(env: Env): string {
  const digits = env.random.hex(32);
  const variant = '89ab'[env.random.below(4)] ?? '8';
  return uuidText(`${digits.slice(0, 12)}4${digits.slice(13, 16)}${variant}${digits.slice(17)}`);
}
