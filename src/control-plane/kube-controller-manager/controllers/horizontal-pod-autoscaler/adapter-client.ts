// Asks the APIs of metrics that an adapter serves. Models k8s.io/metrics/pkg/client/{custom_metrics,external_metrics}.
import { isQuantity, quantityMilliValue } from '../../../../api/quantity.ts';
import type { CrossVersionObjectReference, MetricIdentifier } from '../../../../api/types.gen.ts';
import { ApiError, type Client } from '../../../../client/client.ts';
import { errorText } from '../../../../client/request-failure.ts';
import { errorOf } from '../../../../client/response-error.ts';
import { formatSelector, labelSelector } from '../../../../api/selector.ts';
import { isObject, readJson } from '../../../../lib/json.ts';
import { parseTime } from '../../../../lib/time.ts';
import { SECOND } from '../../../../sim/env.ts';
import { RpcFailure } from '../../../../sim/net/http.ts';
import { MetricError, type Usages } from './calculator.ts';

const CUSTOM = 'custom.metrics.k8s.io';
const EXTERNAL = 'external.metrics.k8s.io';

interface MetricValue {
  readonly describedObject?: { readonly name: string };
  readonly timestamp?: string;
  readonly windowSeconds?: number;
  readonly value: string;
}

async function read(client: Client, path: string, group: string, plural: string): Promise<string> {
  const response = await client.raw({ method: 'GET', path });
  if (response.status !== 200) throw errorOf(response, 'get', { group, plural });
  return response.body;
}

/** Anybody can install an adapter, so its answer may have any form. */
function valuesIn(body: string): readonly MetricValue[] | undefined {
  const answer = readJson(body);
  const items: unknown = isObject(answer) ? answer['items'] : undefined;
  const isValue = (item: unknown): item is MetricValue => isObject(item) && isQuantity(String(item['value']));
  return Array.isArray(items) && items.every(isValue) ? items : undefined;
}

/** Throws MetricError if the API did not answer with a list. */
async function readValues(api: 'custom' | 'external', ask: () => Promise<string>): Promise<readonly MetricValue[]> {
  const failed = (reason: string): MetricError =>
    new MetricError(`unable to fetch metrics from ${api} metrics API: ${reason}`);
  let body: string;
  try {
    body = await ask();
  } catch (error) {
    if (!(error instanceof ApiError) && !(error instanceof RpcFailure)) throw error;
    throw failed(errorText(error));
  }
  const values = valuesIn(body);
  if (values === undefined) throw failed("couldn't get version/kind; json parse error");
  if (values.length === 0) throw new MetricError(`no metrics returned from ${api} metrics API`);
  return values;
}

/** `where`: the part of the path between the API's version and the metric. `pods`: a selector. */
async function customValues(
  client: Client,
  where: string,
  { name, selector }: MetricIdentifier,
  pods = '',
): Promise<readonly MetricValue[]> {
  return readValues('custom', async () => {
    const group = await client.raw({ method: 'GET', path: `/apis/${CUSTOM}` });
    if (group.status !== 200)
      throw new MetricError(
        `unable to fetch metrics from custom metrics API: no custom metrics API (${CUSTOM}) registered`,
      );
    const { preferredVersion } = JSON.parse(group.body) as {
      readonly preferredVersion: { readonly groupVersion: string };
    };
    const query = new URLSearchParams({
      ...(pods === '' ? {} : { labelSelector: pods }),
      ...(selector === undefined ? {} : { metricLabelSelector: formatSelector(labelSelector(selector)) }),
    }).toString();
    const path = `/apis/${preferredVersion.groupVersion}/${where}/${name}${query === '' ? '' : `?${query}`}`;
    return read(client, path, CUSTOM, 'pods');
  });
}

/** The metric of each pod that the selector matches. */
export async function podValues(
  client: Client,
  namespace: string,
  metric: MetricIdentifier,
  selector: string,
): Promise<Usages> {
  const items = await customValues(client, `namespaces/${namespace}/pods/*`, metric, selector);
  return new Map(
    items.map(({ describedObject, value, timestamp = '', windowSeconds = 60 }) => [
      describedObject?.name ?? '',
      { value: quantityMilliValue(value), at: parseTime(timestamp) ?? 0, window: windowSeconds * SECOND },
    ]),
  );
}

/** Thousandths. `plural`: the object's resource with its group. */
export async function objectValue(
  client: Client,
  namespace: string,
  metric: MetricIdentifier,
  { kind, name }: CrossVersionObjectReference,
  plural: string,
): Promise<number> {
  const object = kind === 'Namespace' ? `namespaces/${name}/metrics` : `namespaces/${namespace}/${plural}/${name}`;
  const [item] = await customValues(client, object, metric);
  return quantityMilliValue(item?.value ?? '0');
}

/** The sum of all series of an external metric, in thousandths. */
export async function externalValue(
  client: Client,
  namespace: string,
  { name, selector }: MetricIdentifier,
): Promise<number> {
  const query =
    selector === undefined ? '' : `?labelSelector=${encodeURIComponent(formatSelector(labelSelector(selector)))}`;
  const path = `/apis/${EXTERNAL}/v1beta1/namespaces/${namespace}/${name}${query}`;
  const items = await readValues('external', () => read(client, path, EXTERNAL, name));
  return items.reduce((sum, { value }) => sum + quantityMilliValue(value), 0);
}
