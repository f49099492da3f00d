import { unescapeUrl } from '../../lib/url.ts';
import { formatHttpDate } from '../../lib/time.ts';
import type { Exchange } from '../../sim/net/http.ts';
import { parseOptions } from '../../unix/commands/options.ts';
import { lookUp, type Command, type CommandTable } from '../../unix/task.ts';
import { TYPES } from '../common/web-server.ts';
import { serveBeside, serveUntilStopped } from '../common/server.ts';

const NOT_FOUND =
  '<HTML><HEAD><TITLE>404 Not Found</TITLE></HEAD>\n<BODY><H1>404 Not Found</H1>\nThe requested URL was not found\n</BODY></HTML>\n';

/** `httpd -f -p 8080 -h /www`: the web server of busybox. Without `-f`, it runs in the background. */
const httpd: Command = async (task) => {
  const { flags, values } = parseOptions(task.argv.slice(1), 'fiv', 'pchur');
  const port = Number((values.get('p') ?? '80').replace(/^.*:/, ''));
  const root = task.path(values.get('h') ?? '.');
  const handle = (exchange: Exchange): void => {
    const respond = (code: number, body: string, more: Readonly<Record<string, string>>): void => {
      if (flags.has('v')) {
        const [ip = '', from = ''] = exchange.peer.split(':');
        void task.printError(`[::ffff:${ip}]:${from}: response:${code}\n`).catch(() => undefined);
      }
      exchange.respond(code, body, { date: formatHttpDate(task.env.now()), connection: 'close', ...more });
    };
    const path = unescapeUrl(exchange.request.path.split('?')[0] ?? '/');
    const file = task.path(`${root}/${path}${path.endsWith('/') ? 'index.html' : ''}`);
    const kind = task.fs.kind(file);
    if (kind === 'directory') return respond(302, '', { location: `${path}/` });
    if (kind === undefined) return respond(404, NOT_FOUND, { 'content-type': 'text/html' });
    const type = TYPES[file.split('.').at(-1) ?? ''] ?? 'application/octet-stream';
    respond(200, task.fs.read(file), { 'content-type': type });
  };
  if (flags.has('f')) return serveUntilStopped(task, port, handle);
  serveBeside(task, port, handle);
  return 0;
};

/** `busybox httpd …`: runs one of its commands. */
const busybox: Command = async (task) => {
  const argv = task.argv.slice(1);
  const found = lookUp(task.context.commands, task.fs, argv[0] ?? '', task.cwd);
  if ('error' in found) {
    await task.printError(`${argv[0] ?? ''}: applet not found\n`);
    return 127;
  }
  task.argv = argv;
  return found.command(task);
};

/** Commands that only busybox's own image has. */
export const APPLETS: CommandTable = { busybox, httpd };
