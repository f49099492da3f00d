// The program `cockroach`: the server and its client.
import type { ImageContent } from '../../../oci/catalogue.ts';
import { SECOND } from '../../../sim/env.ts';
import { sh } from '../../../unix/shell/late.ts';
import type { Command, Task } from '../../../unix/task.ts';
import { DEBIAN_COMMANDS } from '../../linux/busybox.ts';
import { ask, parseList, type NoAnswer } from '../../common/client.ts';
import { missingInterface } from '../../apps/service.ts';
import { execInPlace, flag, serveBeside, serveUntilStopped } from '../../common/server.ts';
import { query, type Login } from '../sql/client.ts';
import { isComplete, statementsOf } from '../sql/script.ts';
import { isDecimal } from '../sql/operators.ts';
import type { Result } from '../sql/store.ts';
import { Node, PORT, type Identity } from './node.ts';

const start: Command = async (task) => {
  const isSingle = task.argv[1] === 'start-single-node';
  const folder = task.path(flag(task, 'store', '/cockroach/cockroach-data').replace(/^.*path=([^,]*).*$/, '$1'));
  const host = flag(task, 'advertise-host', flag(task, 'advertise-addr', task.context.hostname)).replace(/:\d+$/, '');
  const members = isSingle ? [] : flag(task, 'join', '').split(',').filter(Boolean);
  const node = new Node(task, folder, `${host}:${PORT}`, members);
  if (isSingle && !node.ready) await node.initialize();
  const web = Number(/(\d+)$/.exec(flag(task, 'http-port', flag(task, 'http-addr', '8080')))?.[1] ?? 8080);
  const console_ = missingInterface('Cockroach Console');
  serveBeside(task, web < 256 ? 8080 : web, ({ request, respond }) => {
    if (request.path === '/health?ready=1' && !node.ready)
      respond(503, '{"error":"node is waiting for cluster initialization"}');
    else if (request.path.startsWith('/health')) respond(200, '{}');
    else respond(200, console_.text, { 'content-type': console_.type ?? '' });
  });
  task.env.spawn(async () => {
    await node.join();
    if (!node.ready) {
      const hint = `\n*\n* INFO: initial startup completed.\n* Node will now attempt to join a running cluster, or wait for \`cockroach init\`.\n* Client connections will be accepted after this completes successfully.\n* Check the log file(s) for progress. \n*\n`;
      await task.printError(hint);
    }
    while (!node.ready) {
      await task.sleep(SECOND);
      await node.join();
    }
    await task.print(
      `CockroachDB node starting\nbuild:               CCL ${task.context.version ?? ''}\nstatus:              initialized new node\n`,
    );
  });
  return serveUntilStopped(task, PORT, (exchange) => task.env.spawn(() => node.answer(exchange)));
};

function loginOf(task: Task): Login {
  const [, user = '', host = '', port = '', database = ''] =
    /^postgres(?:ql)?:\/\/(?:([^:@]+)(?::[^@]*)?@)?([^:/?]+)(?::(\d+))?\/?([^?]*)/.exec(
      flag(task, 'url', task.vars.get('COCKROACH_URL') ?? ''),
    ) ?? [];
  const [given = 'localhost', ownPort = String(PORT)] = (
    host || flag(task, 'host', task.vars.get('COCKROACH_HOST') ?? 'localhost')
  ).split(':');
  return {
    host: given,
    port: port || flag(task, 'port', ownPort),
    user: user || flag(task, 'user', flag(task, 'u', 'root')),
    password: '',
    database: database || flag(task, 'database', flag(task, 'd', 'defaultdb')),
  };
}

const lost = ({ host, port }: Login, { failure, ip, text }: NoAnswer): string =>
  failure === 'unknown host'
    ? `ERROR: cannot dial server.\nIs the server running?\nIf the server is running, check --host client-side and --advertise server-side.\n\nfailed to connect: hostname resolving error: lookup ${host}: no such host\nFailed running "sql"\n`
    : `ERROR: cannot dial server.\nIs the server running?\nIf the server is running, check --host client-side and --advertise server-side.\n\ndial tcp ${ip}:${port}: connect: ${text.toLowerCase()}\n`;

/** As the client shows rows on a terminal, and otherwise as tab-separated values. */
function shown({ columns = [], rows = [] }: Result, isTable: boolean): string {
  const cells = rows.map((row) => columns.map((_, i) => String(row[i] ?? 'NULL')));
  if (!isTable) return [columns, ...cells].map((row) => `${row.join('\t')}\n`).join('');
  const widths = columns.map((name, i) => Math.max(name.length, ...cells.map((row) => row[i]?.length ?? 0)));
  const isNumber = (i: number): boolean => rows.some((row) => typeof row[i] === 'number' || isDecimal(row[i] ?? null));
  const line = (row: readonly string[], isHead: boolean): string =>
    `  ${row.map((cell, i) => (isNumber(i) && !isHead ? cell.padStart(widths[i] ?? 0) : cell.padEnd(widths[i] ?? 0))).join(' | ')}`.trimEnd();
  const rule = widths.map((width) => '-'.repeat(width + (width === widths[0] ? 3 : 2))).join('+');
  const count = `(${rows.length} row${rows.length === 1 ? '' : 's'})`;
  return `${[line(columns, true), `${rule}-`, ...cells.map((row) => line(row, false)), count].join('\n')}\n`;
}

const sql: Command = async (task) => {
  let login: Login = { ...loginOf(task), link: {} };
  const isTable = flag(task, 'format', task.tty ? 'table' : 'tsv') === 'table';
  const run = async (text: string): Promise<number> => {
    for (const statement of statementsOf(text, true)) {
      const database = /^\s*(?:USE|SET\s+DATABASE\s*(?:=|TO))\s+"?(\w+)/i.exec(statement)?.[1];
      if (database !== undefined) {
        login = { ...login, database };
        await task.print('SET\n');
        continue;
      }
      const answer = await query(task, login, statement);
      if ('failure' in answer) await task.printError(lost(login, answer));
      else if ('error' in answer) await task.printError(`ERROR: ${answer.error.text}\n`);
      else
        await task.print(
          answer.result.columns === undefined ? `${answer.result.tag}\n` : shown(answer.result, isTable),
        );
      if (!('result' in answer)) return 1;
    }
    return 0;
  };
  const scripts = task.argv.flatMap((word, i) =>
    /^(?:-e|--execute)$/.test(word) ? [task.argv[i + 1] ?? ''] : (/^--execute=([\s\S]*)$/.exec(word)?.slice(1) ?? []),
  );
  const file = flag(task, 'file', flag(task, 'f', ''));
  if (file !== '') scripts.push(task.fs.read(task.path(file)));
  if (scripts.length > 0) {
    for (const script of scripts) if ((await run(script)) !== 0) return 1;
    return 0;
  }
  const first = await query(task, login, '');
  if ('failure' in first) {
    await task.printError(lost(login, first));
    return 1;
  }
  if (task.isInteractive)
    await task.print(
      '#\n# Welcome to the CockroachDB SQL shell.\n# All statements must be terminated by a semicolon.\n# To exit, type: \\q.\n#\n# Enter \\? for a brief introduction.\n#\n',
    );
  let pending = '';
  for (;;) {
    if (task.isInteractive)
      await task.print(pending === '' ? `${login.user}@${login.host}:${login.port}/${login.database}> ` : '  -> ');
    const line = await task.wait(task.stdin.readLine());
    if (line === undefined || /^\s*(?:\\q|exit|quit)\s*$/.test(line)) break;
    pending += line;
    if (!isComplete(pending, true)) continue;
    await run(pending);
    pending = '';
  }
  return pending.trim() === '' ? 0 : run(pending);
};

/** Sends a request of the command line to a node. */
async function request(task: Task, method: string): Promise<string | undefined> {
  const login = loginOf(task);
  const reply = await ask(task, login.host, login.port, { method, path: '' });
  if ('failure' in reply) await task.printError(lost(login, reply));
  else if (reply.status === 503)
    await task.printError('ERROR: rpc error: code = Unavailable desc = node waiting for init\n');
  else if (reply.status !== 200)
    await task.printError(`ERROR: ${reply.body}\nFailed running "${task.argv[1] ?? ''}"\n`);
  else return reply.body;
  return undefined;
}

const init: Command = async (task) => {
  if ((await request(task, 'INIT')) === undefined) return 1;
  await task.print('Cluster successfully initialized\n');
  return 0;
};

const nodes: Command = async (task) => {
  const answer = await request(task, 'NODES');
  if (answer === undefined) return 1;
  const living = parseList<Identity>(answer);
  const isTable = flag(task, 'format', task.tty ? 'table' : 'tsv') === 'table';
  const now = living[0]?.started ?? '';
  const result: Result = {
    tag: '',
    columns: task.argv.includes('ls')
      ? ['id']
      : ['id', 'address', 'sql_address', 'build', 'started_at', 'updated_at', 'locality', 'is_available', 'is_live'],
    rows: living.map(({ id, address, build, started }) => [
      id,
      address,
      address,
      build,
      started,
      now,
      '',
      'true',
      'true',
    ]),
  };
  await task.print(shown(result, isTable));
  return 0;
};

const cockroach: Command = async (task) => {
  const [, name = ''] = task.argv;
  switch (name) {
    case 'start':
    case 'start-single-node':
      return start(task);
    case 'sql':
      return sql(task);
    case 'init':
      return init(task);
    case 'node':
      return nodes(task);
    case 'version':
      await task.print(`Build Tag:        ${task.context.version ?? ''}\nDistribution:     CCL\n`);
      return 0;
    default:
      await task.printError(`ERROR: unknown command "${name}" for "cockroach"\nFailed running "cockroach"\n`);
      return 1;
  }
};

/** The image's entry point. `shell` starts a shell, and other words are arguments of cockroach. */
const entry: Command = (task) => {
  const [, first = 'start-single-node', ...others] = task.argv;
  const isOther = first.startsWith('/') || first === 'cockroach';
  return execInPlace(
    task,
    first === 'shell' ? ['/bin/sh', ...others] : isOther ? [first, ...others] : ['cockroach', first, ...others],
  );
};

export const content: ImageContent = {
  commands: {
    ...DEBIAN_COMMANDS,
    bash: sh,
    '/cockroach/cockroach.sh': entry,
    '/cockroach/cockroach': cockroach,
    './cockroach': cockroach,
    cockroach,
  },
};
