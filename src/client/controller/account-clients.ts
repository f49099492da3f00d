// Clients that act as the service account of one controller. Models controller-manager's DynamicControllerClientBuilder.
import { ApiError, type Client } from '../client.ts';
import type { RestClient } from '../contract.ts';
import { ServiceAccounts } from '../resources.ts';
import { MINUTE, SECOND } from '../../lib/time.ts';
import type { TokenRequest } from '../../api/types.gen.ts';
import type { Env } from '../../sim/env.ts';
import { RpcFailure } from '../../sim/net/http.ts';

const NAMESPACE = 'kube-system';
const TOKEN_SECONDS = 3600;
/** Four fifths of a token's hour. */
const RENEWED_AFTER = 48 * MINUTE;
const RETRY = SECOND;

/** `owner` requests the tokens. `anonymous` has connections without a certificate. Resolves after the first token. */
export async function clientOfAccount(
  env: Env,
  owner: Client,
  anonymous: RestClient,
  account: string,
): Promise<RestClient> {
  let token = '';
  const renew = async (): Promise<void> => {
    token = await persist(env, () => newToken(owner, account));
    env.after(RENEWED_AFTER, () => env.spawn(renew));
  };
  await renew();
  return anonymous.withToken(() => token);
}

async function newToken(owner: Client, account: string): Promise<string> {
  const request = {
    apiVersion: 'authentication.k8s.io/v1',
    kind: 'TokenRequest',
    spec: { expirationSeconds: TOKEN_SECONDS },
  };
  const ask = () => owner.createSubresource(ServiceAccounts, account, NAMESPACE, 'token', request);
  try {
    return tokenIn(await ask());
  } catch (error) {
    if (!(error instanceof ApiError) || error.status.reason !== 'NotFound') throw error;
  }
  await owner.create(ServiceAccounts, {
    apiVersion: 'v1',
    kind: 'ServiceAccount',
    metadata: { name: account, namespace: NAMESPACE },
  });
  return tokenIn(await ask());
}

function tokenIn(answer: unknown): string {
  return (answer as TokenRequest).status?.token ?? '';
}

/** Retries until it succeeds, because a controller needs its token. */
async function persist<T>(env: Env, attempt: () => Promise<T>): Promise<T> {
  for (;;) {
    try {
      return await attempt();
    } catch (error) {
      if (!(error instanceof ApiError) && !(error instanceof RpcFailure)) throw error;
      await env.sleep(RETRY);
    }
  }
}
