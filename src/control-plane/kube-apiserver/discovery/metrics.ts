// Models apiserver/pkg/endpoints/metrics. A scraper reads `/metrics`, so the page loads this module late.
import { componentMetrics } from '../../../client/component-metrics.ts';
import { metricsText, type MetricSample } from '../../../lib/metrics-text.ts';
import type { Server } from '../server.ts';
import { deprecationOf } from '../deprecation.ts';

const VERBS: Readonly<Record<string, string>> = { create: 'POST', update: 'PUT' };

export function metricsOf(server: Server): string {
  const { env, answered, registry } = server;
  const requests = [...answered].map(([key, value]): MetricSample => {
    const [code = '', verb = '', group = '', version = '', resource = '', subresource = '', scope = ''] =
      key.split(' ');
    const labels = { code, component: 'apiserver', dry_run: '', group, resource, scope, subresource };
    return { labels: { ...labels, verb: VERBS[verb] ?? verb.toUpperCase(), version }, value };
  });
  // The versions of a kind share their objects.
  const kinds = new Map(registry.all.map((each) => [`${each.kind.group}/${each.kind.plural}`, each]));
  const objects = [...kinds.values()]
    .filter(({ cached }) => cached)
    .map(({ kind, cache }): MetricSample => {
      const labels = { group: kind.group, resource: kind.plural };
      return { labels, value: [...cache.range(kind.storagePrefix)].length };
    });
  return metricsText([
    {
      name: 'apiserver_request_total',
      help: '[STABLE] Counter of apiserver requests broken out for each verb, dry run value, group, version, resource, scope, component, and HTTP response code.',
      type: 'counter',
      samples: requests,
    },
    {
      name: 'apiserver_requested_deprecated_apis',
      help: '[STABLE] Gauge of deprecated APIs that have been requested, broken out by API group, version, resource, subresource, and removed_release.',
      type: 'gauge',
      samples: deprecatedApis(server, requests),
    },
    {
      name: 'apiserver_resource_objects',
      help: '[ALPHA] Number of stored objects at the time of last check split by kind. In case of a fetching error, the value will be -1.',
      type: 'gauge',
      samples: objects,
    },
    ...componentMetrics(env),
  ]);
}

/** None of the deprecated APIs that are served has a release in which it will be removed. */
function deprecatedApis({ registry }: Server, requests: readonly MetricSample[]): MetricSample[] {
  const samples = new Map<string, MetricSample>();
  for (const request of requests) {
    const { code, group = '', version = '', resource = '', subresource = '' } = request.labels ?? {};
    const kind = registry.find(group, version, resource)?.kind;
    if (code === '401' || code === '403' || kind === undefined || deprecationOf(kind) === undefined) continue;
    const labels = { group, removed_release: '', resource, subresource, version };
    samples.set(JSON.stringify(labels), { labels, value: 1 });
  }
  return [...samples.values()];
}
