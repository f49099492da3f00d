import { limited } from '../../../lib/limits.ts';
import type { ImageContent } from '../../../oci/catalogue.ts';
import { callbackSink, EMPTY_SOURCE } from '../../../unix/pipe.ts';
import { sh } from '../../../unix/shell/late.ts';
import { runTask, Task, type Command } from '../../../unix/task.ts';
import { ask } from '../../common/client.ts';
import { flag, serveUntilStopped } from '../../common/server.ts';
import { mysql } from './mysql.ts';
import { query } from './client.ts';

/** Tools that copy a running MySQL server to its replicas, as in the tutorial "Run a Replicated Stateful Application". */

/** `ncat --recv-only HOST PORT` prints what a server sends. `ncat --listen PORT -c COMMAND` sends the output of a command. */
const ncat: Command = async (task) => {
  const words = task.argv.slice(1).filter((word) => !word.startsWith('-'));
  if (!task.argv.includes('--listen') && !task.argv.includes('-l')) {
    const [host = '', port = ''] = words;
    const answer = await ask(task, host, port, { method: 'GET', path: '/' });
    if ('failure' in answer) {
      await task.printError(`Ncat: ${answer.text}.\n`);
      return 1;
    }
    await task.print(answer.body);
    return 0;
  }
  const command = flag(task, 'c', 'true');
  return serveUntilStopped(task, Number(words.find((word) => /^\d+$/.test(word)) ?? 31337), (exchange) =>
    task.env.spawn(async () => {
      let output = '';
      const child = new Task(task.context, {
        argv: ['/bin/sh', '-c', command],
        vars: task.vars,
        cwd: task.cwd,
        stdin: EMPTY_SOURCE,
        stdout: callbackSink((text) => (output = limited(output + text))),
        stderr: task.stderr,
        tty: false,
        parent: task,
      });
      await runTask(child, sh);
      exchange.respond(200, output);
    }),
  );
};

const DATA = '/var/lib/mysql';

/** All files below a folder. */
function filesIn(fs: Task['fs'], folder: string): readonly string[] {
  return fs.list(folder).flatMap((name) => {
    const path = `${folder}/${name}`;
    return fs.kind(path) === 'directory' ? filesIn(fs, path) : [path];
  });
}

const xtrabackup: Command = async (task) => {
  if (task.argv.includes('--prepare')) {
    await task.printError('completed OK!\n');
    return 0;
  }
  const login = {
    host: flag(task, 'host', '127.0.0.1'),
    port: flag(task, 'port', '3306'),
    user: flag(task, 'user', 'root'),
    password: flag(task, 'password', ''),
    database: '',
  };
  const [source, own] = [await query(task, login, 'SHOW SLAVE STATUS'), await query(task, login, 'SHOW MASTER STATUS')];
  if (!('result' in source) || !('result' in own)) {
    await task.printError('xtrabackup: error: failed to connect to MySQL server\n');
    return 1;
  }
  const [log = '', position = 0] = own.result.rows?.[0] ?? [];
  const isReplica = (source.result.rows ?? []).length > 0;
  const files = filesIn(task.fs, DATA)
    .filter((path) => !/\/(?:xtrabackup_|change_master|master\.info)/.test(path))
    .map((path) => [path.slice(DATA.length + 1), task.fs.read(path)]);
  const info = isReplica
    ? ['xtrabackup_slave_info', `CHANGE MASTER TO MASTER_LOG_FILE='${log}', MASTER_LOG_POS=${position};\n`]
    : ['xtrabackup_binlog_info', `${log}\t${position}\n`];
  await task.print(JSON.stringify(Object.fromEntries([...files, info])));
  await task.printError('completed OK!\n');
  return 0;
};

/** `xbstream -x -C FOLDER` unpacks a backup. */
const xbstream: Command = async (task) => {
  let text = '';
  for (let part = await task.wait(task.stdin.read()); part !== undefined; part = await task.wait(task.stdin.read()))
    text += part;
  if (text === '') return 0;
  const files: Readonly<Record<string, string>> = JSON.parse(text);
  for (const [name, content] of Object.entries(files)) {
    const path = task.path(`${flag(task, 'C', '.')}/${name}`);
    const folder = path.slice(0, path.lastIndexOf('/'));
    if (task.fs.kind(folder) === undefined) task.fs.makeDirectory(folder);
    task.fs.write(path, content);
  }
  return 0;
};

export const content: ImageContent = { commands: { ...mysql.commands, ncat, xbstream, xtrabackup } };
