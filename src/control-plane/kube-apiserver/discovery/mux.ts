import type { RequestContext } from '../context.ts';
import type { Server } from '../server.ts';
import { compareStrings } from '../../../lib/order.ts';
import { noSuchPath, notAcceptable } from '../../../api/status.ts';
import { remoteApiGroups, remoteGroupDiscovery } from '../aggregation/discovery.ts';
import { forward } from '../aggregation/proxy.ts';
import { remoteApiOf } from '../aggregation/remote-apis.ts';
import { negotiate, REPRESENTATIONS, parseAccept } from '../negotiate.ts';
import { isMatched, respondContent, respondJson, respondPlain, respondPretty } from '../respond.ts';
import {
  apiGroup,
  apiGroupList,
  apiResourceList,
  apiVersions,
  groupDiscoveryList,
  groupsOf,
  versionsOf,
  servesGroupVersion,
} from './groups.ts';
import { handleHealth, healthPaths } from './health.ts';
import { handleOpenApi } from './openapi.ts';
import { OPENID } from './openid.ts';
import { versionInfo } from '../../../api/version.ts';
import { write } from './written.ts';
import { hasFeature } from '../../../api/features.ts';

/** Handles all paths outside resources: discovery, version, health, OpenAPI. */
export async function handleNonResource(server: Server, ctx: RequestContext): Promise<void> {
  const { method } = ctx.exchange.request;
  const { path } = ctx.info;
  if (method !== 'GET' && method !== 'HEAD') {
    respondPlain(ctx, 405, 'Method Not Allowed\n');
    return;
  }
  const segments = path.split('/').filter((part) => part !== '');
  const first = segments[0] ?? '';
  if (first === 'healthz' || first === 'livez' || first === 'readyz') {
    await handleHealth(server, ctx, first, segments.slice(1));
    return;
  }
  const openId = OPENID[`/${segments.join('/')}`];
  if (openId !== undefined) openId(server, ctx);
  else if (first === 'version' && segments.length === 1) respondPretty(ctx, 200, versionInfo(server.release));
  else if (first === 'api' || first === 'apis') await discovery(server, ctx, first, segments.slice(1));
  else if (first === 'metrics' && segments.length === 1)
    respondPlain(ctx, 200, (await server.env.load(() => import('./metrics.ts'))).metricsOf(server));
  else if (zPagesOf(server).includes(path))
    (await server.env.load(() => import('./z-pages.ts'))).handleZPage(server, ctx, pathsOf(server));
  else if (first === 'openapi') await handleOpenApi(server, ctx, segments.slice(1));
  else if (first === '') respondPretty(ctx, 200, { paths: pathsOf(server) });
  else respondPlain(ctx, 404, '404 page not found\n');
}

const AGGREGATED = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList';

async function discovery(
  server: Server,
  ctx: RequestContext,
  root: 'api' | 'apis',
  rest: readonly string[],
): Promise<void> {
  const { accept } = ctx.exchange.request.headers;
  if (!wantsAggregated(ctx) && negotiate(accept, ctx.query, ctx.userAgent) === undefined) {
    respondPretty(ctx, 406, notAcceptable(REPRESENTATIONS).status);
    return;
  }
  const [group = '', version = ''] = root === 'apis' ? rest : ['', rest[0] ?? ''];
  if (rest.length === 0) {
    if (wantsAggregated(ctx)) {
      respondAggregated(ctx, root === 'api' ? groupDiscoveryList(server, ['']) : allGroups(server));
      return;
    }
    respondJson(ctx, 200, root === 'api' ? apiVersions(server) : apiGroupList(server, remoteApiGroups(server)));
    return;
  }
  if (root === 'apis' && rest.length === 1 && groupsOf(server).includes(group)) {
    respondJson(ctx, 200, { kind: 'APIGroup', apiVersion: 'v1', ...apiGroup(server, group) });
    return;
  }
  if (rest.length === (root === 'apis' ? 2 : 1) && servesGroupVersion(server, group, version)) {
    respondJson(ctx, 200, apiResourceList(server, group, version));
    return;
  }
  if (servesGroupVersion(server, group, version)) throw noSuchPath();
  const remote = remoteApiOf(server, group, version);
  if (remote !== undefined) return forward(server, ctx, remote);
  const remoteGroup = rest.length === 1 ? remoteApiGroups(server).find(({ name }) => name === group) : undefined;
  if (remoteGroup !== undefined) return respondJson(ctx, 200, { kind: 'APIGroup', apiVersion: 'v1', ...remoteGroup });
  respondPlain(ctx, 404, '404 page not found\n');
}

/** Uses the first served form that the client names. `v2beta1` is no longer served, so the next one counts. */
function wantsAggregated(ctx: RequestContext): boolean {
  for (const { type, parameters } of parseAccept(ctx.exchange.request.headers['accept'] ?? '')) {
    if (parameters.get('as') === undefined) {
      if (['application/json', 'application/yaml', 'application/*', '*/*'].includes(type)) return false;
    } else if (isAggregated(parameters)) return true;
  }
  return false;
}

function isAggregated(parameters: ReadonlyMap<string, string>): boolean {
  return (
    parameters.get('g') === 'apidiscovery.k8s.io' &&
    parameters.get('v') === 'v2' &&
    parameters.get('as') === 'APIGroupDiscoveryList'
  );
}

/** Answers 304 if the client has the current document. Models apiserver/pkg/endpoints/discovery/aggregated. */
function respondAggregated(ctx: RequestContext, document: object): void {
  const { text, hash } = write(document);
  const etag = `"${hash}"`;
  const headers = { 'cache-control': 'public', etag, vary: 'Accept' };
  if (isMatched(ctx, etag)) respondContent(ctx, 304, '', headers);
  else respondContent(ctx, 200, text, { ...headers, 'content-type': AGGREGATED });
}

function allGroups(server: Server): object {
  return groupDiscoveryList(server, groupsOf(server), remoteGroupDiscovery(server));
}

function pathsOf(server: Server): readonly string[] {
  const groups = groupsOf(server).flatMap((group) => [
    `/apis/${group}`,
    ...versionsOf(server, group).map((version) => `/apis/${group}/${version}`),
  ]);
  return [...FIXED_PATHS, ...zPagesOf(server), ...healthPaths(server), ...groups].sort(compareStrings);
}

const zPagesOf = ({ release }: Server): string[] =>
  hasFeature(release, 'ComponentZPages') ? ['/flagz', '/statusz'] : [];

const FIXED_PATHS = [
  ...Object.keys(OPENID),
  '/api',
  '/api/v1',
  '/apis',
  '/apis/',
  '/metrics',
  '/openapi/v2',
  '/openapi/v3',
  '/openapi/v3/',
  '/version',
];
