// nsenter runs a command in another process's namespaces. It starts a process that has the chosen mix of files, address and host name.
import { MILLISECOND, type ExecSpec, type JsonObject } from '../../sim/env.ts';
import { INIT_PID, NAMESPACE_TYPES, type Namespaces, type NamespaceType } from '../../sim/isolation.ts';
import { createHttpClient } from '../../sim/net/http-client.ts';
import { refuse, warnOfMissing } from '../commands/refuse.ts';
import { NO_SUCH_FILE } from '../file-system.ts';
import { hostNameOf } from '../host-name.ts';
import type { Command, Task } from '../task.ts';
import { CONTROL_CHANNEL } from '../terminal/messages.ts';
import { TerminalRelay } from '../terminal/relay.ts';
import { networkNamespaces } from './namespaces.ts';
import { mayInspect, NSENTER_PROGRAM, processTable, runsOnMachine, type Process, type ProcessTable } from './table.ts';
import { EXEC_PATH, taskSocket, type ExecBody, type ExecResult } from './task-server.ts';

const START_TIME = 2 * MILLISECOND;

const OPTIONS: Readonly<Record<NamespaceType, readonly [short: string, long: string]>> = {
  cgroup: ['C', 'cgroup'],
  ipc: ['i', 'ipc'],
  mnt: ['m', 'mount'],
  net: ['n', 'net'],
  pid: ['p', 'pid'],
  time: ['T', 'time'],
  user: ['U', 'user'],
  uts: ['u', 'uts'],
};

export const nsenter: Command = async (task) => {
  if (!runsOnMachine(task.context))
    return refuse(task, 'namespaces here. Log in to a machine first, for example with ssh worker-1.');
  const words = task.argv.slice(1);
  /** The file that names each namespace. Undefined: it is the target's. */
  const files = new Map<NamespaceType, string | undefined>();
  let target: string | undefined;
  while (words[0]?.startsWith('-') === true) {
    const word = words.shift() ?? '';
    if (word === '--') break;
    const [, long, attached] = /^--([^=]+)(?:=(.*))?$/.exec(word) ?? [];
    const [, letters = '', rest] = /^-([^t/]*t?)(.+)?$/.exec(word) ?? [];
    for (const name of long === undefined ? letters : [long]) {
      const value = long === undefined ? rest : attached;
      const type = NAMESPACE_TYPES.find((known) => OPTIONS[known].includes(name));
      if (type !== undefined) files.set(type, value?.includes('/') ? value : undefined);
      else if (name === 't' || name === 'target') target = (value ?? words.shift() ?? '').trim();
      else if (name === 'a' || name === 'all') for (const each of NAMESPACE_TYPES) files.set(each, undefined);
      else if (['F', 'no-fork', 'r', 'root', 'w', 'wd'].includes(name)) await warnOfMissing(task, `the option ${word}`);
      else
        return refuse(task, `the option ${word}. It has -t PID, and -a, -C, -i, -m, -n, -p or -u for the namespaces.`);
    }
  }
  if (target !== undefined && !/^\d+$/.test(target)) return fail(task, `failed to parse pid: '${target}'`);

  const table = await processTable(task);
  const members: Partial<Record<NamespaceType, Process>> = {};
  for (const [type, file] of files) {
    if (file === undefined && target === undefined)
      return fail(task, `neither filename nor target pid supplied for ns/${type}`);
    const path = file ?? `/proc/${target}/ns/${type}`;
    const member =
      table.find(Number(/^\/proc\/(\d+)\/ns\//.exec(path)?.[1])) ??
      networkNamespaces(table).get(path.replace(/^(?:\/var)?\/run\/netns\//, ''));
    if (member === undefined) return fail(task, `cannot open ${path}: ${NO_SUCH_FILE}`);
    if (!mayInspect(task, member)) return fail(task, `cannot open ${path}: Permission denied`);
    if (task.context.capabilities?.effective.has('SYS_ADMIN') === false)
      return fail(task, `reassociate to namespace 'ns/${type}' failed: Operation not permitted`);
    members[type] = member;
  }
  const argv = words.length > 0 ? words : [task.vars.get('SHELL') ?? '/bin/sh'];
  return (await runIn(task, table, members, argv)) ?? fail(task, `failed to execute ${argv[0]}: ${NO_SUCH_FILE}`, 127);
};

async function fail(task: Task, text: string, code = 1): Promise<number> {
  await task.printError(`nsenter: ${text}\n`);
  return code;
}

/** Runs a command in the namespaces of these processes, and otherwise in the task's own. Undefined: there is no such program. */
export async function runIn(
  task: Task,
  table: ProcessTable,
  members: Partial<Record<NamespaceType, Process>>,
  argv: readonly string[],
): Promise<number | undefined> {
  const { mnt = table.self } = members;
  const isMachine = mnt.namespaces.mnt === INIT_PID;
  if (!isMachine && mnt.owner.passive) return undefined;
  if (!isMachine && mnt.owner.args['workload'] === undefined)
    return refuse(task, `the mount namespace of ${mnt.name}. Use crictl exec, or look in /proc/${mnt.pid}/root.`);
  const child = task.env.exec(specOf(task, table, members));
  try {
    await task.sleep(START_TIME);
    return await execute(task, child.name, argv);
  } finally {
    child.kill('SIGKILL');
  }
}

function specOf(task: Task, { self, all }: ProcessTable, members: Partial<Record<NamespaceType, Process>>): ExecSpec {
  const { env } = task;
  const memberOf = (type: NamespaceType): Process => members[type] ?? self;
  const joins = Object.fromEntries(
    NAMESPACE_TYPES.map((type) => [type, memberOf(type).namespaces[type]]),
  ) as Namespaces;
  const neighbours = (type: NamespaceType): Process[] =>
    all.filter(({ namespaces }) => namespaces[type] === joins[type]);
  // The machine's own entry for systemd has the address of whoever asked.
  const ip = neighbours('net').find(({ hostPid }) => hostPid !== INIT_PID)?.owner.ip ?? env.ip;
  const names = joins.uts === INIT_PID ? [] : neighbours('uts').map(({ owner }) => owner.args['hostname']);
  const innerPid =
    joins.pid === INIT_PID ? undefined : Math.max(...neighbours('pid').map((other) => other.innerPid ?? 0)) + 1;
  const { program, args } = memberOf('mnt').owner;
  const own: JsonObject = {
    argv: [],
    env: [...task.vars],
    cwd: joins.mnt === self.namespaces.mnt ? task.cwd : '/',
    hostname: names.find((name) => name !== undefined) ?? hostNameOf(env),
    ...(innerPid !== undefined && { firstPid: innerPid }),
  };
  const { firstPid: _firstPid, ...container } = args;
  return {
    ...(joins.mnt === INIT_PID
      ? { program: NSENTER_PROGRAM, args: { ...own, inPod: joins.net !== INIT_PID } }
      : { program, args: { ...container, ...own, security: { privileged: true, runAsUser: 0 } } }),
    name: `nsenter-${env.choices.stream('nsenter').hex(8)}`,
    ip,
    withParent: true,
    isolation: { container: '', sandbox: '', command: 'nsenter', joins, innerPid, cgroup: self.cgroup },
  };
}

async function execute(task: Task, name: string, argv: readonly string[]): Promise<number | undefined> {
  const { env, isInteractive } = task;
  const client = createHttpClient(env, taskSocket(name), { protocol: 'cri' });
  const done = env.deferred<ExecResult>();
  const body: ExecBody = { argv, tty: isInteractive, stdin: true, isRelayed: true };
  const later = (action: () => Promise<void>): void => env.spawn(() => action().catch(done.reject));
  const sendInput = async (): Promise<void> => {
    const text = await task.stdin.read();
    if (text === undefined) stream.end();
    else stream.send(text, 0);
  };
  // The namespace's PID 1 has ended and taken the command with it.
  const killed = (): void => done.resolve({ code: 137 });
  const stream = client.stream(
    { method: 'POST', path: EXEC_PATH, body: JSON.stringify(body) },
    {
      data(text, channel) {
        if (channel === CONTROL_CHANNEL) return relay === undefined ? later(sendInput) : relay.receive(text);
        if (channel === 3) return done.resolve(JSON.parse(text) as ExecResult);
        later(() => (channel === 2 ? task.printError(text) : task.print(text)));
      },
      end: killed,
      fail: killed,
    },
  );
  const relay = isInteractive ? new TerminalRelay(task, stream, { sendsInput: true }) : undefined;
  try {
    const result = await task.wait(done.promise);
    return 'code' in result ? result.code : undefined;
  } finally {
    relay?.close();
    client.close();
  }
}
