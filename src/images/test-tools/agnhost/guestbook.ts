import { SECOND } from '../../../sim/env.ts';
import type { Exchange } from '../../../sim/net/http.ts';
import { isObject } from '../../../lib/json.ts';
import type { Command, Task } from '../../../unix/task.ts';
import { ask } from '../../common/client.ts';
import { flag, logLine, parameter, serveUntilStopped } from '../../common/server.ts';
import { reply } from './servers.ts';

const REGISTER_TIMEOUT = 15 * SECOND;

interface Book {
  readonly entries: Map<string, string>;
  readonly replicas: string[];
  readonly backendPort: string;
}

/** A guestbook with a primary and replicas that copy its entries. Models test/images/agnhost/guestbook. */
export const guestbook: Command = async (task) => {
  const book: Book = { entries: new Map(), replicas: [], backendPort: flag(task, 'backend-port', '6379') };
  const primary = flag(task, 'replicaof', '');
  if (primary !== '')
    task.env.spawn(async () => {
      if (await register(task, book, primary)) return;
      await logLine(task, 'Timed out while registering to primary.');
      task.env.exit(1);
    });
  return serveUntilStopped(
    task,
    Number(flag(task, 'http-port', '80')),
    (exchange) => task.env.spawn(() => answer(task, book, exchange)),
    async () => {},
  );
};

/** Copies the primary's entries and asks for later ones. */
async function register(task: Task, book: Book, primary: string): Promise<boolean> {
  const began = task.env.uptime();
  while (task.env.uptime() - began < REGISTER_TIMEOUT) {
    const text = await get(task, primary, book.backendPort, `register?host=${task.env.ip}`);
    if (typeof text === 'string') {
      const { data }: { data?: unknown } = JSON.parse(text);
      for (const [key, value] of Object.entries(isObject(data) ? data : {})) book.entries.set(key, String(value));
      await logLine(task, `Registered to node: ${primary}`);
      return true;
    }
    await logLine(task, `encountered error while registering to primary: ${text.error}. Retrying in 1s.`);
    await task.env.sleep(SECOND);
  }
  return false;
}

async function answer(task: Task, book: Book, exchange: Exchange): Promise<void> {
  const url = exchange.request.path;
  const key = parameter(url, 'key');
  const value = parameter(url, 'value');
  await logLine(task, `GET ${url}`);
  switch (url.split('?')[0]) {
    case '/register':
      reply(task, exchange, JSON.stringify({ data: Object.fromEntries(book.entries) }));
      book.replicas.push(parameter(url, 'host'));
      return;
    case '/get': {
      const data = key === '' ? Object.fromEntries(book.entries) : (book.entries.get(key) ?? '');
      return reply(task, exchange, JSON.stringify({ data }));
    }
    case '/set': {
      if (key === '') return reply(task, exchange, 'cannot set with empty key.\n', 400);
      book.entries.set(key, value);
      for (const replica of book.replicas) {
        const told = await get(task, replica, book.backendPort, `set?key=${key}&value=${value}`);
        if (typeof told !== 'string')
          return reply(
            task,
            exchange,
            `encountered error while propagating to replica '${replica}': ${told.error}\n`,
            417,
          );
      }
      return reply(task, exchange, JSON.stringify({ message: 'Updated' }));
    }
    case '/guestbook': {
      const command = parameter(url, 'cmd').toLowerCase();
      if (command !== 'get' && command !== 'set') return reply(task, exchange, `unsupported cmd: '${command}'\n`, 400);
      const host = command === 'set' ? 'agnhost-primary' : 'agnhost-replica';
      const text = await get(task, host, book.backendPort, `${command}?key=${key}&value=${value}`);
      if (typeof text === 'string') return reply(task, exchange, text);
      return reply(task, exchange, `encountered error: ${text.error}\n`, 417);
    }
    default:
      return reply(task, exchange, '404 page not found\n', 404);
  }
}

/** Returns the answer's body or the reason of a failure. */
async function get(
  task: Task,
  host: string,
  port: string,
  request: string,
): Promise<string | { readonly error: string }> {
  const url = `http://${host}:${port}/${request}`;
  const answer = await ask(task, host, port, { method: 'GET', path: `/${request}` }, 5 * SECOND);
  if (!('failure' in answer)) return answer.body;
  if (answer.failure === 'unknown host') return { error: `Get "${url}": dial tcp: lookup ${host}: no such host` };
  const reason = answer.failure === 'refused' ? 'connect: connection refused' : 'i/o timeout';
  return { error: `Get "${url}": dial tcp ${answer.ip}:${port}: ${reason}` };
}
