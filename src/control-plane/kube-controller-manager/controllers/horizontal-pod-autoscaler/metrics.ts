// Asks the metrics APIs. Models pkg/controller/podautoscaler/metrics/client.go.
import { quantityMilliValue } from '../../../../api/quantity.ts';
import type { Client } from '../../../../client/client.ts';
import { ApiError } from '../../../../client/client.ts';
import { errorText } from '../../../../client/request-failure.ts';
import { errorOf } from '../../../../client/response-error.ts';
import { parseDuration } from '../../../../lib/duration.ts';
import { isObject, readJson } from '../../../../lib/json.ts';
import { parseTime } from '../../../../lib/time.ts';
import { RpcFailure } from '../../../../sim/net/http.ts';
import { MetricError, type Usage, type Usages } from './calculator.ts';

const POD_METRICS = { group: 'metrics.k8s.io', plural: 'pods' };

interface PodMetrics {
  readonly metadata: { readonly name: string };
  readonly timestamp: string;
  readonly window: string;
  readonly containers: readonly { readonly name: string; readonly usage: Readonly<Record<string, string>> }[];
}

export async function usagesOf(
  client: Client,
  namespace: string,
  selector: string,
  resource: string,
  container: string,
): Promise<Usages> {
  const items = await listOf(client, namespace, selector, resource);
  if (items.length === 0)
    throw new MetricError(
      `unable to get metrics for resource ${resource}: no metrics returned from resource metrics API`,
    );
  return new Map(items.flatMap((item) => entryOf(item, resource, container)));
}

async function listOf(
  client: Client,
  namespace: string,
  selector: string,
  resource: string,
): Promise<readonly PodMetrics[]> {
  const path = `/apis/metrics.k8s.io/v1beta1/namespaces/${namespace}/pods?labelSelector=${encodeURIComponent(selector)}`;
  try {
    const response = await client.raw({ method: 'GET', path });
    if (response.status !== 200) throw errorOf(response, 'get', POD_METRICS);
    const answer = readJson(response.body);
    return isObject(answer) && Array.isArray(answer['items']) ? (answer['items'] as readonly PodMetrics[]) : [];
  } catch (error) {
    if (!(error instanceof ApiError) && !(error instanceof RpcFailure)) throw error;
    throw new MetricError(
      `unable to get metrics for resource ${resource}: unable to fetch metrics from resource metrics API: ${errorText(error)}`,
    );
  }
}

function entryOf(item: PodMetrics, resource: string, container: string): [string, Usage][] {
  const counted = item.containers.filter(({ name }) => container === '' || name === container);
  const amounts = counted.map(({ usage }) => usage[resource]);
  if (counted.length === 0 || amounts.includes(undefined)) return [];
  const value = amounts.reduce((sum, amount) => sum + quantityMilliValue(amount ?? '0'), 0);
  return [[item.metadata.name, { value, at: parseTime(item.timestamp) ?? 0, window: parseDuration(item.window) }]];
}
