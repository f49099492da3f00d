// The requests of `fetch`, `http` and `https`. Each has a connection of its own over the simulated network.
import { publicAuthority } from '../../../../lib/x509/public-authority.ts';
import { SECOND, SYSTEM_AUTHORITIES, type Cancel } from '../../../../sim/env.ts';
import { createHttpClient } from '../../../../sim/net/http-client.ts';
import type { HttpClientOptions } from '../../../../sim/net/http.ts';
import { lookUpName } from '../../../../sim/net/resolver.ts';
import { resolveHost } from '../../../../unix/commands/find-host.ts';
import { resolverOf } from '../../../../unix/commands/name-lookup.ts';
import type { Task } from '../../../../unix/task.ts';
import type { HttpClientCalls, OutgoingRequest, ResponseEvent, SystemError } from '../protocol-net.ts';
import { parseRequest } from './network-arguments.ts';
import { lookupError, systemErrorOf } from './network-errors.ts';
import type { NodeProcess } from './process.ts';

const MAX_OPEN_REQUESTS = 1000;

/** The host's work for a request. */
const REQUEST_STEPS = 20_000;

const TOO_MANY: SystemError = {
  message: `connect EMFILE: Kubarium allows ${MAX_OPEN_REQUESTS} open requests in one process`,
  errno: -24,
  code: 'EMFILE',
  syscall: 'connect',
};

export function httpClientCalls(process: NodeProcess): HttpClientCalls {
  const { task } = process;
  const open = new Map<number, Cancel>();
  const close = (handle: number): void => {
    const cancel = open.get(handle);
    open.delete(handle);
    cancel?.();
  };
  process.onExit(() => [...open.keys()].forEach(close));

  function start(handle: number, request: OutgoingRequest, options: HttpClientOptions): void {
    if (open.size >= MAX_OPEN_REQUESTS) return process.emit(handle, { type: 'error', error: TOO_MANY });
    close(handle);
    open.set(handle, () => {});
    const report = (event: ResponseEvent): void => {
      if (!open.has(handle)) return;
      process.emit(handle, event);
      if (event.type === 'end' || event.type === 'error') close(handle);
    };
    const connect = (ip: string): void => void open.set(handle, send(task, ip, request, options, report));
    const known = resolveHost(task, /^(?:0\.0\.0\.0|::1?|\[::\])$/.test(request.host) ? 'localhost' : request.host);
    if (known !== undefined) return connect(known);
    const resolver = resolverOf(task);
    task.env.spawn(async () => {
      const found = await lookUpName(task.env, resolver, request.host);
      const ip = found.kind === 'found' ? found.records.find(({ type }) => type === 'A')?.data : undefined;
      if (ip === undefined) report({ type: 'error', error: lookupError(request.host, found.kind === 'silent') });
      else if (open.has(handle)) connect(ip);
    });
  }

  return {
    httpRequest(handle, given) {
      const request = parseRequest(given);
      const options = connectOptions(task, request);
      process.charge(REQUEST_STEPS);
      process.defer(() => start(handle, request, options));
    },
    httpAbort: (handle) => process.defer(() => close(handle)),
  };
}

function send(
  { env }: Task,
  ip: string,
  { host, port, method, path, headers, body }: OutgoingRequest,
  options: HttpClientOptions,
  report: (event: ResponseEvent) => void,
): Cancel {
  const remote = `${ip}:${port}`;
  const client = createHttpClient(env, remote, options);
  client.stream(
    { method, path, headers, body },
    {
      head(response) {
        report({ type: 'head', status: response.status, headers: response.headers, remote });
        if (response.body !== '') report({ type: 'data', text: response.body });
      },
      data: (text) => report({ type: 'data', text }),
      end: () => report({ type: 'end' }),
      fail: (failure) => report({ type: 'error', error: systemErrorOf(failure, options.serverName ?? host) }),
    },
  );
  return () => client.close();
}

function connectOptions(task: Task, { host, tls, connectTimeoutSeconds }: OutgoingRequest): HttpClientOptions {
  const plain = { protocol: 'pod', scheme: 'http', connectTimeout: connectTimeoutSeconds * SECOND } as const;
  if (tls === null) return plain;
  const { cert, key, ca, servername = host, verifies } = tls;
  return {
    ...plain,
    scheme: 'https',
    serverName: servername,
    openssl: true,
    authorities: verifies ? (ca ?? defaultAuthorities(task)) : undefined,
    credentials: cert === undefined ? undefined : { certificate: cert, key: key ?? cert },
  };
}

function defaultAuthorities(task: Task): string {
  const path = task.path(task.vars.get('NODE_EXTRA_CA_CERTS') ?? '/');
  return task.fs.kind(path) === 'file' ? `${publicAuthority()}\n${task.fs.read(path)}` : SYSTEM_AUTHORITIES;
}
