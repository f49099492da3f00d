import { unescapeUrl } from '../../../lib/url.ts';
import { formatDuration } from '../../../lib/duration.ts';
import { formatHttpDate } from '../../../lib/time.ts';
import { SECOND } from '../../../sim/env.ts';
import type { Exchange } from '../../../sim/net/http.ts';
import { FileError } from '../../../unix/file-system.ts';
import type { Command, Task } from '../../../unix/task.ts';
import { TYPES } from '../../common/web-server.ts';
import { flag, parameter, serveUntilStopped } from '../../common/server.ts';

const TEXT = 'text/plain; charset=utf-8';
const HTML = 'text/html; charset=utf-8';

/** Answers as Go's HTTP server does. */
export function reply(
  task: Task,
  exchange: Exchange,
  text: string,
  status = 200,
  headers: Readonly<Record<string, string>> = {},
): void {
  const date = formatHttpDate(task.env.now());
  exchange.respond(status, exchange.request.method === 'HEAD' ? '' : text, {
    'content-type': TEXT,
    'content-length': String(text.length),
    date,
    ...headers,
  });
}

const done = async (): Promise<void> => {};

export const serveHostname: Command = (task) =>
  serveUntilStopped(
    task,
    Number(flag(task, 'port', '9376')),
    (exchange) => reply(task, exchange, task.context.hostname),
    done,
  );

/** Healthy for ten seconds only. */
export const liveness: Command = (task) => {
  const started = task.env.uptime();
  return serveUntilStopped(
    task,
    8080,
    (exchange) => {
      const url = exchange.request.path;
      const age = task.env.uptime() - started;
      switch (url.split('?')[0]) {
        case '/started':
          return reply(task, exchange, formatDuration(age));
        case '/healthz':
          return age > 10 * SECOND ? reply(task, exchange, `error: ${age / SECOND}`, 500) : reply(task, exchange, 'ok');
        case '/redirect':
          return reply(task, exchange, '', 302, { location: unescapeUrl(parameter(url, 'loc')) });
        default:
          return reply(task, exchange, '404 page not found\n', 404);
      }
    },
    done,
  );
};

/** Serves the container's files. */
export const testWebserver: Command = (task) =>
  serveUntilStopped(
    task,
    Number(flag(task, 'port', '80')),
    (exchange) => {
      const path = task.path(unescapeUrl(exchange.request.path.split('?')[0] ?? '/'));
      const kind = task.fs.kind(path);
      const headers = { 'cache-control': 'private', 'access-control-allow-origin': '*' };
      if (kind === undefined) return reply(task, exchange, '404 page not found\n', 404, headers);
      try {
        if (kind === 'file') {
          const type = TYPES[path.split('.').at(-1) ?? ''] ?? TEXT;
          return reply(task, exchange, task.fs.read(path), 200, { ...headers, 'content-type': type });
        }
        const entries = task.fs.list(path).map((name) => {
          const shown = task.fs.kind(task.path(`${path}/${name}`)) === 'directory' ? `${name}/` : name;
          return `<a href="${shown}">${shown}</a>\n`;
        });
        const page = `<!doctype html>\n<meta name="viewport" content="width=device-width">\n<pre>\n${entries.join('')}</pre>\n`;
        return reply(task, exchange, page, 200, { ...headers, 'content-type': HTML });
      } catch (error) {
        if (!(error instanceof FileError)) throw error;
        return reply(task, exchange, '403 Forbidden\n', 403, headers);
      }
    },
    done,
  );

/** Serves the value of each variable `SERVE_PORT_<port>` on its port. Encryption is not simulated here. */
export const porter: Command = async (task) => {
  const asJson = task.argv.some((word) => /^--json-response(=true)?$/.test(word));
  const ports = [...task.vars].flatMap(([name, value]) => {
    const port = /^SERVE_(?:TCP_|TLS_)?PORT_(\d+)$/.exec(name)?.[1];
    return port === undefined ? [] : [{ port: Number(port), value }];
  });
  const serving = ports.map(({ port, value }) =>
    serveUntilStopped(
      task,
      port,
      (exchange) =>
        asJson
          ? reply(task, exchange, JSON.stringify({ Method: exchange.request.method, Body: value }), 200, {
              'content-type': 'application/json',
            })
          : reply(task, exchange, value, 200, value.startsWith('<a ') ? { 'content-type': HTML } : {}),
      done,
    ),
  );
  let code = 0;
  for (const one of serving) code = Math.max(code, await one);
  return ports.length === 0 ? task.forever() : code;
};
