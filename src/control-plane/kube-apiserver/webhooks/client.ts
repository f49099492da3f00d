// Calls a webhook over the network, with TLS. Models apiserver/pkg/util/webhook/client.go.
import { quote } from '../../../api/status.ts';
import type { WebhookClientConfig } from '../../../api/types.gen.ts';
import { errorText } from '../../../client/request-failure.ts';
import { base64ToText } from '../../../lib/base64.ts';
import { parseJson, stringifyJson } from '../../../lib/json-int64.ts';
import { isObject, isTooDeep } from '../../../lib/json.ts';
import { parseUrl } from '../../../lib/url.ts';
import { SECOND, type Micros } from '../../../sim/env.ts';
import { RpcFailure, type HttpClient } from '../../../sim/net/http.ts';
import { addressOf, serviceOf } from '../aggregation/remote-apis.ts';
import type { Server } from '../server.ts';

/** The webhook gave no usable answer. The message is Go's. */
export class WebhookError extends Error {}

/** A server keeps at most so many connections to webhooks. */
const MAX_CLIENTS = 200;

interface Target {
  readonly url: string;
  readonly serverName: string;
  readonly path: string;
  /** Undefined: the Service does not exist. */
  readonly address: string | undefined;
}

/** Posts a review, and returns the object in the answer. Throws WebhookError. */
export async function callWebhook(
  server: Server,
  config: WebhookClientConfig,
  review: object,
  timeout: Micros,
): Promise<Readonly<Record<string, unknown>>> {
  const target = targetOf(server, config);
  const query = `?timeout=${Math.ceil(timeout / SECOND)}s`;
  const fail = (reason: string) => new WebhookError(`Post ${quote(`${target.url}${query}`)}: ${reason}`);
  if (target.address === undefined) throw fail(`service ${quote(config.service?.name ?? '')} not found`);
  const headers = { 'content-type': 'application/json', accept: 'application/json' };
  const request = { method: 'POST', path: `${target.path}${query}`, headers, body: stringifyJson(review) };
  try {
    const { status, body } = await clientOf(server, target, target.address, config).request(request, { timeout });
    if (status < 200 || status > 206)
      throw new WebhookError(
        `an error on the server (${quote(body.trim())}) has prevented the request from succeeding`,
      );
    return objectIn(body);
  } catch (error) {
    throw error instanceof RpcFailure ? fail(errorText(error)) : error;
  }
}

function targetOf(server: Server, { service, url = '' }: WebhookClientConfig): Target {
  if (service === undefined) {
    const { host = '', port = 443, path = '/' } = parseUrl(url) ?? {};
    return { url, serverName: host, path, address: `${host}:${port}` };
  }
  const { name, namespace, port = 443, path = '/' } = service;
  const serverName = `${name}.${namespace}.svc`;
  const address = serviceOf(server, service) && addressOf(server, service);
  return { url: `https://${serverName}:${port}${path}`, serverName, path, address };
}

function clientOf(
  server: Server,
  { serverName }: Target,
  address: string,
  { caBundle }: WebhookClientConfig,
): HttpClient {
  const { webhooks } = server;
  const key = `${address} ${serverName} ${caBundle ?? ''}`;
  let client = webhooks.get(key);
  if (client !== undefined) return client;
  for (const [oldest, unused] of webhooks) {
    if (webhooks.size < MAX_CLIENTS) break;
    unused.close();
    webhooks.delete(oldest);
  }
  const authorities = base64ToText(caBundle ?? '');
  client = server.createHttpClient(server.env, address, { protocol: 'api', serverName, authorities });
  webhooks.set(key, client);
  return client;
}

function objectIn(body: string): Readonly<Record<string, unknown>> {
  try {
    const value = isTooDeep(body) ? undefined : parseJson(body);
    if (isObject(value)) return value;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
  }
  throw new WebhookError("couldn't get version/kind; json parse error: the answer is no JSON object");
}
