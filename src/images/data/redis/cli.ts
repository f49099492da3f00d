import { askJson } from '../../common/client.ts';
import type { RequestInit } from '../../../sim/net/http.ts';
import type { Command, Task } from '../../../unix/task.ts';
import { manageCluster } from './create-cluster.ts';
import type { Reply } from './database.ts';
import { subscribe } from './subscribe.ts';

/** An answer as redis-cli prints it: with types in a terminal, otherwise only the text. */
function formatReply(reply: Reply, tty: boolean, indent = ''): string {
  if (reply === null) return tty ? '(nil)' : '';
  if (typeof reply === 'string') return tty ? JSON.stringify(reply) : reply;
  if (typeof reply === 'number') return tty ? `(integer) ${reply}` : String(reply);
  if ('status' in reply) return reply.status;
  if ('error' in reply) return tty ? `(error) ${reply.error}` : reply.error;
  if (!tty) return reply.map((item) => formatReply(item, tty)).join('\n');
  if (reply.length === 0) return '(empty array)';
  const width = String(reply.length).length;
  const inner = indent + ' '.repeat(width + 2);
  return reply
    .map((item, i) => `${i === 0 ? '' : indent}${String(i + 1).padStart(width)}) ${formatReply(item, tty, inner)}`)
    .join('\n');
}

/** Splits a line at spaces and keeps quoted texts. */
function wordsOf(line: string): readonly string[] {
  return [...line.matchAll(/"((?:[^"\\]|\\.)*)"|'([^']*)'|(\S+)/g)].map(
    ([, double, single, plain]) => double?.replace(/\\(.)/g, '$1') ?? single ?? plain ?? '',
  );
}

interface Session {
  host: string;
  port: string;
  password: string | undefined;
  raw: boolean;
  /** Follows the cluster's redirections. */
  follows: boolean;
}

/** Commands whose answer is a text for people. */
const FOR_PEOPLE = /^(?:info|lolwut|client (?:info|list)|cluster (?:info|nodes)|latency doctor|memory doctor)\b/i;

async function run(task: Task, session: Session, argv: readonly string[], tries = 5): Promise<number> {
  const { host, port, password, raw } = session;
  if (/^subscribe$/i.test(argv[0] ?? '')) return listen(task, session, argv.slice(1));
  const request: RequestInit = {
    method: (argv[0] ?? '').toUpperCase(),
    path: argv[1] ?? '',
    body: JSON.stringify(argv),
    headers: password === undefined ? {} : { password },
  };
  const answer = await askJson<Reply>(task, host, port, request, ['status', 'error']);
  if ('failure' in answer) {
    await task.printError(`Could not connect to Redis at ${host}:${port}: ${answer.text}\n`);
    return 1;
  }
  const { reply } = answer;
  const error = typeof reply === 'object' && reply !== null && 'error' in reply ? reply.error : '';
  const [, slot, owner = '', at = ''] = /^MOVED (\d+) (.*):(\d+)$/.exec(error) ?? [];
  if (session.follows && slot !== undefined && tries > 0) {
    if (task.tty) await task.print(`-> Redirected to slot [${slot}] located at ${owner}:${at}\n`);
    Object.assign(session, { host: owner, port: at });
    return run(task, session, argv, tries - 1);
  }
  await task.print(`${formatReply(reply, task.tty && !raw && !FOR_PEOPLE.test(argv.join(' ')))}\n`);
  if (argv[0]?.toUpperCase() === 'AUTH' && JSON.stringify(reply) === '{"status":"OK"}') session.password = argv.at(-1);
  return 0;
}

/** Prints the messages of channels until Ctrl-C. */
async function listen(task: Task, session: Session, channels: readonly string[]): Promise<number> {
  const ended = task.env.deferred<number>();
  const show = (message: Reply): void =>
    task.env.spawn(() => task.print(`${formatReply(message, task.tty && !session.raw)}\n`));
  if (task.tty) await task.print('Reading messages... (press Ctrl-C to quit)\n');
  const close = await subscribe(task, session, channels, show, () => ended.resolve(1));
  try {
    return await task.wait(ended.promise);
  } finally {
    close();
  }
}

/** Sends commands to any server, and prints why one does not answer. */
const sender =
  (task: Task, { password }: Session) =>
  async (address: string, ...argv: readonly string[]): Promise<Reply | undefined> => {
    const [host = '', port = '6379'] = address.split(':');
    const body = JSON.stringify(argv);
    const headers: Readonly<Record<string, string>> = password === undefined ? {} : { password };
    const answer = await askJson<Reply>(task, host, port, {
      method: argv[0] ?? '',
      path: argv[1] ?? '',
      body,
      headers,
    });
    if (!('failure' in answer)) return answer.reply;
    await task.printError(`Could not connect to Redis at ${address}: ${answer.text}\n`);
    return undefined;
  };

export const cli: Command = async (task) => {
  const args = [...task.argv.slice(1)];
  const session: Session = {
    host: '127.0.0.1',
    port: '6379',
    password: task.vars.get('REDISCLI_AUTH'),
    raw: false,
    follows: false,
  };
  while (args[0]?.startsWith('-') === true) {
    const word = args.shift();
    if (word === '-h') session.host = args.shift() ?? '';
    else if (word === '-p') session.port = args.shift() ?? '';
    else if (word === '-a' || word === '--pass') session.password = args.shift() ?? '';
    else if (word === '-n') {
      if (args.shift() === '0') continue;
      await task.printError('Kubarium simulates only database 0.\n');
      return 1;
    } else if (word === '--raw') session.raw = true;
    else if (word === '-c') session.follows = true;
    else if (word === '--cluster') return manageCluster(task, sender(task, session), args);
    else if (word !== '--no-auth-warning' && word !== '--no-raw') {
      await task.printError(`Unrecognized option or bad number of args for: '${word}'\n`);
      return 1;
    }
  }
  if (args.length > 0) return run(task, session, args);
  for (;;) {
    if (task.isInteractive) await task.print(`${session.host}:${session.port}> `);
    const line = await task.wait(task.stdin.readLine());
    if (line === undefined) return 0;
    const words = wordsOf(line);
    if (words[0] === 'exit' || words[0] === 'quit') return 0;
    if (words.length > 0) await run(task, session, words);
  }
};
