import type { Micros } from '../../sim/env.ts';
import type { Exchange } from '../../sim/net/http.ts';
import { escapeHtml } from '../../lib/html-text.ts';
import { formatHttpDate } from '../../lib/time.ts';
import type { ImageContent } from '../../oci/catalogue.ts';
import type { Command, CommandTable, Task } from '../../unix/task.ts';
import { ask, type NoAnswer } from '../common/client.ts';
import { answerSafely, parameter, serveUntilStopped } from '../common/server.ts';

/** A neighbour gave no useful answer. */
export class LostNeighbour extends Error {
  override readonly name = 'LostNeighbour';
}

/** A request to a web service, and the service's own calls. */
export interface Visit {
  readonly task: Task;
  readonly method: string;
  /** Without the query. */
  readonly path: string;
  /** The path with its query. */
  readonly target: string;
  readonly body: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly peer: string;
  /** A parameter of the query or of a form. */
  value(name: string): string;
  /** Sends a request to another service over the network. Throws LostNeighbour without a successful answer. */
  call(address: string, path: string, body?: string): Promise<string>;
}

export interface Page {
  readonly status?: number;
  readonly type?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly text: string;
}

type Route = string | ((visit: Visit) => Page | string | Promise<Page | string>);

/** A web service that may call others. */
export interface ServiceSpec {
  readonly port: number | ((task: Task) => number);
  /** A stand-in can't know whether the real program serves HTTP or HTTPS. */
  readonly anyScheme?: true;
  /** Processor time before it is ready. */
  readonly startup?: Micros;
  /** Log lines when it is ready. */
  readonly ready?: (task: Task, port: number) => readonly string[];
  /** Runs beside the server. */
  readonly background?: (task: Task) => Promise<void>;
  /** After SIGTERM, the server answers until this ends. */
  readonly goodbye?: () => Promise<void>;
  /** Answers by path. `/items/` also answers `/items/7`, and `*` everything else. */
  readonly routes: Readonly<Record<string, Route>>;
  /** A log line for each request. */
  readonly log?: (visit: Visit, status: number) => string;
  /** Learns of each answer, to count them. */
  readonly answered?: (status: number) => void;
  /** The answer when a neighbour is lost. Default: 500 with the reason. */
  readonly failed?: (reason: string) => Page;
}

export const json = (value: unknown, status = 200): Page => ({
  status,
  type: 'application/json',
  text: JSON.stringify(value),
});
/** The title is any text. The body is markup: escape the texts in it. */
export const html = (title: string, body: string, status = 200): Page => ({
  status,
  type: 'text/html; charset=utf-8',
  text: `<!doctype html>\n<html>\n<head><title>${escapeHtml(title)}</title></head>\n<body>\n${body}\n</body>\n</html>\n`,
});
/** Stands in for a web interface that the real image runs as scripts in the browser. */
export const missingInterface = (title: string, body = ''): Page =>
  html(
    title,
    `<h1>${escapeHtml(title)}</h1>\n<p>The server is running, but Kubarium doesn't simulate this web interface.</p>${body}`,
  );
/** Probes, curl and the visitors don't ask for HTML. */
export const isFromBrowser = ({ headers }: Visit): boolean => headers['accept']?.includes('text/html') === true;
export const redirect = (location: string): Page => ({ status: 302, headers: { location }, text: '' });

/** Why a server gave no answer, as Go says it. */
export function reasonOf(address: string, answer: NoAnswer): string {
  const [host = '', port = ''] = address.split(':');
  if (answer.failure === 'unknown host') return `dial tcp: lookup ${host}: no such host`;
  const text = answer.failure === 'refused' ? 'connect: connection refused' : 'i/o timeout';
  return `dial tcp ${answer.ip}:${port === '' ? 80 : port}: ${text}`;
}

function visitOf(task: Task, exchange: Exchange): Visit {
  const { method, path, body, headers } = exchange.request;
  return {
    task,
    method,
    path: path.split('?')[0] ?? '/',
    target: path,
    body,
    headers,
    peer: exchange.peer,
    value: (name) => parameter(path, name) || parameter(`?${body}`, name),
    async call(address, target, data) {
      const [host = '', port = '80'] = address.split(':');
      const method = data === undefined ? 'GET' : 'POST';
      const answer = await ask(task, host, port, {
        method,
        path: target,
        headers: { host },
        ...(data === undefined ? {} : { body: data }),
      });
      if ('failure' in answer) throw new LostNeighbour(reasonOf(address, answer));
      if (answer.status >= 400) throw new LostNeighbour(`${address} answered ${answer.status}: ${answer.body.trim()}`);
      return answer.body;
    },
  };
}

function routeOf(routes: ServiceSpec['routes'], path: string): Route | undefined {
  if (Object.hasOwn(routes, path)) return routes[path];
  const prefix = Object.keys(routes)
    .filter((route) => route !== '/' && route.endsWith('/') && path.startsWith(route))
    .sort((a, b) => b.length - a.length)[0];
  return routes[prefix ?? '*'];
}

async function answer(visit: Visit, spec: ServiceSpec): Promise<Page> {
  const route = routeOf(spec.routes, visit.path);
  if (route === undefined) return { status: 404, text: '404 page not found\n' };
  try {
    const page = typeof route === 'string' ? route : await route(visit);
    return typeof page === 'string' ? { text: page } : page;
  } catch (error) {
    if (!(error instanceof LostNeighbour)) throw error;
    await visit.task.printError(`error: ${error.message}\n`);
    return spec.failed?.(error.message) ?? { status: 500, text: `${error.message}\n` };
  }
}

const BROKEN: Page = { status: 500, text: 'Internal Server Error\n' };

/** The program of a web service. */
export function webService(spec: ServiceSpec): Command {
  return async (task) => {
    const port = typeof spec.port === 'number' ? spec.port : spec.port(task);
    if (spec.startup !== undefined) await task.work(spec.startup);
    for (const line of spec.ready?.(task, port) ?? []) await task.print(`${line}\n`);
    const { background } = spec;
    if (background !== undefined) task.env.spawn(() => background(task));
    return serveUntilStopped(
      task,
      port,
      (exchange) =>
        task.env.spawn(async () => {
          const visit = visitOf(task, exchange);
          const page = await answerSafely(task, visit, () => answer(visit, spec), BROKEN);
          const { status = 200, type = 'text/plain; charset=utf-8', headers = {}, text } = page;
          exchange.respond(status, visit.method === 'HEAD' ? '' : text, {
            'content-type': type,
            date: formatHttpDate(task.env.now()),
            ...headers,
          });
          spec.answered?.(status);
          const line = spec.log?.(visit, status);
          if (line !== undefined) await task.print(`${line}\n`);
        }),
      spec.goodbye,
      spec.anyScheme && { anyScheme: true },
    );
  };
}

/** An image with one program, known by the names that manifests use. `tools`: further commands, such as a shell. */
export function serviceImage(names: string, command: Command | ServiceSpec, tools: CommandTable = {}): ImageContent {
  const run = typeof command === 'function' ? command : webService(command);
  return { commands: { ...tools, ...Object.fromEntries(names.split(' ').map((name) => [name, run])) } };
}

/** The health service of gRPC servers, which probes ask. */
export const GRPC_HEALTH: ServiceSpec['routes'] = {
  '/grpc.health.v1.Health/Check': () => json({ status: 'SERVING' }),
};

/** The port of a variable such as PORT. */
export const portFrom =
  (variable: string, fallback: number) =>
  (task: Task): number =>
    Number(task.vars.get(variable) ?? fallback);

/** The value of a variable with a neighbour's address. */
export const addressOf = ({ task }: Pick<Visit, 'task'>, variable: string, fallback: string): string =>
  (task.vars.get(variable) ?? fallback).replace(/^https?:\/\//, '').replace(/\/$/, '');
