import { ETCD_PKI_DIRECTORY } from '../api/etcd-pki.ts';
import { Ports } from '../api/ports.ts';
import { operatorCommands } from '../cli/tools/commands.ts';
import { isObject } from '../lib/json.ts';
import type { Env, Program } from '../sim/env.ts';
import { serveHttp } from '../sim/net/http-server.ts';
import type { Exchange } from '../sim/net/http.ts';
import { findHost } from '../unix/commands/find-host.ts';
import { podIp } from '../unix/commands/ip.ts';
import { refuse } from '../unix/commands/refuse.ts';
import { checked } from '../unix/commands/usage/checked.ts';
import { FileSystem } from '../unix/file-system.ts';
import { hostNameOf } from '../unix/host-name.ts';
import { Channels, MACHINE_SHELL, RUN_PATH, type RunRequest } from '../unix/machine-shell.ts';
import { PacedOutput, SCREEN_BURST, STREAM_BURST } from '../unix/paced-output.ts';
import { Pipe, type Sink } from '../unix/pipe.ts';
import { REPORT_PATH, serveReport, serveTasks, taskSocket } from '../unix/processes/task-server.ts';
import { sh } from '../unix/shell/late.ts';
import { firstForkedPid, runTask, Task, type Command, type CommandTable, type ContainerContext } from '../unix/task.ts';
import { interruptGroup } from '../unix/terminal/interrupt.ts';
import { CONTROL_CHANNEL, CTRL_C } from '../unix/terminal/messages.ts';
import { Terminal } from '../unix/terminal/terminal.ts';
import { configureAtBoot } from './boot.ts';
import { installationOf } from './kubectl.ts';
import { onShutdown } from './shutdown.ts';
import { SYSTEM_PROGRAMS } from './system-programs.ts';

/** Runs the operator's command lines and login sessions on its machine. */
export const sshd: Program = (env) => {
  configureAtBoot(env);
  const sessions: Sessions = { contexts: new Set(), nextPid: firstForkedPid(env) };
  const handle = (exchange: Exchange): void => {
    if (exchange.request.path === REPORT_PATH)
      return serveReport([contextOf(env, false, sessions), ...sessions.contexts], exchange);
    if (exchange.request.path !== RUN_PATH) return exchange.respond(404, 'not found');
    const command = commandOf(exchange.request.body);
    if (command === undefined) return exchange.respond(400, 'the body must be {"command": "…"}');
    run(env, exchange, command, sessions);
  };
  for (const address of [`0.0.0.0:${Ports.ssh}`, MACHINE_SHELL])
    serveHttp(env, address, handle, { protocol: 'kubelet' });
};

/** All sessions take their PIDs from one counter, so that each can see and signal the others' processes. */
interface Sessions {
  readonly contexts: Set<ContainerContext>;
  nextPid: number;
}

/** Runs the machine's programs for nsenter, with the address, host name and PIDs of other namespaces. */
export const nsenter: Program = (env) => {
  const { hostname, firstPid, inPod, cwd, env: vars } = env.args as unknown as EnteredArgs;
  const machine = contextOf(env, true, { nextPid: firstPid ?? firstForkedPid(env) });
  const commands = { ...machine.commands, ...(inPod && POD_NETWORK_COMMANDS) };
  const context = { ...machine, hostname, firstPid, commands };
  const serve = (exchange: Exchange): void => serveTasks(context, { vars: new Map(vars), cwd }, exchange);
  serveHttp(env, taskSocket(env.name), serve, { protocol: 'cri' });
};

interface EnteredArgs extends Pick<ContainerContext, 'hostname' | 'firstPid'> {
  readonly inPod: boolean;
  readonly cwd: string;
  readonly env: readonly (readonly [string, string])[];
}

const withoutPodTables: Command = (task) =>
  refuse(task, "the tables of a Pod's network namespace. The machine has the rules.");
const POD_NETWORK_COMMANDS: CommandTable = {
  ip: checked('ip', podIp),
  ...Object.fromEntries(
    ['conntrack', 'iptables', 'iptables-restore', 'iptables-save'].map((name) => [name, withoutPodTables]),
  ),
};

function commandOf(body: string): RunRequest | undefined {
  try {
    const request: unknown = JSON.parse(body);
    if (!isObject(request) || typeof request['command'] !== 'string') return undefined;
    const { command, input, cwd } = request;
    return {
      command,
      ...(input === 'pipe' || input === 'terminal' ? { input } : {}),
      ...(typeof cwd === 'string' && cwd !== '' ? { cwd } : {}),
    };
  } catch {
    return undefined;
  }
}

function run(env: Env, exchange: Exchange, request: RunRequest, sessions: Sessions): void {
  const stream = exchange.start(200);
  const tty = request.input === 'terminal';
  let gone = false;
  const output = new PacedOutput(env, tty ? SCREEN_BURST : STREAM_BURST);
  const send = (text: string, channel: number): void => void (gone || stream.send(text, channel));
  const sink = (channel: number): Sink => output.sink((text) => send(text, channel));
  // Even a command without a terminal of its own can open an editor or download a file through the caller's.
  const terminal = new Terminal(env, (event) => output.afterwards(() => send(JSON.stringify(event), CONTROL_CHANNEL)));
  const pipe = new Pipe(env);
  pipe.onStarved = () => terminal.report({ kind: 'read' });
  // A session's background jobs can outlive it.
  for (const old of sessions.contexts) if (old.tasks.size === 0) sessions.contexts.delete(old);
  const context = contextOf(env, readsFiles(request), sessions);
  sessions.contexts.add(context);
  const task: Task = new Task(context, {
    argv: [request.command === '' ? '-bash' : 'bash'],
    vars: new Map(VARIABLES),
    cwd: request.cwd ?? '/root',
    stdin: tty ? terminal.foreground(() => interruptGroup(task)) : pipe,
    stdout: sink(Channels.stdout),
    stderr: sink(Channels.stderr),
    tty,
    terminal,
  });
  const hangUp = (): void => {
    gone = true;
    output.discard();
    task.kill(tty ? 'HUP' : 'INT');
  };
  const disconnect = (): void => {
    if (!gone) stream.cancel();
    hangUp();
  };
  const forget = tty ? onShutdown(env, disconnect) : undefined;
  if (tty) terminal.greet();
  exchange.on({
    data: (text, channel) => {
      if (channel === CONTROL_CHANNEL) return terminal.receive(text, channel);
      if (!tty) return env.spawn(() => pipe.write(text));
      if (text === CTRL_C) output.discard();
      // Other programs may have changed files while the shell was waiting.
      env.spawn(() => refreshed(env).then(() => terminal.receive(text, channel)));
    },
    // Runs as a task too, so that it follows earlier writes.
    end: () => env.spawn(async () => pipe.close()),
    closed: hangUp,
  });
  env.spawn(async () => {
    if (readsFiles(request)) await refreshed(env);
    const { Shell } = await env.load(() => import('../unix/shell/interpreter.ts'));
    const code = await runTask(
      task,
      request.command === '' ? sh : () => new Shell(task, '-bash', []).runScript(request.command),
    );
    forget?.();
    output.afterwards(() => {
      send(String(code), Channels.exitCode);
      if (!gone) stream.end();
    });
  });
}

/** Programs in their own worker may have written these files. A command's input may name them too. */
const readsFiles = ({ command, input, cwd = '/root' }: RunRequest): boolean =>
  command.includes('/') || cwd !== '/root' || input !== undefined;

function refreshed(env: Env): Promise<void> {
  const done = env.deferred<void>();
  env.disk.refresh(() => done.resolve());
  return done.promise;
}

/** Refreshes the files before each command, because other processes may have written some. */
function refreshing(env: Env, commands: CommandTable): CommandTable {
  let seen = env.uptime();
  const wrapped = Object.entries(commands).map(([name, command]): [string, Command] => [
    name,
    async (task) => {
      const code = await command(task);
      if (env.uptime() > seen) {
        await refreshed(env);
        seen = env.uptime();
      }
      return code;
    },
  ]);
  return Object.fromEntries(wrapped);
}

const VARIABLES: readonly (readonly [string, string])[] = [
  ['HOME', '/root'],
  ['PATH', '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'],
  ['USER', 'root'],
  ['ETCDCTL_CACERT', `${ETCD_PKI_DIRECTORY}/ca.crt`],
  ['ETCDCTL_CERT', `${ETCD_PKI_DIRECTORY}/healthcheck-client.crt`],
  ['ETCDCTL_KEY', `${ETCD_PKI_DIRECTORY}/healthcheck-client.key`],
];

function contextOf(env: Env, refreshes: boolean, counter: Pick<Sessions, 'nextPid'>): ContainerContext {
  const fs = new FileSystem(env.disk, '', new Map(), []);
  const commands = { ...operatorCommands(installationOf, { addressOf: findHost }), ...SYSTEM_PROGRAMS };
  return {
    env,
    fs,
    get hostname() {
      return hostNameOf(env);
    },
    pidNamespace: 'host',
    commands: refreshes ? refreshing(env, commands) : commands,
    tasks: new Map(),
    get nextPid() {
      return counter.nextPid;
    },
    set nextPid(pid) {
      counter.nextPid = pid;
    },
  };
}
