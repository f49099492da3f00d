// Calls a webhook over the network, with TLS. Models apiserver/pkg/util/webhook/client.go.
import { quote } from '../../../api/status.ts';
import type { WebhookClientConfig } from '../../../api/types.gen.ts';
import { base64ToText } from '../../../lib/base64.ts';
import { parseJson, stringifyJson } from '../../../lib/json-int64.ts';
import { isObject, isTooDeep } from '../../../lib/json.ts';
import { readPem } from '../../../lib/x509/pem.ts';
import { SECOND, SYSTEM_AUTHORITIES, type Micros } from '../../../sim/env.ts';
import {
  NO_TLS,
  RpcFailure,
  type HttpClientOptions,
  type HttpResponse,
  type RequestInit,
} from '../../../sim/net/http.ts';
import type { Server } from '../server.ts';
import { resolve, targetOf } from './target.ts';

/** The webhook gave no usable answer. The message is Go's. */
export class WebhookError extends Error {
  /** The part of the call that failed. */
  readonly step: string;
  readonly isStandIn: boolean;

  constructor(message: string, step = 'failed to call webhook', isStandIn = false) {
    super(message);
    this.step = step;
    this.isStandIn = isStandIn;
  }
}

/** A server keeps at most so many idle connections to webhooks. */
const MAX_IDLE_CONNECTIONS = 200;
const PLAIN_ANSWER = 'http: server gave HTTP response to HTTPS client';
const STAND_IN =
  "The webhook's pod is a stand-in: Kubarium does not run its real program. Delete the webhook's configuration to continue without it";

/** Posts a review, and returns the object in the answer. Throws WebhookError. */
export async function callWebhook(
  server: Server,
  config: WebhookClientConfig,
  review: object,
  timeout: Micros,
): Promise<Readonly<Record<string, unknown>>> {
  const deadline = server.env.uptime() + timeout;
  const left = (): Micros => Math.max(1, deadline - server.env.uptime());
  const authorities = authoritiesOf(config);
  const { origin, serverName, path: route } = targetOf(config);
  const path = `${route}?timeout=${Math.ceil(timeout / SECOND)}s`;
  const post = `Post ${quote(origin + path)}`;
  const { address, problem } = await resolve(server, config);
  if (address === undefined) throw new WebhookError(`${post}: ${problem}`);
  const headers = { 'content-type': 'application/json', accept: 'application/json, */*' };
  const request = { method: 'POST', path, headers, body: stringifyJson(review) };
  try {
    return objectIn(await send(server, address, { serverName, authorities }, request, left()));
  } catch (error) {
    if (!(error instanceof RpcFailure)) throw error;
    if (error.tls !== NO_TLS) throw new WebhookError(`${post}: ${error.message}`);
    if (!(await isStandIn(server, address, left()))) throw new WebhookError(`${post}: ${PLAIN_ANSWER}`);
    throw new WebhookError(`${post}: ${PLAIN_ANSWER}. ${STAND_IN}`, undefined, true);
  }
}

function authoritiesOf({ caBundle = '' }: WebhookClientConfig): string {
  if (caBundle === '') return SYSTEM_AUTHORITIES;
  const text = base64ToText(caBundle);
  if (readPem(text) !== undefined) return text;
  const problem = 'unable to load root certificates: unable to parse bytes as PEM block';
  throw new WebhookError(problem, 'could not get REST client');
}

/** As in HTTP/1.1, a connection carries one request at a time, and a failure closes it. So the next call can reach another pod. */
async function send(
  { env, webhooks: idle, createHttpClient }: Server,
  address: string,
  tls: Pick<HttpClientOptions, 'serverName' | 'authorities'>,
  request: RequestInit,
  timeout: Micros,
): Promise<HttpResponse> {
  const key = `${address} ${tls.serverName} ${tls.authorities}`;
  const options = { ...tls, protocol: 'pod', userAgent: 'kube-apiserver-admission' } as const;
  const client = idle.get(key) ?? createHttpClient(env, address, options);
  idle.delete(key);
  try {
    const response = await client.request(request, { timeout });
    const surplus = idle.has(key) || idle.size < MAX_IDLE_CONNECTIONS ? key : (idle.keys().next().value ?? key);
    idle.get(surplus)?.close();
    idle.delete(surplus);
    idle.set(key, client);
    return response;
  } catch (error) {
    client.close();
    throw error;
  }
}

/** A stand-in speaks no TLS, and its page says what it is. This request carries nothing of the review. */
async function isStandIn({ env, createHttpClient }: Server, address: string, timeout: Micros): Promise<boolean> {
  const client = createHttpClient(env, address, { protocol: 'pod' });
  try {
    const { body } = await client.request({ method: 'GET', path: '/' }, { timeout });
    return body.startsWith('Kubarium does not run this program.');
  } catch (error) {
    if (error instanceof RpcFailure) return false;
    throw error;
  } finally {
    client.close();
  }
}

/** Models NewGenericServerResponse. */
const STATUS_TEXTS: Readonly<Record<number, string>> = {
  400: 'the server rejected our request for an unknown reason',
  401: 'the server has asked for the client to provide credentials',
  404: 'the server could not find the requested resource',
  405: 'the server does not allow this method on the requested resource',
  503: 'the server is currently unable to handle the request',
};
const MAX_QUOTED_LENGTH = 2048;

function objectIn({ status, headers, body }: HttpResponse): Readonly<Record<string, unknown>> {
  const text = quote(body.slice(0, MAX_QUOTED_LENGTH).trim());
  if (status >= 500)
    throw new WebhookError(
      STATUS_TEXTS[status] ?? `an error on the server (${text}) has prevented the request from succeeding`,
    );
  if (status < 200 || status > 206)
    throw new WebhookError(
      STATUS_TEXTS[status] ?? `the server responded with the status code ${status} but did not return more information`,
    );
  if (body === '')
    throw new WebhookError(
      `0-length response with status code: ${status} and content type: ${headers['content-type'] ?? 'application/json'}`,
    );
  try {
    const value = isTooDeep(body) ? undefined : parseJson(body);
    if (isObject(value)) return value;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
  }
  throw new WebhookError("couldn't get version/kind; json parse error: the answer is no JSON object");
}
