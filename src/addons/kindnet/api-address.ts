import { inClusterClient } from '../../client/component-client.ts';
import { logText } from '../../client/klog.ts';
import { SECOND, type Env } from '../../sim/env.ts';
import { RpcFailure } from '../../sim/net/http.ts';

const MAX_RETRY_DELAY = 5 * SECOND;

/**
 * Waits until an API server responds at one of the addresses. Upstream only probes TCP, but the sample has to fit every cluster, and
 * without --control-plane-endpoint the API server's certificate isn't valid for the load balancer's name.
 */
export async function firstReachable(env: Env, addresses: readonly string[]): Promise<string> {
  for (let attempt = 0; ; attempt++) {
    for (const address of addresses) {
      const client = inClusterClient(env, { userAgent: 'kindnetd' }, address);
      try {
        await client.raw({ method: 'GET', path: '/version' }, { timeout: 2 * SECOND });
        return address;
      } catch (error) {
        if (!(error instanceof RpcFailure)) throw error;
        logText(env, 'W', 'main.go:412', `OTHER ${address}: ${error.message}`);
      } finally {
        client.close();
      }
    }
    logText(env, 'I', 'main.go:100', `apiserver not reachable, attempt ${attempt} ... retrying`);
    await env.sleep(Math.min(attempt * SECOND, MAX_RETRY_DELAY));
  }
}
