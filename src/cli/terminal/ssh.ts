import { limited, MAX_TEXT_LENGTH } from '../../lib/limits.ts';
import type { Instance } from '../../api/protocols/cloud.ts';
import { Ports } from '../../api/ports.ts';
import { createCloudClient, isCloudFailure } from '../../client/cloud-client.ts';
import { SECOND } from '../../sim/env.ts';
import { createHttpClient } from '../../sim/net/http-client.ts';
import { RpcFailure, type HttpClient } from '../../sim/net/http.ts';
import { runOnMachine, type Outcome, type RunRequest } from '../../unix/machine-shell.ts';
import { readAll } from '../../unix/pipe.ts';
import type { Task } from '../../unix/task.ts';
import { pasteHint } from './paste-hint.ts';
import type { Session } from './laptop.ts';

const SSH_TIMEOUT = 10 * SECOND;
/** ssh's exit code for its own failures. */
const FAILED = 255;

/** `ssh MACHINE [COMMAND …]`: without a command, a prompt on that machine until `exit`. */
export async function ssh(session: Session, task: Task): Promise<number> {
  const [target = '', ...command] = task.argv.slice(1).filter((word, at) => word !== '--' || at > 1);
  const { machine, ip } = await task.wait(machineOf(session, target));
  if (machine === '') {
    await task.printError('usage: ssh machine [command [argument ...]]\n');
    return FAILED;
  }
  if (ip === undefined) {
    await task.printError(`ssh: Could not resolve hostname ${machine}: Name or service not known\n`);
    return FAILED;
  }
  const there = new Machine(session, task, machine, ip);
  try {
    const stdin = task.tty ? '' : await task.wait(readAll(task.stdin));
    if (command.length === 0) return await there.interactive();
    return (await there.run({ command: command.join(' '), ...(stdin === '' ? {} : { stdin }) })).code;
  } finally {
    there.close();
  }
}

/** `user@cp-1`, `cp-1` or its address. */
async function machineOf(
  session: Session,
  target: string,
): Promise<{ readonly machine: string; readonly ip: string | undefined }> {
  const machine = target.replace(/^[^@]*@/, '');
  const { machines } = session.laptop;
  const ip = Object.hasOwn(machines, machine)
    ? machines[machine]
    : Object.values(machines).find((each) => each === machine);
  return { machine, ip: ip ?? (machine === '' ? undefined : await rentedAddress(session, machine)) };
}

/** The address of a machine that the cloud has added. */
async function rentedAddress({ laptop }: Session, machine: string): Promise<string | undefined> {
  const cloud = createCloudClient(laptop.env, 'ssh');
  try {
    return (await cloud.get<Instance>(`instances/${encodeURIComponent(machine)}`)).ip;
  } catch (error) {
    if (!isCloudFailure(error)) throw error;
    return undefined;
  } finally {
    cloud.close();
  }
}

/** `scp FILE MACHINE:PATH` or `scp MACHINE:PATH FILE`. */
export async function scp(session: Session, task: Task): Promise<number> {
  const [from, to] = task.argv.slice(1).filter((word) => !word.startsWith('-'));
  if (from === undefined || to === undefined) {
    await task.printError('usage: scp source target\n');
    return 1;
  }
  // A remote path starts in the home directory, with or without `~`.
  const remote = /^([^/:]+):(?:~\/|~$)?(.*)$/;
  const [, target = '', path = ''] = remote.exec(to) ?? remote.exec(from) ?? [];
  const { machine, ip } = await task.wait(machineOf(session, target));
  if (ip === undefined) {
    await task.printError(
      `ssh: Could not resolve hostname ${machine}: Name or service not known\nscp: Connection closed\n`,
    );
    return FAILED;
  }
  const there = new Machine(session, task, machine, ip);
  const name = (whole: string): string => whole.split('/').at(-1) ?? '';
  try {
    if (remote.test(to)) {
      const command = `to='${path || '.'}'; [ -d "$to" ] && to="$to"/'${name(from)}'; cat > "$to"`;
      return (await there.run({ command, stdin: task.fs.read(task.path(from)) })).code;
    }
    let text = '';
    const { code } = await there.run({ command: `cat '${path}'` }, async (part) => {
      if (text.length <= MAX_TEXT_LENGTH) text += part;
    });
    const local = task.path(to);
    if (code === 0)
      task.fs.write(task.fs.kind(local) === 'directory' ? `${local}/${name(path)}` : local, limited(text));
    return code;
  } finally {
    there.close();
  }
}

/** The other end of an ssh connection. */
class Machine {
  readonly #session: Session;
  readonly #task: Task;
  readonly #name: string;
  readonly #client: HttpClient;

  constructor(session: Session, task: Task, name: string, ip: string) {
    this.#session = session;
    this.#task = task;
    this.#name = name;
    this.#client = createHttpClient(task.env, `${ip}:${Ports.ssh}`, {
      protocol: 'kubelet',
      connectTimeout: SSH_TIMEOUT,
    });
  }

  close(): void {
    this.#client.close();
  }

  /** Runs a command line. An editor there opens in the page, and its text returns to the machine. */
  async run(request: RunRequest, stdout?: (text: string) => Promise<void>): Promise<Outcome> {
    try {
      const outcome = await runOnMachine(this.#task, this.#client, request, stdout);
      const { edit, cwd } = outcome;
      if (edit === undefined) return outcome;
      const { path, text } = edit;
      const saved = await this.#task.wait(this.#session.ask({ kind: 'edit', path, text }));
      if (saved === undefined || saved === text) return outcome;
      return await runOnMachine(this.#task, this.#client, { command: `cat > '${path}'`, stdin: saved, cwd });
    } catch (error) {
      if (!(error instanceof RpcFailure)) throw error;
      await this.#task.printError(failureText(this.#name, error));
      return { code: FAILED, cwd: '' };
    }
  }

  async interactive(): Promise<number> {
    const task = this.#task;
    let { code, cwd } = await this.run({ command: 'true' });
    while (code !== FAILED) {
      this.#session.prompt(`${this.#name}:${cwd.replace(/^\/root(?=\/|$)/, '~')}# `);
      const line = await task.wait(task.stdin.readLine());
      if (line === undefined || /^\s*(exit|logout)\s*$/.test(line)) break;
      if (line.trim() === '') continue;
      ({ code, cwd } = await this.run({ command: line.trim(), cwd }));
      const hint = code === FAILED ? '' : pasteHint(line, code);
      if (hint !== '') await task.printError(hint);
    }
    if (code !== FAILED) await task.print(`Connection to ${this.#name} closed.\n`);
    return code;
  }
}

function failureText(machine: string, failure: RpcFailure): string {
  if (!failure.definite) return 'client_loop: send disconnect: Broken pipe\n';
  const why =
    failure.reason === 'refused'
      ? 'Connection refused'
      : failure.reason === 'unreachable'
        ? 'No route to host'
        : 'Connection timed out';
  return `ssh: connect to host ${machine} port ${Ports.ssh}: ${why}\n`;
}
