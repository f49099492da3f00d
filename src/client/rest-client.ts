import { parseShared } from '../api/object-text.ts';
import { stringifyJson } from '../lib/json-int64.ts';
import type { KubeObject, Status } from '../api/types.gen.ts';
import { isObject } from '../lib/json.ts';
import { SECOND } from '../sim/env.ts';
import type { Cancel, Env, Micros } from '../sim/env.ts';
import { RpcFailure } from '../sim/net/http.ts';
import type { HttpClient, HttpResponse, HttpStream, RequestInit, StreamHandlers } from '../sim/net/http.ts';
import { ApiError } from './client.ts';
import type { DeleteObjectOptions, ListOptions, ObjectList, WatchHandlers, WriteOptions } from './client.ts';
import type { CreateRestClient, Limits, RestClient, RestClientOptions } from './contract.ts';
import { RequestFailure } from './request-failure.ts';
import { pathOf } from './resources.ts';
import type { Resource } from './resources.ts';
import { errorOf } from './response-error.ts';
import { createServerClient } from './server-client.ts';
import { createThrottle } from './throttle.ts';
import { retryDelay } from './with-retry.ts';

const DEFAULT_TIMEOUT: Micros = 32 * SECOND;
const JSON_TYPE = 'application/json';

/** Models client-go/rest: a request goes again when the server names a time for that, and to the next server after a failure that certainly had no effect. */
export const createRestClient: CreateRestClient = (env, options) => {
  return clientOver(createTransport(env, options), options);
};

function clientOver(transport: Transport, options: RestClientOptions): RestClient {
  const turn = transport.turns(options.limits);
  async function call(request: RequestInit, verb: string, resource: Resource): Promise<unknown> {
    const response = await transport.request(request, options.timeout ?? DEFAULT_TIMEOUT, turn);
    if (response.status < 200 || response.status > 299) throw errorOf(response, verb, resource);
    return parseShared(response.body.trimEnd());
  }

  const client: RestClient = {
    async get<T extends KubeObject>(resource: Resource<T>, name: string, namespace?: string): Promise<T> {
      return objectOf(await call({ method: 'GET', path: pathOf(resource, namespace, name) }, 'get', resource));
    },
    async list<T extends KubeObject>(resource: Resource<T>, list: ListOptions = {}): Promise<ObjectList<T>> {
      const path = pathOf(resource, list.namespace) + query(listQuery(list));
      return listOf(await call({ method: 'GET', path }, 'list', resource), resource);
    },
    watch(resource, watch, handlers) {
      const parameters: Query = [
        ...listQuery(watch),
        ['watch', 'true'],
        ['allowWatchBookmarks', watch.allowBookmarks ? 'true' : undefined],
        ['sendInitialEvents', watch.sendInitialEvents ? 'true' : undefined],
        ['resourceVersionMatch', watch.sendInitialEvents ? 'NotOlderThan' : undefined],
        ['timeoutSeconds', watch.timeoutSeconds?.toString()],
      ];
      const path = pathOf(resource, watch.namespace) + query(parameters);
      return startWatch(transport, { method: 'GET', path }, resource, handlers);
    },
    async create<T extends KubeObject>(resource: Resource<T>, object: T, write: WriteOptions = {}): Promise<T> {
      const path = pathOf(resource, object.metadata.namespace, undefined, undefined) + query(writeQuery(write));
      return objectOf(await call(withBody('POST', path, object), 'post', resource));
    },
    async update<T extends KubeObject>(resource: Resource<T>, object: T, write: WriteOptions = {}): Promise<T> {
      const { name, namespace } = object.metadata;
      const path = pathOf(resource, namespace, name, write.subresource) + query(writeQuery(write));
      return objectOf(await call(withBody('PUT', path, object), 'put', resource));
    },
    async patch<T extends KubeObject>(
      resource: Resource<T>,
      name: string,
      namespace: string | undefined,
      type: string,
      patch: unknown,
      write: WriteOptions & { readonly force?: boolean } = {},
    ): Promise<T> {
      const parameters: Query = [...writeQuery(write), ['force', write.force === true ? 'true' : undefined]];
      const path = pathOf(resource, namespace, name, write.subresource) + query(parameters);
      return objectOf(await call(withBody('PATCH', path, patch, type), 'patch', resource));
    },
    async delete(resource, name, namespace, options = {}) {
      const request = withBody('DELETE', pathOf(resource, namespace, name), deleteOptions(options));
      return objectOf(await call(request, 'delete', resource));
    },
    async createSubresource(resource, name, namespace, subresource, body) {
      const request = withBody('POST', pathOf(resource, namespace, name, subresource), body);
      return call(request, 'post', resource);
    },
    raw: (request, { timeout = options.timeout ?? DEFAULT_TIMEOUT } = {}) => transport.request(request, timeout, turn),
    rawStream: (request, handlers) => transport.stream(request, handlers, 'api'),
    withToken: (token) => clientOver(withToken(transport, token), options),
    withLimits(limits) {
      const { limits: _, ...others } = options;
      return clientOver(transport, limits === undefined ? others : { ...others, limits });
    },
    close: () => transport.close(),
  };
  return client;
}

function withToken(transport: Transport, token: () => string): Transport {
  const named = (request: RequestInit): RequestInit => ({
    ...request,
    headers: { authorization: `Bearer ${token()}`, ...request.headers },
  });
  return {
    ...transport,
    request: (request, timeout, turn) => transport.request(named(request), timeout, turn),
    stream: (request, handlers, protocol) => transport.stream(named(request), handlers, protocol),
  };
}

/** Takes a token for one more request and returns how long the request must wait for it. */
type Turn = () => Micros;

interface Transport {
  request(request: RequestInit, timeout: Micros, turn: Turn): Promise<HttpResponse>;
  /** A bucket of its own. */
  turns(limits: Limits | undefined): Turn;
  stream(request: RequestInit, handlers: StreamHandlers, protocol: 'api' | 'watch'): HttpStream;
  later(delay: Micros, action: () => void): Cancel;
  close(): void;
}

/** One pooled connection per server, all requests and watches multiplexed over it, as HTTP/2 does. */
function createTransport(env: Env, options: RestClientOptions): Transport {
  const pool = new Map<string, HttpClient>();
  const { authorities, userAgent } = options;
  const headers = { 'x-kubarium-causes': '1', accept: JSON_TYPE };
  let turn = 0;

  const server = (): string => options.servers[turn % options.servers.length] ?? '';
  function connection(address: string): HttpClient {
    const open = pool.get(address);
    if (open !== undefined) return open;
    // A component may replace its certificate, so each connection asks for the present one.
    const { credentials } = options;
    const made = createServerClient(env, address, { protocol: 'api', userAgent, authorities, credentials });
    pool.set(address, made);
    return made;
  }
  /** Leaves a server that failed, unless another request has already done so. */
  function leave(address: string): void {
    if (server() === address) turn = (turn + 1) % options.servers.length;
  }
  const withHeaders = ({ method, path, body, headers: own }: RequestInit): RequestInit => ({
    method,
    path,
    body,
    headers: Object.assign({}, headers, own),
  });

  async function once(request: RequestInit, timeout: Micros): Promise<HttpResponse> {
    for (let attempt = 1; ; attempt++) {
      const address = server();
      try {
        return await connection(address).request(withHeaders(request), { timeout });
      } catch (error) {
        if (!(error instanceof RpcFailure)) throw error;
        leave(address);
        if (!error.definite || attempt >= options.servers.length) throw new RequestFailure(error, request, address);
      }
    }
  }

  return {
    later: (delay, action) => env.after(delay, action),
    turns: (limits) => (limits === undefined ? () => 0 : createThrottle(env, limits)),
    async request(request, timeout, turn) {
      const cause = env.cause();
      for (let attempt = 1; ; attempt++) {
        const wait = turn();
        if (wait > 0) await env.sleep(wait);
        const response = await env.because(cause, () => once(request, timeout));
        const delay = retryDelay(response, attempt);
        if (delay === undefined) return response;
        await env.sleep(delay);
      }
    },
    stream(request, handlers, protocol) {
      const address = server();
      const fail = (failure: RpcFailure): void => {
        leave(address);
        handlers.fail?.(new RequestFailure(failure, request, address));
      };
      return connection(address).stream(withHeaders(request), { ...handlers, fail }, { protocol });
    },
    close() {
      for (const open of pool.values()) open.close();
      pool.clear();
    },
  };
}

function startWatch<T extends KubeObject>(
  transport: Transport,
  request: RequestInit,
  resource: Resource<T>,
  handlers: WatchHandlers<T>,
): () => void {
  let over = false;
  let refusal: ApiError | undefined;
  function finish(error?: Error): void {
    if (over) return;
    over = true;
    handlers.end(error);
  }
  let stop: () => void = () => undefined;
  function open(attempt: number): void {
    let delay: Micros | undefined;
    const stream = transport.stream(
      request,
      {
        head(response) {
          if (response.status === 200) return;
          delay = retryDelay(response, attempt);
          if (delay === undefined) refusal = errorOf(response, 'watch', resource);
        },
        data(text) {
          if (over || refusal !== undefined || delay !== undefined) return;
          const event = watchEventOf<T>(text);
          if (event.type !== 'ERROR') return handlers.event(event.type, event.object, event.cause);
          stream.cancel();
          finish(new ApiError(event.object));
        },
        end() {
          if (delay === undefined) finish(refusal);
          else if (!over) stop = transport.later(delay, () => open(attempt + 1));
        },
        fail: finish,
      },
      'watch',
    );
    stop = () => stream.cancel();
  }
  open(1);
  return () => {
    if (over) return;
    over = true;
    stop();
  };
}

type WireEvent<T> =
  | { readonly type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK'; readonly object: T; readonly cause?: string }
  | { readonly type: 'ERROR'; readonly object: Status };

const OBJECT = ',"object":';
const CAUSE = ',"cause":"';

/** Decodes `{"type":"ADDED","object":{…},"cause":"…"}`, whose object is the same for many watchers. */
function watchEventOf<T>(text: string): WireEvent<T> {
  const line = text.trimEnd();
  const from = line.indexOf(OBJECT);
  const to = line.endsWith('"}') ? line.lastIndexOf(CAUSE) : line.length - 1;
  const rest = JSON.parse(line.slice(0, from) + line.slice(to)) as Omit<WireEvent<T>, 'object'>;
  return Object.assign(rest, { object: parseShared(line.slice(from + OBJECT.length, to)) }) as WireEvent<T>;
}

function objectOf<T extends KubeObject>(body: unknown): T {
  return body as T;
}

const lists = new WeakMap<object, ObjectList<KubeObject>>();

/** Items of a typed list come without apiVersion and kind, which go without saying on the wire. */
function listOf<T extends KubeObject>(body: unknown, resource: Resource<T>): ObjectList<T> {
  const list = body as ObjectList<T> & { readonly items: readonly T[] | null };
  const known = lists.get(list);
  if (known !== undefined) return known as ObjectList<T>;
  const { metadata, items } = list;
  const apiVersion = resource.group === '' ? resource.version : `${resource.group}/${resource.version}`;
  const named = (items ?? []).map((item) =>
    isObject(item) && item['kind'] === undefined ? { ...item, apiVersion, kind: resource.kind } : item,
  );
  const complete = { metadata, items: named };
  lists.set(list, complete);
  return complete;
}

type Query = readonly (readonly [string, string | undefined])[];

function query(parameters: Query): string {
  const given = parameters.flatMap(([name, value]) =>
    value === undefined || value === '' ? [] : [`${name}=${encodeURIComponent(value)}`],
  );
  return given.length === 0 ? '' : `?${given.join('&')}`;
}

function listQuery(list: ListOptions): Query {
  return [
    ['labelSelector', list.labelSelector],
    ['fieldSelector', list.fieldSelector],
    ['resourceVersion', list.resourceVersion],
    ['limit', list.limit?.toString()],
    ['continue', list.continue],
  ];
}

function writeQuery(write: WriteOptions): Query {
  return [
    ['dryRun', write.dryRun === true ? 'All' : undefined],
    ['fieldManager', write.fieldManager],
  ];
}

function withBody(method: string, path: string, body: unknown, type = JSON_TYPE): RequestInit {
  return { method, path, body: stringifyJson(body), headers: { 'content-type': type } };
}

function deleteOptions(options: DeleteObjectOptions): object {
  const { uid, resourceVersion, gracePeriodSeconds, propagationPolicy } = options;
  return {
    kind: 'DeleteOptions',
    apiVersion: 'v1',
    gracePeriodSeconds,
    propagationPolicy,
    preconditions: uid === undefined && resourceVersion === undefined ? undefined : { uid, resourceVersion },
    dryRun: options.dryRun === true ? ['All'] : undefined,
  };
}
