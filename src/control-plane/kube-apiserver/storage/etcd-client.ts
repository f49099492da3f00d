import type {
  CompactRequest,
  EtcdError,
  LeaseGrantRequest,
  LeaseGrantResponse,
  RangeRequest,
  RangeResponse,
  TxnRequest,
  TxnResponse,
  WatchRequest,
  WatchResponse,
} from '../../../api/protocols/etcd.ts';
import type { ClientTls, Env, Micros } from '../../../sim/env.ts';
import type { CreateHttpClient, HttpClient, HttpResponse } from '../../../sim/net/http.ts';
import { logText } from '../../../client/klog.ts';
import { EtcdPaths } from '../../../api/protocols/etcd.ts';
import { decodeWatchResponse } from '../../../api/protocols/etcd-watch-text.ts';
import { must } from '../../../lib/assert.ts';
import { isObject } from '../../../lib/json.ts';
import { StacklessError } from '../../../lib/stackless-error.ts';
import { MILLISECOND, SECOND } from '../../../lib/time.ts';
import { grpcHandshakeError } from '../../../sim/net/http-client.ts';
import { RpcFailure } from '../../../sim/net/http.ts';

/** etcd refused a request or was unreachable. `message` is that of upstream's client. */
export class EtcdFailure extends StacklessError {
  override readonly name = 'EtcdFailure';
  /** The name of a gRPC code: Unavailable, DeadlineExceeded, OutOfRange … */
  readonly code: string;
  constructor(code: string, message: string) {
    super(message);
    this.code = code;
  }
}

export interface EtcdWatchStream {
  send(request: WatchRequest): void;
  cancel(): void;
}

export interface EtcdWatchHandlers {
  response(response: WatchResponse): void;
  /** The stream has ended. */
  closed(): void;
}

/** The requests of kube-apiserver to etcd. */
export interface EtcdApi {
  range(request: RangeRequest): Promise<RangeResponse>;
  txn(request: TxnRequest): Promise<TxnResponse>;
  compact(request: CompactRequest): Promise<void>;
  leaseGrant(request: LeaseGrantRequest): Promise<LeaseGrantResponse>;
  watch(handlers: EtcdWatchHandlers): EtcdWatchStream;
  /** The value is encrypted with an old key or provider, so the next update must write it again. */
  isStale?(key: string): boolean;
  /** Checks the health of the member in use. */
  healthy(timeout: Micros): Promise<boolean>;
}

export interface EtcdClient extends EtcdApi {
  /** A member has answered since the start. */
  reached(): boolean;
}

/**
 * Rounds over all endpoints before the client reports an unreachable etcd, and the pause between them. Models the retry interceptor of etcd
 * clientv3.
 */
const MAX_ROUNDS = 10;
const ROUND_PAUSE = 100 * MILLISECOND;
/** Longer than any API request, so that requests time out first with their own error. */
const CALL_TIMEOUT = 60 * SECOND;
/** After this time, the client returns to the first member, which is usually local. */
const RETURN_AFTER = 10 * SECOND;
/** gRPC increases the time between attempts and logs a warning for each. */
const WARN_EVERY = 10 * SECOND;

/** Keeps one connection per member. After a failure it uses the next member, as a gRPC load balancer does. */
export function createEtcdClient(
  env: Env,
  createHttpClient: CreateHttpClient,
  servers: readonly string[],
  tls: ClientTls = {},
): EtcdClient {
  const clients: readonly HttpClient[] = servers.map((server) =>
    createHttpClient(env, server, { protocol: 'etcd', userAgent: 'kube-apiserver', timeout: CALL_TIMEOUT, ...tls }),
  );
  let current = 0;
  let leftAt = 0;
  let warnedAt = -WARN_EVERY;
  let reached = false;
  const inUse = (): HttpClient => {
    if (current !== 0 && env.uptime() - leftAt > RETURN_AFTER) current = 0;
    return must(clients[current], 'no etcd servers');
  };
  /** Switches to the next member, unless another call has already done so. */
  const leave = (failed: HttpClient, why: string): void => {
    if (inUse() !== failed) return;
    if (env.uptime() - warnedAt >= WARN_EVERY) {
      warnedAt = env.uptime();
      const { address } = failed;
      const text = `grpc: addrConn.createTransport failed to connect to {Addr: "${address}", ServerName: "${address}", }`;
      logText(env, 'W', 'logging.go:55', `[core] ${text}. Err: ${why.replace(/^rpc error: .*? desc = /, '')}`);
    }
    current = (current + 1) % clients.length;
    leftAt = env.uptime();
  };

  async function call(path: string, body: object, mutates: boolean): Promise<string> {
    let last: EtcdFailure | undefined;
    for (let round = 0; round < MAX_ROUNDS; round++) {
      if (round > 0) await env.sleep(ROUND_PAUSE);
      for (let i = 0; i < clients.length; i++) {
        const client = inUse();
        const outcome = await attempt(client, path, body);
        reached ||= typeof outcome === 'string' || !outcome.leave;
        if (typeof outcome === 'string') return outcome;
        last = outcome.failure;
        if (outcome.leave) leave(client, outcome.failure.message);
        if (!outcome.retry || (mutates && !outcome.definite)) throw outcome.failure;
      }
    }
    throw must(last);
  }

  return {
    range: async (request) => decode<RangeResponse>(await call(EtcdPaths.range, request, false)),
    txn: async (request) => decode<TxnResponse>(await call(EtcdPaths.txn, request, true)),
    compact: async (request) => {
      await call(EtcdPaths.compact, request, true);
    },
    leaseGrant: async (request) => decode<LeaseGrantResponse>(await call(EtcdPaths.leaseGrant, request, true)),
    watch: (handlers) => openWatch(inUse(), handlers, leave),
    healthy: (timeout) => probe(inUse(), timeout, leave),
    reached: () => reached,
  };
}

interface FailedAttempt {
  readonly failure: EtcdFailure;
  /** The member caused the failure, so use another one. */
  readonly leave: boolean;
  /** A retry may help. */
  readonly retry: boolean;
  /** The call certainly had no effect. */
  readonly definite: boolean;
}

async function attempt(client: HttpClient, path: string, body: object): Promise<string | FailedAttempt> {
  try {
    const response = await client.request({ method: 'POST', path, body: JSON.stringify(body) }, { protocol: 'etcd' });
    if (response.status === 200) return response.body;
    const failure = failureOf(response);
    const unavailable = failure.code === 'Unavailable';
    return { failure, leave: false, retry: unavailable, definite: false };
  } catch (error) {
    if (!(error instanceof RpcFailure)) throw error;
    const retry = error.reason !== 'timeout' && error.reason !== 'cancelled';
    return { failure: transportFailure(error), leave: true, retry, definite: error.definite };
  }
}

function failureOf(response: HttpResponse): EtcdFailure {
  const parsed = parseError(response.body);
  return new EtcdFailure(parsed?.code ?? 'Unknown', parsed?.message ?? `etcd answered ${response.status}`);
}

function parseError(body: string): EtcdError | undefined {
  try {
    const value: unknown = JSON.parse(body);
    if (!isObject(value) || typeof value['message'] !== 'string') return undefined;
    return { code: typeof value['code'] === 'string' ? value['code'] : 'Unknown', message: value['message'] };
  } catch {
    return undefined;
  }
}

/** Uses grpc-go's texts. */
function transportFailure(error: RpcFailure): EtcdFailure {
  const handshake = grpcHandshakeError(error);
  if (handshake !== undefined)
    return new EtcdFailure('Unavailable', `rpc error: code = Unavailable desc = ${handshake}`);
  switch (error.reason) {
    case 'refused':
    case 'unreachable': {
      const cause = error.reason === 'refused' ? 'connection refused' : 'no route to host';
      return new EtcdFailure(
        'Unavailable',
        `rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial tcp ${error.address}: connect: ${cause}"`,
      );
    }
    case 'reset':
      return new EtcdFailure('Unavailable', 'rpc error: code = Unavailable desc = error reading from server: EOF');
    case 'timeout':
    case 'cancelled':
      return new EtcdFailure('DeadlineExceeded', 'context deadline exceeded');
  }
}

/** Parses etcd's answers. The contract defines their types. */
function decode<T>(text: string): T {
  return JSON.parse(text) as T;
}

function openWatch(
  client: HttpClient,
  handlers: EtcdWatchHandlers,
  leave: (client: HttpClient, why: string) => void,
): EtcdWatchStream {
  let open = true;
  const close = (): void => {
    if (!open) return;
    open = false;
    handlers.closed();
  };
  const fail = (failure: RpcFailure): void => {
    if (open) leave(client, transportFailure(failure).message);
    close();
  };
  const stream = client.stream(
    { method: 'POST', path: EtcdPaths.watch, headers: { hasleader: 'true' }, body: '' },
    {
      data: (text) => {
        if (open) handlers.response(decodeWatchResponse(text));
      },
      end: close,
      fail,
    },
    { protocol: 'etcd' },
  );
  return {
    send: (request) => stream.send(JSON.stringify(request)),
    cancel: () => {
      open = false;
      stream.cancel();
    },
  };
}

/** Reads a key instead of etcd's health: with an alarm, the API still serves reads. Models newETCD3HealthCheck. */
async function probe(
  client: HttpClient,
  timeout: Micros,
  leave: (client: HttpClient, why: string) => void,
): Promise<boolean> {
  try {
    const body = JSON.stringify({ key: '/registry/health' } satisfies RangeRequest);
    const request = { method: 'POST', path: EtcdPaths.range, body };
    return (await client.request(request, { timeout, protocol: 'etcd' })).status === 200;
  } catch (error) {
    if (!(error instanceof RpcFailure)) throw error;
    leave(client, transportFailure(error).message);
    return false;
  }
}
