// The address of a controller in the status of its Ingresses.
import type { Ingress, IngressLoadBalancerIngress } from '../../../api/types.gen.ts';
import { ApiError, type Client } from '../../../client/client.ts';
import { Ingresses } from '../../../client/resources.ts';
import { deepEqual } from '../../../lib/json.ts';
import { RpcFailure } from '../../../sim/net/http.ts';
import { addressesOfService } from '../ingress-nginx/status.ts';

/** `published`: the addresses, or `namespace/name` of the Service that has them. */
export async function publish(
  client: Client,
  published: string | readonly IngressLoadBalancerIngress[],
  ingresses: readonly Ingress[],
): Promise<void> {
  if (published.length === 0) return;
  try {
    const addresses = typeof published === 'string' ? await addressesOfService(client, published) : published;
    if (addresses.length === 0) return;
    const status = { loadBalancer: { ingress: addresses } };
    for (const ingress of ingresses)
      if (!deepEqual(ingress.status?.loadBalancer?.ingress ?? [], addresses))
        await client.update(Ingresses, { ...ingress, status }, { subresource: 'status' });
  } catch (error) {
    // The next change tries again.
    if (!(error instanceof ApiError) && !(error instanceof RpcFailure)) throw error;
  }
}
