// Asks the other components of this machine whether they are healthy. Models pkg/registry/core/componentstatus.
import { COMPONENT_STATUS } from '../../../api/kinds/index.ts';
import { Ports } from '../../../api/ports.ts';
import { notFound } from '../../../api/status.ts';
import type { ComponentStatus, KubeObject } from '../../../api/types.gen.ts';
import { SECOND } from '../../../lib/time.ts';
import { RpcFailure } from '../../../sim/net/http.ts';
import type { RequestContext } from '../context.ts';
import type { ServedResource, Server } from '../server.ts';
import { EtcdFailure } from '../storage/etcd-client.ts';
import { respondText } from '../respond.ts';
import { partialListText, tableText } from '../tables/forms.ts';
import { listText, respondForm } from './read.ts';

const TIMEOUT = 5 * SECOND;

interface Health {
  readonly isHealthy: boolean;
  readonly message?: string;
  readonly error?: string;
}

/** In the order in which users see them. */
const PROBES: Readonly<Record<string, (server: Server) => Promise<Health>>> = {
  'etcd-0': probeEtcd,
  'controller-manager': (server) => probe(server, Ports.controllerManager),
  scheduler: (server) => probe(server, Ports.scheduler),
};

export async function handleComponentStatus(
  server: Server,
  ctx: RequestContext,
  resource: ServedResource,
): Promise<void> {
  const { name, verb } = ctx.info;
  if (verb === 'get') {
    const ask = Object.hasOwn(PROBES, name) ? PROBES[name] : undefined;
    if (ask === undefined) throw notFound(COMPONENT_STATUS, name);
    return respondForm(server, ctx, resource, 200, statusOf(name, await ask(server)));
  }
  const items: KubeObject[] = [];
  for (const [each, ask] of Object.entries(PROBES)) items.push(statusOf(each, await ask(server)));
  const { form } = ctx.accepted;
  if (form === 'table') respondText(ctx, 200, tableText(server, ctx, resource, items, {}));
  else respondText(ctx, 200, form === 'partial' ? partialListText(items, {}) : listText(resource, items, {}));
}

function statusOf(name: string, { isHealthy, message = '', error = '' }: Health): KubeObject {
  const condition = { type: 'Healthy', status: isHealthy ? 'True' : 'False' };
  const texts = { ...(message === '' ? {} : { message }), ...(error === '' ? {} : { error }) };
  const status: ComponentStatus = {
    kind: 'ComponentStatus',
    apiVersion: 'v1',
    metadata: { name },
    conditions: [{ ...condition, ...texts }],
  };
  return status as KubeObject;
}

async function probe(server: Server, port: number): Promise<Health> {
  const address = `127.0.0.1:${port}`;
  const client = server.createHttpClient(server.env, address, { timeout: TIMEOUT });
  try {
    const { status, body } = await client.request({ method: 'GET', path: '/healthz' });
    if (status === 200) return { isHealthy: true, message: body };
    return { isHealthy: false, message: `unexpected return code ${status}` };
  } catch (error) {
    if (!(error instanceof RpcFailure)) throw error;
    const cause = error.reason === 'refused' ? 'connect: connection refused' : 'i/o timeout';
    return { isHealthy: false, message: `Get "https://${address}/healthz": dial tcp ${address}: ${cause}` };
  } finally {
    client.close();
  }
}

async function probeEtcd(server: Server): Promise<Health> {
  try {
    await server.etcd.range({ key: 'health' });
    return { isHealthy: true, message: 'ok' };
  } catch (error) {
    if (!(error instanceof EtcdFailure)) throw error;
    return { isHealthy: false, message: 'context deadline exceeded' };
  }
}
