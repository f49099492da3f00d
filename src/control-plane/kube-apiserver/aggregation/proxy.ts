// Passes requests to other API servers. Models kube-aggregator/pkg/apiserver/handler_proxy.go.
import { errorText } from '../../../client/request-failure.ts';
import { RpcFailure } from '../../../sim/net/http.ts';
import type { RequestContext } from '../context.ts';
import { respondPlain } from '../respond.ts';
import type { Server } from '../server.ts';
import { clientOf, isAvailable, userHeaders, type RemoteApi } from './remote-apis.ts';

export async function forward(server: Server, ctx: RequestContext, api: RemoteApi): Promise<void> {
  const client = isAvailable(api) ? clientOf(server, api) : undefined;
  if (client === undefined) return respondPlain(ctx, 503, 'service unavailable\n');
  const { method, path, headers: given, body } = ctx.exchange.request;
  const headers = Object.entries(given).filter(([name]) => name !== 'authorization' && !name.startsWith('x-remote-'));
  try {
    const answer = await client.request({
      method,
      path,
      headers: { ...Object.fromEntries(headers), ...userHeaders(ctx.user) },
      body,
    });
    ctx.exchange.respond(answer.status, answer.body, answer.headers);
  } catch (error) {
    if (!(error instanceof RpcFailure)) throw error;
    respondPlain(ctx, 503, `error trying to reach service: ${errorText(error)}\n`);
  }
}
