// Finds the address of a webhook. Models apiserver/pkg/util/proxy's ResolveCluster and ResolveEndpoint, and Go's dialer.
import { quote } from '../../../api/status.ts';
import type { WebhookClientConfig, WebhookServiceReference } from '../../../api/types.gen.ts';
import { parseUrl } from '../../../lib/url.ts';
import { lookUpName, parseResolvConf } from '../../../sim/net/resolver.ts';
import { addressOf, serviceOf } from '../aggregation/remote-apis.ts';
import type { Server } from '../server.ts';

interface Target {
  readonly origin: string;
  /** The certificate must be valid for this name. */
  readonly serverName: string;
  readonly path: string;
}

type Resolved = { address: string; problem?: undefined } | { address?: undefined; problem: string };

export function targetOf({ service, url = '' }: WebhookClientConfig): Target {
  if (service === undefined) {
    const { host = '', path = '/' } = parseUrl(url) ?? {};
    return { origin: url.split('/', 3).join('/'), serverName: host, path };
  }
  const { name, namespace, port = 443, path = '/' } = service;
  const serverName = `${name}.${namespace}.svc`;
  return { origin: `https://${serverName}:${port}`, serverName, path: path || '/' };
}

export async function resolve(server: Server, { service, url = '' }: WebhookClientConfig): Promise<Resolved> {
  if (service !== undefined) return resolveService(server, service);
  const { host = '', port = 443 } = parseUrl(url) ?? {};
  return resolveHost(server, host, port);
}

async function resolveService(server: Server, reference: WebhookServiceReference): Promise<Resolved> {
  const { name, port = 443 } = reference;
  const { spec } = serviceOf(server, reference) ?? {};
  if (spec === undefined) return { problem: `service ${quote(name)} not found` };
  if (spec.type === 'ExternalName') return resolveHost(server, spec.externalName ?? '', port);
  if (spec.ports?.some((each) => each.port === port) !== true)
    return { problem: `no service port ${port} found for service ${quote(name)}` };
  const address = addressOf(server, reference);
  if (address !== undefined) return { address };
  return server.options.aggregatorRouting
    ? { problem: `no endpoints available for service ${quote(name)}` }
    : { problem: 'cannot route to service with ClusterIP "None"' };
}

/** The server runs in its machine's network, so it does not know the names of Services. */
async function resolveHost({ env }: Server, host: string, port: number): Promise<Resolved> {
  if (/^\d+(\.\d+){3}$/.test(host)) return { address: `${host}:${port}` };
  if (host === 'localhost') return { address: `127.0.0.1:${port}` };
  const found = await lookUpName(env, parseResolvConf(env.disk.read('/etc/resolv.conf') ?? ''), host, ['A']);
  const ip = found.kind === 'found' ? found.records.find(({ type }) => type === 'A')?.data : undefined;
  if (ip !== undefined) return { address: `${ip}:${port}` };
  const reason = found.kind === 'silent' ? ': i/o timeout' : ` on ${found.server}:53: no such host`;
  return { problem: `dial tcp: lookup ${host}${reason}` };
}
