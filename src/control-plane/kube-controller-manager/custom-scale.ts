// Reads how many pods the custom objects that control them want. Models getScaleController of pkg/controller/disruption.
import { parseApiVersion } from '../../api/scheme.ts';
import type { OwnerReference, Scale } from '../../api/types.gen.ts';
import { ApiError, type Client } from '../../client/client.ts';
import { errorText } from '../../client/request-failure.ts';
import { errorOf } from '../../client/response-error.ts';
import { RpcFailure } from '../../sim/net/http.ts';

/** The sum of the owners' replicas. A text is the reason why it is unknown. */
export async function readCustomScale(
  client: Pick<Client, 'raw'>,
  namespace: string,
  owners: readonly OwnerReference[],
): Promise<number | string> {
  let sum = 0;
  try {
    for (const owner of owners) {
      const replicas = await replicasOf(client, namespace, owner);
      if (typeof replicas === 'string') return replicas;
      sum += replicas;
    }
  } catch (error) {
    if (!(error instanceof ApiError) && !(error instanceof RpcFailure)) throw error;
    return errorText(error);
  }
  return sum;
}

async function replicasOf(
  client: Pick<Client, 'raw'>,
  namespace: string,
  { apiVersion, kind, name, uid }: OwnerReference,
): Promise<number | string> {
  const { group, version } = parseApiVersion(apiVersion);
  const root = `/apis/${encodeURIComponent(group)}/${encodeURIComponent(version)}`;
  const { resources = [] } = (await read<ResourceList>(client, root)) ?? {};
  const found = resources.find((each) => each.kind === kind && !each.name.includes('/'));
  if (found === undefined) return `no matches for kind "${kind}" in version "${apiVersion}"`;
  if (!resources.some((each) => each.name === `${found.name}/scale`))
    return `${found.name}.${group} does not implement the scale subresource`;
  const scope = found.namespaced ? `/namespaces/${namespace}` : '';
  const scale = await read<Scale>(client, `${root}${scope}/${found.name}/${encodeURIComponent(name)}/scale`);
  return scale?.metadata.uid === uid ? (scale.spec.replicas ?? 0) : `found no controller ${kind} "${name}"`;
}

interface ResourceList {
  readonly resources?: readonly { readonly name: string; readonly kind: string; readonly namespaced: boolean }[];
}

/** Parses an answer. Undefined: the server has no such path. */
async function read<T>(client: Pick<Client, 'raw'>, path: string): Promise<T | undefined> {
  const response = await client.raw({ method: 'GET', path, headers: { accept: 'application/json' } });
  if (response.status === 404) return undefined;
  if (response.status !== 200) throw errorOf(response, 'get', { group: '', plural: path });
  return JSON.parse(response.body) as T;
}
