import { imageRelease } from '../../api/releases.ts';
import { TAINT_TO_BE_DELETED } from '../../api/taints.ts';
import type { Node } from '../../api/types.gen.ts';
import { checked } from '../../client/command-line/checked.ts';
import { clientWithConfig } from '../../client/component-client.ts';
import { createInformer } from '../../client/create-informer.ts';
import { createInformers } from '../../client/informers.ts';
import { EndpointSlices, Nodes, Services } from '../../client/resources.ts';
import { logError, logInfo } from '../../client/klog.ts';
import { argvOf, parseFlags } from '../../lib/flags.ts';
import { deepEqual } from '../../lib/json.ts';
import { readYaml } from '../../lib/yaml/index.ts';
import { MINUTE, SECOND, type Env, type Micros } from '../../sim/env.ts';
import { readConfig, SETTINGS } from './config.ts';
import { CANARY, changesOf, ruleSet, type RuleSet } from './rules.ts';
import { HealthChecks } from './health-checks.ts';
import { servicePorts } from './service-ports.ts';
import { emptyStatistics, FAMILY, serveStatus } from './status.ts';

const OPEN_NODE_PORTS =
  'nodePortAddresses is unset; NodePort connections will be accepted on all local IPs. Consider using `--nodeport-addresses primary`';
const LOCAL_NODE_PORTS =
  'Setting route_localnet=1 to allow node-ports on localhost; to change this either disable iptables.localhostNodePorts (--iptables-localhost-nodeports) or set nodePortAddresses (--nodeport-addresses) to filter loopback addresses';
const FULL_SYNC_PERIOD: Micros = 60 * MINUTE;

/**
 * Writes the node's network rules for Services. Models pkg/proxy/iptables. It writes changes at most once a second, and all rules at its
 * start, every hour, and within 30 s after somebody removed its chains.
 */
export const kubeProxy = checked(SETTINGS, start, readYaml);

function start(env: Env): void {
  const flags = parseFlags(argvOf(env.args));
  const node = flags.get('hostname-override') ?? env.host;
  const config = readConfig(env.disk, flags.get('config') ?? '');
  if ('error' in config) {
    logError(env, 'run.go:72', 'command failed', `failed complete: ${config.error}`);
    return env.exit(1);
  }
  const { clusterCidr, kubeconfig, minSyncPeriod, syncPeriod } = config;
  const client = clientWithConfig(env, kubeconfig, { userAgent: 'kube-proxy', limits: { qps: 5, burst: 10 } });
  const informers = createInformers(env, client);
  const self = createInformer<Node>(env, client, Nodes, { fieldSelector: `metadata.name=${node}` });
  const services = informers.for(Services);
  const slices = informers.for(EndpointSlices);

  const statistics = emptyStatistics();
  const checks = new HealthChecks(env);
  const zone = (): string => self.get(node)?.metadata.labels?.['topology.kubernetes.io/zone'] ?? '';
  let written: RuleSet | undefined;
  let lastFull: Micros = 0;
  let needFull = true;
  let syncing = false;
  let wanted = false;
  let lastSync: Micros | undefined;

  function sync(): void {
    syncing = true;
    wanted = false;
    const started = env.uptime();
    lastSync = started;
    env.net.save((tables) => {
      const ports = servicePorts(services.list(), slices.list(), { node, zone: zone() });
      const rules = ruleSet(ports, clusterCidr);
      const full = needFull || written === undefined || env.uptime() - lastFull >= FULL_SYNC_PERIOD;
      const changed = full ? undefined : changedPorts(written, rules);
      const changes = changesOf({ rules, changed, stale: staleChains(written, rules) }, tables);
      env.net.restore(changes);
      checks.update(services.list(), ports);
      Object.assign(statistics, { syncedAt: env.now(), rules, ports, written: changes });
      const took = (env.uptime() - started) / SECOND;
      statistics.durations.all.observe(took, FAMILY);
      statistics.durations[full ? 'full' : 'partial'].observe(took, FAMILY);
      if (full) lastFull = env.uptime();
      needFull = false;
      written = rules;
      syncing = false;
      env.trace({
        type: 'proxy.sync',
        node,
        full,
        services: ports.length,
        endpoints: ports.reduce((sum, port) => sum + port.endpoints.cluster.length, 0),
      });
      if (wanted) {
        wanted = false;
        request();
      }
    });
  }

  /** Syncs now or one second after the last sync (async.BoundedFrequencyRunner). */
  function request(): void {
    statistics.queuedAt = env.now();
    if (wanted && !syncing) return;
    wanted = true;
    if (syncing) return;
    const wait = lastSync === undefined ? 0 : lastSync + minSyncPeriod - env.uptime();
    if (wait <= 0) sync();
    else env.after(wait, sync);
  }

  function monitor(): void {
    env.after(syncPeriod, () => {
      env.net.save((tables) => {
        if (tables['nat']?.[CANARY] === undefined || tables['filter']?.[CANARY] === undefined) needFull = true;
        request();
      });
      monitor();
    });
  }

  serveStatus(env, statistics);
  informers.start();
  self.start();
  const waits = (controller: string): void =>
    logInfo(env, 'shared_informer.go:349', 'Waiting for caches to sync', { controller });
  const synced = (controller: string): void =>
    logInfo(env, 'shared_informer.go:356', 'Caches are synced', { controller });
  waits('node informer cache');
  self.whenSynced(() => {
    synced('node informer cache');
    logInfo(env, 'server.go:219', 'Successfully retrieved NodeIPs', { NodeIPs: [env.ip] });
    logError(env, 'server.go:256', 'Kube-proxy configuration may be incomplete or incorrect', OPEN_NODE_PORTS);
    logInfo(env, 'server_linux.go:132', 'Using iptables Proxier');
    logInfo(env, 'proxier.go:242', LOCAL_NODE_PORTS, { ipFamily: 'IPv4' });
    logInfo(env, 'server.go:527', 'Version info', { version: imageRelease(env).gitVersion });
    for (const [line, kind] of [
      [200, 'service'],
      [106, 'endpoint slice'],
      [309, 'node'],
    ] as const) {
      logInfo(env, `config.go:${line}`, `Starting ${kind} config controller`);
      waits(`${kind} config`);
    }
    informers.whenSynced(() => {
      for (const kind of ['node', 'service', 'endpoint slice']) synced(`${kind} config`);
    });
  });
  informers.whenSynced(() => {
    request();
    services.onChange(() => {
      statistics.serviceChanges++;
      request();
    });
    slices.onChange(() => {
      statistics.endpointChanges++;
      request();
    });
    let before = zone();
    self.onChange((object) => {
      statistics.nodeEligible = object?.spec.taints?.some(({ key }) => key === TAINT_TO_BE_DELETED) !== true;
      if (zone() === before) return;
      before = zone();
      request();
    });
    monitor();
  });
}

function changedPorts(before: RuleSet | undefined, now: RuleSet): ReadonlySet<string> {
  const changed = new Set<string>();
  for (const [key, chains] of now.byPort) {
    if (!deepEqual(before?.byPort.get(key), chains)) changed.add(key);
  }
  return changed;
}

/** A port's chains have its name's hash in their names, so no other port has them. */
function staleChains(before: RuleSet | undefined, now: RuleSet): string[] {
  const stale: string[] = [];
  for (const [key, chains] of before?.byPort ?? []) {
    const kept = now.byPort.get(key);
    if (kept === chains) continue;
    for (const name of Object.keys(chains)) if (kept?.[name] === undefined) stale.push(name);
  }
  return stale;
}
