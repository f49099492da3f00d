// Handles a request from start to end. Models the handler chain of apiserver/pkg/server/config.go and endpoints/installer.go.
import { isObject, readJson } from '../../lib/json.ts';
import { LimitError, limitText, MAX_DEPTH } from '../../lib/limits.ts';
import { importOnce } from '../../lib/import-once.ts';
import { isTooDeep } from '../../lib/json.ts';
import type { Exchange } from '../../sim/net/http.ts';
import type { RequestContext } from './context.ts';
import type { Handler, ServedResource, Server } from './server.ts';
import { COMPONENT_STATUS, POD } from '../../api/kinds/index.ts';
import { loadLateDefinitions } from './late-definitions.ts';
import { isDefined } from '../../api/strategy/index.ts';
import {
  ApiError,
  noSuchPath,
  notAcceptable,
  badRequest,
  requestEntityTooLarge,
  serviceUnavailable,
  timeout,
  unauthorized,
  unknownMethod,
} from '../../api/status.ts';
import { logText } from '../../client/klog.ts';
import { AssertionError } from '../../lib/assert.ts';
import { utf8Bytes } from '../../lib/fnv.ts';
import { SECOND } from '../../lib/time.ts';
import { parseDuration } from '../../lib/duration.ts';
import { forward } from './aggregation/proxy.ts';
import { remoteApiOf } from './aggregation/remote-apis.ts';
import { oneAnswer, type Answers } from './answers.ts';
import type { Attributes, User } from './auth.ts';
import { impersonated } from './auth/impersonate.ts';
import { ANONYMOUS, forbiddenByAuthorizer } from './auth.ts';
import { handleNonResource } from './discovery/mux.ts';
import { servesGroupVersion } from './discovery/groups.ts';
import { handleCreate } from './handlers/create.ts';
import { handleDelete, handleDeleteCollection } from './handlers/delete.ts';
import { handlePatch } from './handlers/patch.ts';
import { handleGet, handleList } from './handlers/read.ts';
import { handleReview, reviewKindOf } from './handlers/review.ts';
import { handleUpdate } from './handlers/update.ts';
import { handleWatch } from './handlers/watch.ts';
import { negotiate, REPRESENTATIONS, PLAIN } from './negotiate.ts';
import { yamlOfJson, type Yaml } from './plain-json.ts';
import { isCustomPath } from './registry.ts';
import { requestInfoOf } from './request-info.ts';
import { respondError, respondForbidden, respondPlain, respondPretty } from './respond.ts';
import { StageRecorder } from './stage-recorder.ts';
import { storageError } from './storage/errors.ts';
import { EtcdFailure } from './storage/etcd-client.ts';
import { handleBinding } from './subresources/binding.ts';
import { isStreaming, subresourceHandler } from './subresources/index.ts';
import { deprecationOf } from './deprecation.ts';

const podWrites = () => import('./pod-writes.ts');

/** Models MaxRequestBodyBytes. */
const BODY_LIMIT = 3 * 1024 * 1024;
/** Models requestTimeoutUpperBound: the server ends a write before the client's time-out. */
const WRITE_TIMEOUT = 34 * SECOND;

export function handleExchange(server: Server, exchange: Exchange): void {
  const { headers, body } = exchange.request;
  const { accept = '', 'content-type': contentType = '' } = headers;
  if (!/yaml/i.test(accept + contentType)) return handle(server, exchange);
  const read = /yaml/i.test(accept) ? undefined : yamlOfJson(body);
  if (read !== undefined) return handle(server, exchange, read);
  const { env } = server;
  env.spawn(async () => handle(server, exchange, await env.load(() => import('./yaml.ts'))));
}

function handle(server: Server, given: Exchange, yaml?: Yaml): void {
  const audit = server.audit?.record(given);
  const exchange = audit?.exchange ?? given;
  const { method, path: target, headers } = exchange.request;
  const mark = target.indexOf('?');
  const path = mark < 0 ? target : target.slice(0, mark);
  const query = new URLSearchParams(mark < 0 ? '' : target.slice(mark + 1));
  const info = requestInfoOf(method, path, query);
  const userAgent = headers['user-agent'] ?? '';
  const accepted = negotiate(headers['accept'], query, userAgent);
  const auditId = server.auditIds.next(headers['audit-id']);
  const answers = oneAnswer(exchange, { 'audit-id': auditId });
  const who = identify(server, exchange, info);
  const stages = new StageRecorder(info, who.user.name, userAgent);
  const ctx: RequestContext = {
    exchange: answers.exchange,
    release: server.release,
    info,
    query,
    user: who.user,
    accepted: accepted ?? PLAIN,
    userAgent,
    stages,
    manager: managerOf(query, userAgent),
    warnings: [],
    ...(yaml === undefined ? {} : { yaml }),
    ...(audit === undefined ? {} : { audit }),
  };
  audit?.begin(ctx, auditId);
  const started = server.env.uptime();
  answers.onAnswer((code, body) => note(server, ctx, code, started, body));
  stages.enter('authenticate');
  if (who.refuse !== undefined) {
    who.refuse(ctx);
    return;
  }
  stages.add(`${'impersonate-user' in headers ? 'impersonated user' : 'user'}: ${who.user.name}`);
  stages.add(`groups: ${who.user.groups.join(', ')}`);
  if (isStreaming(info)) return authorizeAndServe(server, ctx, answers, accepted !== undefined);
  stages.enter('flow-control');
  server.admittance(server, ctx, answers, () => {
    answers.work = (bytes, send) => server.work.answer(ctx, bytes, send);
    authorizeAndServe(server, ctx, answers, accepted !== undefined);
  });
}

function authorizeAndServe(server: Server, ctx: RequestContext, answers: Answers, acceptable: boolean): void {
  const { info, user } = ctx;
  const verdict = server.authorizer.authorize(user, info);
  ctx.stages.enter('authorize');
  if (verdict.allowed && !ctx.stages.isRoutine && info.isResourceRequest)
    ctx.stages.add(server.rbac.reasonFor(user, info));
  if (ctx.audit !== undefined) {
    ctx.audit.annotate('authorization.k8s.io/decision', verdict.allowed ? 'allow' : 'forbid');
    ctx.audit.annotate('authorization.k8s.io/reason', server.rbac.reasonFor(user, info));
  }
  if (verdict.allowed) serve(server, ctx, answers, acceptable);
  else if (mayBeAllowedSoon(server, user))
    run(server, ctx, answers, () => serveLater(server, ctx, answers, acceptable));
  else respondForbidden(ctx, forbiddenByAuthorizer(user, info, verdict.reason));
}

/** Authenticated requests wait until the bootstrap roles exist. */
function mayBeAllowedSoon(server: Server, user: User): boolean {
  return server.startHooks.isPending('rbac/bootstrap-roles') && user.name !== ANONYMOUS.name;
}

async function serveLater(server: Server, ctx: RequestContext, answers: Answers, acceptable: boolean): Promise<void> {
  await server.startHooks.wait('rbac/bootstrap-roles');
  if (answers.given()) return;
  const verdict = server.authorizer.authorize(ctx.user, ctx.info);
  if (verdict.allowed) serve(server, ctx, answers, acceptable);
  else respondForbidden(ctx, forbiddenByAuthorizer(ctx.user, ctx.info, verdict.reason));
}

/** A server that starts must not deny a custom kind. The garbage collector would delete the dependents of its objects. */
function needsCustomKinds(server: Server, { info }: RequestContext): boolean {
  if (!server.startHooks.isPending('crd-informer-synced')) return false;
  return info.isResourceRequest ? !servesGroupVersion(server, info.group, info.version) : info.path.startsWith('/apis');
}

async function serveWithKinds(
  server: Server,
  ctx: RequestContext,
  answers: Answers,
  acceptable: boolean,
): Promise<void> {
  await server.startHooks.wait('crd-informer-synced');
  if (answers.given()) return;
  if (needsCustomKinds(server, ctx))
    throw serviceUnavailable(
      'the request has been made before all known HTTP paths have been installed, please try again',
    );
  serve(server, ctx, answers, acceptable);
}

function serve(server: Server, ctx: RequestContext, answers: Answers, acceptable: boolean): void {
  const { info, exchange } = ctx;
  const { body } = exchange.request;
  ctx.stages.pass();
  if (needsCustomKinds(server, ctx))
    return run(server, ctx, answers, () => serveWithKinds(server, ctx, answers, acceptable));
  if (!info.isResourceRequest) {
    run(server, ctx, answers, () => handleNonResource(server, ctx));
    return;
  }
  if (!servesGroupVersion(server, info.group, info.version)) {
    const remote = remoteApiOf(server, info.group, info.version);
    if (remote !== undefined) return run(server, ctx, answers, () => forward(server, ctx, remote));
    respondPlain(ctx, 404, '404 page not found\n');
    return;
  }
  if (!acceptable) {
    respondPretty(ctx, 406, notAcceptable(REPRESENTATIONS).status);
    return;
  }
  if (body.length > BODY_LIMIT / 4 && utf8Bytes(body).length > BODY_LIMIT) {
    respondError(ctx, requestEntityTooLarge(`limit is ${BODY_LIMIT}`));
    return;
  }
  if (info.subresource !== 'proxy' && /^\s*[[{]/.test(body) && isTooDeep(body))
    return respondError(ctx, badRequest(limitText(`${MAX_DEPTH} levels of nesting`)));
  run(server, ctx, answers, () => dispatch(server, ctx));
}

interface Identity {
  readonly user: User;
  /** Answers the request instead of continuing. */
  readonly refuse?: (ctx: RequestContext) => void;
}

/** The user that sent the request, or the one that it impersonates. */
function identify(server: Server, exchange: Exchange, info: Attributes): Identity {
  const { headers } = exchange.request;
  const user = server.authenticator.authenticate(server, exchange);
  if (user === undefined) return { user: ANONYMOUS, refuse: (ctx) => respondError(ctx, unauthorized()) };
  try {
    return { user: impersonated(server, user, headers, info) ?? user };
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    return { user, refuse: (ctx) => respondForbidden(ctx, error) };
  }
}

/** The field manager of the request, or the client's program. Models managerOrUserAgent. */
function managerOf(query: URLSearchParams, userAgent: string): string {
  const named = query.get('fieldManager') ?? '';
  return named !== '' ? named : (userAgent.split('/')[0] ?? '').slice(0, MAX_MANAGER);
}

const MAX_MANAGER = 128;

async function dispatch(server: Server, ctx: RequestContext): Promise<void> {
  const { group, version, resource: plural, subresource, verb, parts } = ctx.info;
  if (group === '' && plural === 'bindings' && parts.length === 1) return bindAny(server, ctx);
  const review = reviewKindOf(group, plural);
  if (review !== undefined) return handleReview(server, ctx, review);
  const resource = server.resource(group, version, plural);
  if (!server.registry.isBuiltIn(group, version) && !isCustomPath(resource, ctx.info))
    return respondPlain(ctx, 404, '404 page not found\n');
  if (resource === undefined || !isInScope(resource, ctx)) throw noSuchPath();
  if (!isDefined(resource.kind) && needsDefinition(ctx)) await loadLateDefinitions(server, resource.kind);
  const deprecation = deprecationOf(resource.kind);
  if (deprecation !== undefined) ctx.warnings.push(deprecation);
  if (isPodWrite(ctx))
    await (await server.env.load(() => importOnce(podWrites))).recordPodWrite(server.env, ctx, resource.kind);
  if (subresource !== '') {
    const found = subresourceHandler(resource.kind, subresource, ctx.exchange.request.method);
    if (found === 'unknown') throw noSuchPath();
    if (found === 'method') throw unknownMethod();
    return found(server, ctx, resource);
  }
  if (parts.length > 2) throw noSuchPath();
  const handler = HANDLERS[verb];
  if (handler === undefined || !isServed(resource, ctx)) throw unknownMethod();
  if (resource.kind === COMPONENT_STATUS)
    return (await server.env.load(() => import('./handlers/component-status.ts'))).handleComponentStatus(
      server,
      ctx,
      resource,
    );
  return handler(server, ctx, resource);
}

/** Leases and events decide nothing that a user asks about. */
function isPodWrite({ user, info: { verb, resource } }: RequestContext): boolean {
  const isPod = user.extra?.['authentication.kubernetes.io/pod-name'] !== undefined;
  return isPod && MUTATING.has(verb) && resource !== 'leases' && resource !== 'events';
}

/** Other reads return the stored text. */
function needsDefinition({ info, accepted }: RequestContext): boolean {
  return accepted.form === 'table' || !['get', 'list', 'watch'].includes(info.verb);
}

/** The older API to bind a pod, whose name is in the body. */
async function bindAny(server: Server, ctx: RequestContext): Promise<void> {
  if (ctx.exchange.request.method !== 'POST' || ctx.info.namespace === '') throw unknownMethod();
  return handleBinding(server, ctx, server.storage(POD));
}

const HANDLERS: Readonly<Record<string, Handler>> = {
  get: handleGet,
  list: handleList,
  watch: handleWatch,
  create: handleCreate,
  update: handleUpdate,
  patch: handlePatch,
  delete: handleDelete,
  deletecollection: handleDeleteCollection,
};

/** Objects of namespaced kinds need a namespace, and cluster-wide ones have none. */
function isInScope(resource: ServedResource, { info }: RequestContext): boolean {
  if (!resource.kind.namespaced) return info.namespace === '' || resource.kind.plural === 'namespaces';
  return info.namespace !== '' || info.parts.length === 1;
}

function isServed(resource: ServedResource, { info, exchange }: RequestContext): boolean {
  const { kind } = resource;
  if (!kind.verbs.some((verb) => verb === info.verb)) return false;
  const named = info.parts.length > 1;
  if (exchange.request.method === 'POST') return !named && (!kind.namespaced || info.namespace !== '');
  if (info.verb === 'deletecollection') return !kind.namespaced || info.namespace !== '';
  return true;
}

/** Runs the handler with the request's time-out. A thrown error becomes the answer. */
function run(server: Server, ctx: RequestContext, answers: Answers, handler: () => Promise<void> | void): void {
  const limit = timeLimit(server, ctx);
  if (limit !== undefined) {
    const cancel = server.deadlines.after(limit.after, () => {
      if (!answers.given()) respondError(ctx, timeout(limit.text));
    });
    answers.onAnswer(cancel);
  }
  server.env.spawn(async () => {
    try {
      await handler();
    } catch (error) {
      if (answers.given()) return;
      if (error instanceof EtcdFailure) respondError(ctx, storageError(error, server.env));
      else if (error instanceof ApiError) respondError(ctx, error);
      else if (error instanceof LimitError) respondError(ctx, badRequest(error.message));
      else recoverFrom(server, ctx, error);
    }
  });
}

/** An unexpected error fails only its own request. Models apiserver's WithPanicRecovery. */
function recoverFrom(server: Server, ctx: RequestContext, error: unknown): void {
  if (error instanceof AssertionError) throw error;
  const { method, path } = ctx.exchange.request;
  // Leaves out the error's text, which differs between JavaScript engines.
  logText(server.env, 'E', 'wrap.go:57', `apiserver panic'd on ${method} ${path}`);
  respondPlain(ctx, 500, 'This request caused apiserver to panic. Look in the logs for details.\n');
}

function timeLimit(
  server: Server,
  { info, query }: RequestContext,
): { readonly after: number; readonly text: string } | undefined {
  if (info.verb === 'watch' || isStreaming(info)) return undefined;
  const asked = durationOf(query.get('timeout'));
  const read = info.verb === 'get' || info.verb === 'list';
  if (read) {
    const after = Math.min(asked ?? server.options.requestTimeout, server.options.requestTimeout);
    return { after, text: 'request did not complete within the allotted timeout' };
  }
  return {
    after: Math.min(asked ?? WRITE_TIMEOUT, WRITE_TIMEOUT),
    text: 'request did not complete within requested timeout - context deadline exceeded',
  };
}

function durationOf(text: string | null): number | undefined {
  if (text === null || text === '') return undefined;
  try {
    const duration = parseDuration(text);
    return duration > 0 ? duration : undefined;
  } catch {
    return undefined;
  }
}

const MUTATING = new Set(['create', 'update', 'patch', 'delete', 'deletecollection']);

function note(
  server: Server,
  { info, user, exchange, stages }: RequestContext,
  code: number,
  started: number,
  body = '',
): void {
  // With bad credentials, kubectl gets no further than discovery.
  const staged =
    (info.isResourceRequest || code === 401) && stages.note(code, server.env.uptime() - started, body, user.groups);
  if (staged) server.env.trace(staged);
  if (!info.isResourceRequest) return;
  const { verb, group, version, resource, subresource } = info;
  const scope = info.name !== '' || verb === 'create' ? 'resource' : info.namespace !== '' ? 'namespace' : 'cluster';
  const key = `${code} ${verb} ${group} ${version} ${resource} ${subresource} ${scope}`;
  server.answered.set(key, (server.answered.get(key) ?? 0) + 1);
  if (verb === 'get' || verb === 'list') server.env.trace({ type: 'api.read', took: server.env.uptime() - started });
  if (!MUTATING.has(verb)) return;
  const status = code >= 500 ? readJson(body) : undefined;
  const named = [info.resource, info.namespace, info.name].filter((part) => part !== '').join('/');
  server.env.trace({
    type: 'api.request',
    verb: info.verb,
    path: exchange.request.path,
    user: user.name,
    code,
    took: server.env.uptime() - started,
    object: named,
    ...(isObject(status) && { error: String(status['message']) }),
  });
}
