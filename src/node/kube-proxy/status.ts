import { imageRelease } from '../../api/releases.ts';
import { unservedPath } from '../../client/unserved-path.ts';
import { Ports } from '../../api/ports.ts';
import { Histogram, metricsText, type MetricFamily } from '../../lib/metrics-text.ts';
import { formatTime } from '../../lib/time.ts';
import { MINUTE, SECOND, type Env, type Micros, type TableChanges } from '../../sim/env.ts';
import { serveHttp } from '../../sim/net/http-server.ts';
import type { RuleSet } from './rules.ts';
import type { ServicePort } from './service-ports.ts';

/** What kube-proxy has done, for its metrics. */
export interface Statistics {
  /** The cluster wants this node to receive connections from load balancers. */
  nodeEligible: boolean;
  syncedAt: Micros | undefined;
  queuedAt: Micros | undefined;
  serviceChanges: number;
  endpointChanges: number;
  rules: RuleSet | undefined;
  ports: readonly ServicePort[];
  written: TableChanges;
  readonly durations: { readonly all: Histogram; readonly full: Histogram; readonly partial: Histogram };
}

/** 1 ms, doubled 14 times. */
const DURATION_BOUNDS = Array.from({ length: 15 }, (_, index) => (1 << index) / 1_000);
const durations = (): Histogram => new Histogram(DURATION_BOUNDS);

export const emptyStatistics = (): Statistics => ({
  nodeEligible: true,
  syncedAt: undefined,
  queuedAt: undefined,
  serviceChanges: 0,
  endpointChanges: 0,
  rules: undefined,
  ports: [],
  written: {},
  durations: { all: durations(), full: durations(), partial: durations() },
});

/** A node is unhealthy if a change has waited for so long. */
const UNHEALTHY_AFTER: Micros = MINUTE;

/** `/healthz` for everybody, and `/metrics` and `/proxyMode` for programs on the node. Models pkg/proxy/healthcheck and cmd/kube-proxy. */
export function serveStatus(env: Env, statistics: Statistics): void {
  serveHttp(env, `0.0.0.0:${Ports.kubeProxyHealthz}`, ({ request, respond }) => {
    const asksNode = /^\/healthz(\?|$)/.test(request.path);
    if (!asksNode && !/^\/livez(\?|$)/.test(request.path)) return respond(404, '404 page not found\n');
    const { syncedAt, queuedAt, nodeEligible } = statistics;
    const now = formatTime(env.now());
    const waits = queuedAt !== undefined && (syncedAt ?? 0) < queuedAt;
    const healthy = !waits || env.now() - queuedAt < UNHEALTHY_AFTER;
    const last = syncedAt === undefined ? now : formatTime(syncedAt);
    const body = {
      lastUpdated: healthy ? now : last,
      currentTime: now,
      ...(asksNode ? { nodeEligible } : {}),
      healthy,
      status: { IPv4: { lastUpdated: last, healthy } },
    };
    const headers = { 'content-type': 'application/json', 'x-content-type-options': 'nosniff' };
    respond(healthy && (nodeEligible || !asksNode) ? 200 : 503, JSON.stringify(body), headers);
  });
  serveHttp(env, `127.0.0.1:${Ports.kubeProxyMetrics}`, ({ request, respond }) => {
    if (request.path === '/proxyMode') respond(200, 'iptables');
    else if (request.path === '/healthz') respond(200, 'ok');
    else if (request.path === '/metrics') respond(200, metricsText(families(statistics)));
    else respond(...unservedPath(imageRelease(env), request.path));
  });
}

export const FAMILY = { ip_family: 'IPv4' };

function families({
  syncedAt,
  queuedAt,
  ports,
  rules,
  written,
  durations,
  ...changes
}: Statistics): readonly MetricFamily[] {
  const time = (at: Micros | undefined) => (at === undefined ? [] : [{ labels: FAMILY, value: at / SECOND }]);
  const owned = { filter: { ...rules?.always.filter }, nat: { ...rules?.always.nat } };
  for (const chains of rules?.byPort.values() ?? []) Object.assign(owned.nat, chains);
  const perTable = (tables: TableChanges) =>
    ['filter', 'nat'].map((table) => ({ labels: { table, ...FAMILY }, value: countRules(tables[table] ?? {}) }));
  const without = (policy: 'internal' | 'external') => ({
    labels: { traffic_policy: policy, ...FAMILY },
    value: ports.filter(
      (port) =>
        (policy === 'internal' ? port.internalLocal : port.externalLocal) &&
        port.endpoints.any &&
        port.endpoints.local.length === 0,
    ).length,
  });
  const duration = (part: string, text: string, histogram: Histogram): MetricFamily => ({
    name: `kubeproxy_sync_${part}proxy_rules_duration_seconds`,
    type: 'histogram',
    help: `[ALPHA] SyncProxyRules latency in seconds${text}`,
    samples: histogram.samples(),
  });
  const waiting = queuedAt !== undefined && (syncedAt ?? 0) < queuedAt ? 1 : 0;
  const family = (name: string, type: MetricFamily['type'], help: string, samples: MetricFamily['samples']) => ({
    name: `kubeproxy_sync_proxy_rules_${name}`,
    type,
    help: `[ALPHA] ${help}`,
    samples,
  });
  return [
    family('last_timestamp_seconds', 'gauge', 'The last time proxy rules were successfully synced', time(syncedAt)),
    family('last_queued_timestamp_seconds', 'gauge', 'The last time a sync of proxy rules was queued', time(queuedAt)),
    family('service_changes_total', 'counter', 'Cumulative proxy rules Service changes', [
      { value: changes.serviceChanges },
    ]),
    family('service_changes_pending', 'gauge', 'Pending proxy rules Service changes', [{ value: waiting }]),
    family('endpoint_changes_pending', 'gauge', 'Pending proxy rules Endpoint changes', [{ value: waiting }]),
    duration('', '', durations.all),
    duration('full_', ' for full resyncs', durations.full),
    duration('partial_', ' for partial resyncs', durations.partial),
    family('endpoint_changes_total', 'counter', 'Cumulative proxy rules Endpoint changes', [
      { value: changes.endpointChanges },
    ]),
    family('iptables_total', 'gauge', 'Total number of iptables rules owned by kube-proxy', perTable(owned)),
    family('iptables_last', 'gauge', 'Number of iptables rules written by kube-proxy in last sync', perTable(written)),
    family('no_local_endpoints_total', 'gauge', 'Number of services with a Local traffic policy and no endpoints', [
      without('external'),
      without('internal'),
    ]),
  ];
}

function countRules(chains: TableChanges[string]): number {
  return Object.values(chains).reduce(
    (sum, chain) => sum + (chain !== null && 'rules' in chain ? chain.rules.length : 0),
    0,
  );
}
