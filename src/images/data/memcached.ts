import type { ImageContent } from '../../oci/catalogue.ts';
import { respondText } from '../../unix/commands/netcat.ts';
import type { Command } from '../../unix/task.ts';
import { DEBIAN_COMMANDS } from '../linux/busybox.ts';
import { bitnami, entrypoint, flag, serveUntilStopped } from '../common/server.ts';

const MIB = 1024 * 1024;

/** A cache in memory. A request has the protocol's command line as its method, such as `get key`, and the data as its body. */
const memcached: Command = async (task) => {
  const { uid } = task.fs.user;
  if (uid === 0 && flag(task, 'u', '') === '') {
    await task.printError("can't run as root without the -u switch\n");
    return 64;
  }
  const limit = Number(flag(task, 'm', '64')) * MIB;
  const values = new Map<string, string>();
  let bytes = 0;
  const drop = (key: string): boolean => {
    bytes -= key.length + (values.get(key)?.length ?? 0);
    return values.delete(key);
  };
  const run = (line: string, data: string): string => {
    const [command = '', key = '', by = '1'] = line.split(' ');
    const old = values.get(key);
    const store = (value: string): void => {
      if (old !== undefined) drop(key);
      values.set(key, value);
      bytes += key.length + value.length;
      // The oldest items make room.
      for (const first of values.keys()) {
        if (bytes <= limit) break;
        drop(first);
      }
    };
    switch (command) {
      case 'get':
        return `${old === undefined ? '' : `VALUE ${key} 0 ${old.length}\r\n${old}\r\n`}END\r\n`;
      case 'set':
        store(data);
        return 'STORED\r\n';
      case 'add':
      case 'replace':
        if ((old === undefined) !== (command === 'add')) return 'NOT_STORED\r\n';
        store(data);
        return 'STORED\r\n';
      case 'delete':
        return old === undefined ? 'NOT_FOUND\r\n' : `${drop(key) ? 'DELETED' : 'NOT_FOUND'}\r\n`;
      case 'incr':
      case 'decr': {
        if (old === undefined) return 'NOT_FOUND\r\n';
        const next = Math.max(0, Number(old) + (command === 'incr' ? Number(by) : -Number(by)));
        store(String(next));
        return `${next}\r\n`;
      }
      case 'flush_all':
        values.clear();
        bytes = 0;
        return 'OK\r\n';
      case 'stats':
        return `STAT pid ${task.pid}\r\nSTAT curr_items ${values.size}\r\nSTAT bytes ${bytes}\r\nSTAT limit_maxbytes ${limit}\r\nEND\r\n`;
      case 'version':
        return `VERSION ${task.vars.get('MEMCACHED_VERSION') ?? ''}\r\n`;
      default:
        return 'ERROR\r\n';
    }
  };
  // `printf 'set a 0 0 1\r\nb\r\nget a\r\n' | nc localhost 11211`
  const runAll = (text: string): string => {
    const lines = text.split(/\r?\n/);
    let output = '';
    for (let line = lines.shift(); line !== undefined && !/^(?:quit)?$/.test(line); line = lines.shift())
      output += run(line, /^(?:set|add|replace) /.test(line) ? (lines.shift() ?? '') : '');
    return output;
  };
  return serveUntilStopped(
    task,
    Number(flag(task, 'p', '11211')),
    (exchange) => {
      const { method, body } = exchange.request;
      if (method === '') respondText(exchange, runAll(body));
      else exchange.respond(200, run(method, body));
    },
    async () => {},
    { text: true },
  );
};

export const content: ImageContent = {
  commands: {
    ...DEBIAN_COMMANDS,
    ...bitnami('memcached', 'memcached'),
    'docker-entrypoint.sh': entrypoint('memcached'),
    memcached,
  },
};
