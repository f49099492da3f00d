import type { EtcdError } from '../../api/protocols/etcd.ts';
import { isObject } from '../../lib/json.ts';
import { SECOND, type Address, type Micros } from '../../sim/env.ts';
import { grpcHandshakeError } from '../../sim/net/http-client.ts';
import { RpcFailure, type HttpClient } from '../../sim/net/http.ts';
import type { EtcdctlCall } from './contract.ts';
import { log } from './log.ts';

export class EtcdctlError extends Error {
  readonly exitCode: number;
  constructor(message: string, exitCode = 1) {
    super(message);
    this.exitCode = exitCode;
  }
}

const COMMAND_TIMEOUT = 5 * SECOND;
const PREFACE = 'connection error: desc = "error reading server preface: EOF"';

/** Calls one endpoint. Throws EtcdctlError with etcd's or gRPC's text. */
export async function callAt<T>(client: HttpClient, path: string, request: object): Promise<T> {
  const response = await client.request(
    { method: 'POST', path, body: JSON.stringify(request) },
    { timeout: COMMAND_TIMEOUT, protocol: 'etcd' },
  );
  if (response.status >= 200 && response.status < 300) return decode<T>(response.body);
  throw new EtcdctlError(errorText(response.body));
}

export function errorText(body: string): string {
  try {
    const error: unknown = JSON.parse(body);
    if (isEtcdError(error)) return error.message;
  } catch {
    return body;
  }
  return body;
}

function isEtcdError(value: unknown): value is EtcdError {
  return isObject(value) && typeof value['message'] === 'string';
}

/** The contract in api/protocols/etcd defines the answers' types. */
function decode<T>(body: string): T {
  const value: T = JSON.parse(body);
  return value;
}

/** Tries the endpoints in turn until one answers. */
export async function call<T>(command: EtcdctlCall, path: string, request: object): Promise<T> {
  const { connect, endpoints, io } = command;
  const started = io.uptime();
  let last = 'no endpoints available';
  for (const endpoint of endpoints) {
    const client = connect(endpoint);
    try {
      return await callAt<T>(client, path, request);
    } catch (error) {
      if (!(error instanceof RpcFailure)) throw error;
      last = failureText(error);
    } finally {
      client.close();
    }
  }
  throw new EtcdctlError(await untilDeadline(command, path, started, last));
}

/**
 * A client without a connection waits for one until the end of its time, and then logs why there is none. Returns the error of the call. Models
 * client/v3/retry_interceptor.go.
 */
async function untilDeadline(
  { io, endpoints, flags }: EtcdctlCall,
  method: string,
  started: Micros,
  reason: string,
): Promise<string> {
  if (!reason.startsWith('connection error')) return reason;
  const [endpoint = ''] = endpoints;
  // Without certificates and `https://`, the client does not speak TLS, and the server hangs up.
  const isPlain = !endpoint.startsWith('https://') && [flags.get('cert'), flags.get('cacert')].every((path) => !path);
  const why = isPlain && /tls:/.test(reason) ? PREFACE : reason;
  await io.sleep(Math.max(0, started + COMMAND_TIMEOUT - io.uptime()));
  log(io, 'warn', {
    logger: 'etcd-client',
    caller: `v3@v${io.version}/retry_interceptor.go:65`,
    msg: 'retrying of unary invoker failed',
    target: `etcd-endpoints://0xc0004a6000/${endpoint.replace(/^https?:\/\//, '')}`,
    method,
    attempt: 0,
    error: `rpc error: code = DeadlineExceeded desc = latest balancer error: last connection error: ${why}`,
  });
  return 'context deadline exceeded';
}

export function failureText(failure: RpcFailure): string {
  const handshake = grpcHandshakeError(failure);
  if (handshake !== undefined) return handshake;
  switch (failure.reason) {
    case 'refused':
      return `connection error: desc = "transport: Error while dialing: dial tcp ${failure.address}: connect: connection refused"`;
    case 'unreachable':
      return `connection error: desc = "transport: Error while dialing: dial tcp ${failure.address}: connect: no route to host"`;
    case 'reset':
      return `rpc error: code = Unavailable desc = error reading from server: EOF`;
    case 'timeout':
      return 'context deadline exceeded';
    case 'cancelled':
      return 'context canceled';
  }
}

export interface PerEndpoint<T> {
  readonly endpoint: Address;
  readonly result?: T;
  readonly error?: string;
}

/** Calls every endpoint. */
export async function callEach<T>(command: EtcdctlCall, path: string, request: object): Promise<PerEndpoint<T>[]> {
  const { connect, endpoints, io } = command;
  const results: PerEndpoint<T>[] = [];
  for (const endpoint of endpoints) {
    const client = connect(endpoint);
    const started = io.uptime();
    try {
      results.push({ endpoint, result: await callAt<T>(client, path, request) });
    } catch (error) {
      if (error instanceof RpcFailure) {
        const only = { ...command, endpoints: [endpoint] };
        results.push({ endpoint, error: await untilDeadline(only, path, started, failureText(error)) });
      } else if (error instanceof EtcdctlError) results.push({ endpoint, error: error.message });
      else throw error;
    } finally {
      client.close();
    }
  }
  return results;
}
