import { unescapeUrl } from '../../lib/url.ts';
import { formatHttpDate } from '../../lib/time.ts';
import type { Exchange } from '../../sim/net/http.ts';
import type { Command, CommandTable, Task } from '../../unix/task.ts';
import { refuse } from '../../unix/commands/refuse.ts';
import type { Output } from '../languages/php/output.ts';
import { renderPhp } from '../languages/php/php.ts';
import { Unsupported } from '../languages/python/lexer.ts';
import { TYPES } from '../common/web-server.ts';
import { flag, serveUntilStopped } from '../common/server.ts';

/** PHP shows pages with short programs. Apache, PHP-FPM and the server of `php -S` share them. */

async function render(task: Task, page: string, exchange?: Exchange): Promise<Output | undefined> {
  try {
    return await renderPhp(task, page, exchange && { ...exchange.request, peer: exchange.peer });
  } catch (error) {
    if (!(error instanceof Unsupported)) throw error;
    task.context.onNotExecuted?.('Kubarium runs only short PHP scripts');
    await task.printError(`Kubarium cannot run this program: it does not understand "${error.message}".\n`);
    return undefined;
  }
}

function serve(task: Task, port: number, root: string): Promise<number> {
  return serveUntilStopped(task, port, (exchange) => task.env.spawn(() => answer(task, exchange, root)));
}

async function answer(task: Task, exchange: Exchange, root: string): Promise<void> {
  // nginx says which file it wants.
  const asked = exchange.request.headers['script-filename'];
  const path = task.path(asked ?? `${root}/${unescapeUrl(exchange.request.path.split('?')[0] ?? '/')}`);
  const found = [path, `${path}/index.php`, `${path}/index.html`].find((file) => task.fs.kind(file) === 'file');
  const date = formatHttpDate(task.env.now());
  if (found === undefined) {
    const status = task.fs.kind(path) === 'directory' ? 403 : 404;
    const title = status === 403 ? 'Forbidden' : 'Not Found';
    return exchange.respond(status, `<h1>${title}</h1>\n`, { date, 'content-type': 'text/html; charset=iso-8859-1' });
  }
  if (!found.endsWith('.php')) {
    const type = TYPES[found.split('.').at(-1) ?? ''] ?? 'text/html';
    return exchange.respond(200, task.fs.read(found), { date, 'content-type': type });
  }
  const page = await render(task, task.fs.read(found), exchange);
  if (page === undefined) return exchange.respond(500, '', { date });
  const headers = { date, 'content-type': 'text/html; charset=UTF-8', ...Object.fromEntries(page.headers) };
  exchange.respond(page.status, page.text, headers);
}

export const php: Command = async (task) => {
  const [, option, program = ''] = task.argv;
  if (option === '-S') return serve(task, Number(program.split(':').at(-1)), task.path(flag(task, 't', '.')));
  if (option === undefined || option === '-a') return 0;
  if (option === '-v' || option === '--version') {
    await task.print(`PHP ${task.context.version ?? ''} (cli)\n`);
    return 0;
  }
  if (option === '-r') return (await render(task, `<?php ${program}`))?.exitCode ?? 255;
  if (option.startsWith('-')) return refuse(task, `the option ${option}`);
  if (task.fs.kind(task.path(option)) !== 'file') {
    await task.print(`Could not open input file: ${option}\n`);
    return 1;
  }
  return (await render(task, task.fs.read(task.path(option))))?.exitCode ?? 255;
};

/** Images with a web server and PHP in one container. */
const together =
  (root: string, port: number): Command =>
  (task) =>
    serve(task, port, task.vars.get('WEB_DOCUMENT_ROOT') ?? root);

export const PHP_COMMANDS: CommandTable = {
  /** Of webdevops/php-nginx. */
  supervisord: together('/app', 80),
  /** Of richarvey/nginx-php-fpm. */
  '/start.sh': together('/var/www/html', 80),
  /** Of trafex/php-nginx. */
  '/usr/bin/supervisord': together('/var/www/html', 8080),
  'apache2-foreground': async (task) => {
    await task.printError("AH00094: Command line: 'apache2 -D FOREGROUND'\n");
    return serve(task, 80, '/var/www/html');
  },
  php,
  /** FastCGI is not HTTP, but a probe of the port succeeds. */
  'php-fpm': async (task) => {
    await task.printError('NOTICE: fpm is running, pid 1\nNOTICE: ready to handle connections\n');
    return serve(task, 9000, '/var/www/html');
  },
};
