// The paths …/proxy/… of nodes, pods and services. Models apimachinery/pkg/util/proxy and the registries' ResourceLocation.
import { ENDPOINTS, POD, SERVICE } from '../../../api/kinds/index.ts';
import { badRequest, serviceUnavailable } from '../../../api/status.ts';
import type { Endpoints, Service } from '../../../api/types.gen.ts';
import { MINUTE } from '../../../lib/time.ts';
import { RpcFailure, type HttpResponse } from '../../../sim/net/http.ts';
import type { RequestContext } from '../context.ts';
import { getObject } from '../handlers/read.ts';
import { asPod } from '../resources/pod.ts';
import type { Handler, Server } from '../server.ts';

/** `https:web:443` names a scheme and a port. */
export function splitName(text: string): { readonly name: string; readonly port: string } {
  const parts = text.split(':');
  const [first = '', second = '', third = ''] = parts;
  return parts.length > 2 ? { name: second, port: third } : { name: first, port: second };
}

/** Forwards a request to a pod: /api/v1/namespaces/{ns}/pods/{name}:{port}/proxy/{path}. */
export const handlePodProxy: Handler = async (server, ctx, resource) => {
  const { name, port } = splitName(ctx.info.name);
  const pod = asPod(await getObject(server, resource ?? server.storage(POD), ctx.info.namespace, name));
  const ip = pod.status?.podIP ?? '';
  if (ip === '') throw badRequest('address not allowed');
  const own = pod.spec.containers.find(({ ports = [] }) => ports.length > 0)?.ports?.[0]?.containerPort ?? 80;
  return forward(server, ctx, `${ip}:${port === '' ? own : port}`);
};

/** Forwards a request to a ready pod of a Service: /api/v1/namespaces/{ns}/services/{name}:{port}/proxy/{path}. */
export const handleServiceProxy: Handler = async (server, ctx) => {
  const { namespace } = ctx.info;
  const { name, port } = splitName(ctx.info.name);
  const service = (await getObject(server, server.storage(SERVICE), namespace, name)) as Service;
  let portName = port;
  if (/^\d+$/.test(port)) {
    const found = service.spec?.ports?.find((each) => String(each.port) === port);
    if (found === undefined) throw serviceUnavailable(`no service port ${port} found for service "${name}"`);
    portName = found.name ?? '';
  }
  const endpoints = (await getObject(server, server.storage(ENDPOINTS), namespace, name)) as Endpoints;
  const addresses = (endpoints.subsets ?? []).flatMap((subset) => {
    const chosen = subset.ports?.find((each) => (each.name ?? '') === portName);
    return chosen === undefined ? [] : (subset.addresses ?? []).map(({ ip }) => `${ip}:${chosen.port}`);
  });
  const address =
    addresses[server.env.choices.stream(`proxy ${namespace}/${name}`).below(Math.max(1, addresses.length))];
  if (address === undefined) throw serviceUnavailable(`no endpoints available for service "${ctx.info.name}"`);
  return forward(server, ctx, address);
};

async function forward(server: Server, ctx: RequestContext, address: string): Promise<void> {
  const { exchange, info, query } = ctx;
  const at = info.path.indexOf('/proxy', info.path.indexOf(info.name)) + '/proxy'.length;
  const [prefix, rest] = [info.path.slice(0, at), info.path.slice(at)];
  const search = query.size === 0 ? '' : `?${query.toString()}`;
  const { method, headers, body } = exchange.request;
  if (rest === '' && (method === 'GET' || method === 'HEAD'))
    return exchange.respond(301, '', { location: `${prefix}/${search}` });
  const scheme = /^https:.*:/.test(info.name) ? 'https' : 'http';
  const client = server.createHttpClient(server.env, address, { protocol: 'pod', scheme, timeout: MINUTE });
  try {
    const { authorization: _token, host: _host, ...passed } = headers;
    const path = (rest || '/') + search;
    const answer = await client.request({ method, path, headers: { ...passed, host: address }, body });
    const { status, headers: answered } = answer;
    exchange.respond(status, rewritten(answer, prefix), { ...answered, ...locationOf(answered['location'], prefix) });
  } catch (error) {
    if (!(error instanceof RpcFailure)) throw error;
    throw serviceUnavailable(`error trying to reach service: ${error.tls ?? CAUSES[error.reason](address)}`);
  } finally {
    client.close();
  }
}

const CAUSES: Readonly<Record<RpcFailure['reason'], (address: string) => string>> = {
  refused: (address) => `dial tcp ${address}: connect: connection refused`,
  timeout: (address) => `dial tcp ${address}: i/o timeout`,
  unreachable: (address) => `dial tcp ${address}: connect: no route to host`,
  reset: () => 'EOF',
  cancelled: () => 'context canceled',
};

const LINKS = /(\s(?:href|src|action|formaction|poster|data|background)\s*=\s*["'])(\/(?!\/)[^"']*)/gi;

/** Links of a page that start at its server's root lead back through the proxy. */
function rewritten({ headers, body }: HttpResponse, prefix: string): string {
  if (!(headers['content-type'] ?? '').startsWith('text/html')) return body;
  return body.replace(LINKS, (_all, attribute: string, path: string) => attribute + prefix + path);
}

function locationOf(location: string | undefined, prefix: string): { readonly location?: string } {
  if (location === undefined) return {};
  const path = location.replace(/^https?:\/\/[^/]+/, '');
  return { location: path.startsWith('/') ? prefix + path : location };
}
