import { isObject, readJson } from '../../lib/json.ts';
import { hostHeader, type Url } from '../../lib/url.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { createHttpClient } from '../../sim/net/http-client.ts';
import { RpcFailure, type HttpResponse, type RequestInit } from '../../sim/net/http.ts';
import { findHost } from '../../unix/commands/find-host.ts';
import type { Task } from '../../unix/task.ts';

/** Why a server gave no answer. */
export interface NoAnswer {
  readonly failure: 'unknown host' | RpcFailure['reason'];
  /** The server's address. Empty for an unknown host. */
  readonly ip: string;
  /** As the C library says it. */
  readonly text: string;
  readonly errno: number;
}

const ERRORS: Readonly<Record<NoAnswer['failure'], readonly [string, number]>> = {
  'unknown host': ['Name or service not known', -2],
  cancelled: ['Operation canceled', 125],
  refused: ['Connection refused', 111],
  reset: ['Connection reset by peer', 104],
  timeout: ['Connection timed out', 110],
  unreachable: ['No route to host', 113],
};

function noAnswer(failure: NoAnswer['failure'], ip = ''): NoAnswer {
  const [text, errno] = ERRORS[failure];
  return { failure, ip, text, errno };
}

/** Sends one request to a server of any protocol, by its name. */
export async function ask(
  task: Task,
  host: string,
  port: number | string,
  request: RequestInit,
  timeout: Micros = 30 * SECOND,
): Promise<HttpResponse | NoAnswer> {
  const ip = await findHost(task, host);
  if (ip === undefined) return noAnswer('unknown host');
  const client = createHttpClient(task.env, `${ip}:${port}`, { protocol: 'pod', timeout, connectTimeout: timeout });
  try {
    return await task.wait(client.request(request));
  } catch (error) {
    if (!(error instanceof RpcFailure)) throw error;
    return noAnswer(error.reason, ip);
  } finally {
    client.close();
  }
}

/** Sends one request to a URL, or to a path below it. */
export const askUrl = (
  task: Task,
  url: Url,
  { path = '', headers, ...request }: Omit<RequestInit, 'path'> & { readonly path?: string },
  timeout?: Micros,
): Promise<HttpResponse | NoAnswer> =>
  ask(
    task,
    url.host,
    url.port,
    {
      ...request,
      path: path === '' ? url.path : `${url.path.replace(/\/$/, '')}${path}`,
      headers: { host: hostHeader(url), ...headers },
    },
    timeout,
  );

/**
 * Asks a server that answers with JSON. People may name a server of another protocol, which closes the connection.
 * `fields`: an object in this protocol has one of them.
 */
export async function askJson<T>(
  task: Task,
  host: string,
  port: number | string,
  request: RequestInit,
  fields?: readonly string[],
): Promise<{ readonly reply: T } | NoAnswer> {
  const answer = await ask(task, host, port, request);
  if ('failure' in answer) return answer;
  const reply = readJson(answer.body);
  const isForeign = reply === undefined || (isObject(reply) && fields?.some((name) => name in reply) === false);
  return isForeign ? noAnswer('reset', host) : { reply: reply as T };
}

/** Reads a response that should be a list. Throws SyntaxError if it comes from a server of another kind. */
export function parseList<T>(body: string): readonly T[] {
  const list: unknown = JSON.parse(body);
  if (!Array.isArray(list)) throw new SyntaxError('not a list');
  return list;
}

/** Opens a TCP connection and closes it again. Returns the failure, if any. */
export async function reach(
  task: Task,
  host: string,
  port: number | string,
  timeout: Micros = 30 * SECOND,
): Promise<NoAnswer | undefined> {
  const ip = await findHost(task, host);
  if (ip === undefined) return noAnswer('unknown host');
  const opened = task.env.deferred<NoAnswer | undefined>();
  const connection = task.env.connect(
    `${ip}:${port}`,
    {
      open: () => opened.resolve(undefined),
      close: (reason) => opened.resolve(noAnswer(reason === 'closed' ? 'reset' : reason, ip)),
    },
    { protocol: 'pod', connectTimeout: timeout },
  );
  const failure = await task.wait(opened.promise);
  connection.close();
  return failure;
}
