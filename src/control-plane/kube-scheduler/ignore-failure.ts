import { ApiError } from '../../client/client.ts';
import { RpcFailure } from '../../sim/net/http.ts';

/** Ignores errors of the API in optional writes: the next attempt reads the current state. */
export async function ignoreFailure(work: Promise<unknown>): Promise<void> {
  try {
    await work;
  } catch (error) {
    if (!(error instanceof ApiError) && !(error instanceof RpcFailure)) throw error;
  }
}
