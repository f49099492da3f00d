// Command lines that run on a machine with its own files and programs: over ssh, and for `chroot /host`.
import { MEBIBYTE } from '../lib/limits.ts';
import { RpcFailure, type HttpClient, type HttpStream } from '../sim/net/http.ts';
import type { EditedFile, Editor } from './editor.ts';
import { Pipe, type Source } from './pipe.ts';
import type { Task } from './task.ts';

export const RUN_PATH = '/run';
/** The machine's own socket, for processes in containers that have its root directory. */
export const MACHINE_SHELL = 'unix:/run/machine-shell.sock';

/** The channels of the stream that follows a request. */
export const Channels = {
  stdin: 0,
  stdout: 1,
  stderr: 2,
  /** The last message: an Outcome. */
  outcome: 3,
  /** The command is waiting for input. */
  starved: 4,
  /** The machine sends an EditedFile, and the caller sends back an EditorAnswer. */
  edit: 5,
} as const;

/** Body of `POST /run`. */
export interface RunRequest {
  readonly command: string;
  /** Absent: the caller has a terminal, but the command doesn't get one. */
  readonly input?: 'pipe' | 'terminal';
  /** Default: the home directory. */
  readonly cwd?: string;
  /** In a login session, the previous command's `profile`. */
  readonly profile?: string;
}

export interface Outcome {
  readonly code: number;
  /** The directory after the command. */
  readonly cwd: string;
  /** A script that restores the shell's variables and aliases. */
  readonly profile?: string | undefined;
}

export interface RunOptions {
  readonly profile?: string;
  readonly cwd?: string;
  /** Default: the task's own. */
  readonly stdin?: Source;
  readonly stdout?: (text: string) => Promise<void>;
  /** The command gets a terminal if its input comes from one. */
  readonly tty?: boolean;
  readonly edit: Editor;
}

/** OpenSSH reads this much of its input whether or not the command wants it, which is why it ends a `while read` loop. */
const WINDOW = 2 * MEBIBYTE;

/** Quotes a word for the machine's shell. */
export const quoted = (word: string): string => `'${word.replaceAll("'", `'\\''`)}'`;

/** Runs a command line with the task's input and output. Throws RpcFailure. */
export async function runOnMachine(
  task: Task,
  client: HttpClient,
  command: string,
  { cwd, profile, stdin = task.stdin, stdout = (text) => task.print(text), tty = false, edit }: RunOptions,
): Promise<Outcome> {
  const { env } = task;
  const done = env.deferred<Outcome>();
  let ended = false;
  const finish = (outcome: Outcome): void => {
    ended = true;
    done.resolve(outcome);
  };
  const fail = (error: Error): void => void (ended || done.reject(error));
  const openEditor = async (file: EditedFile): Promise<void> =>
    stream.send(JSON.stringify(await edit(file)), Channels.edit);
  const input = stdin.isTerminal !== true ? 'pipe' : tty ? 'terminal' : undefined;
  const stream = client.stream(
    { method: 'POST', path: RUN_PATH, body: JSON.stringify({ command, input, cwd, profile }) },
    {
      data(text, channel) {
        if (channel === Channels.outcome) finish(JSON.parse(text) as Outcome);
        else if (channel === Channels.starved) sender.allowMore();
        else if (channel === Channels.edit) env.spawn(() => openEditor(JSON.parse(text) as EditedFile).catch(fail));
        // The command ends when its reader has gone, as in `ssh NODE journalctl -f | head`.
        else env.spawn(() => (channel === Channels.stderr ? task.printError(text) : stdout(text)).catch(fail));
      },
      end: () => finish({ code: 0, cwd: cwd ?? '' }),
      fail,
    },
  );
  const sender = inputSender(task, stdin, stream, () => ended);
  env.spawn(() => sender.run().catch(fail));
  try {
    return await task.wait(done.promise);
  } catch (error) {
    if (!(error instanceof RpcFailure)) stream.cancel();
    throw error;
  } finally {
    ended = true;
    sender.allowMore();
  }
}

/** A typed line leaves only when the command asks for it, so the remaining lines of a pasted script stay with the caller's shell. */
function inputSender({ env }: Task, stdin: Source, stream: HttpStream, hasEnded: () => boolean) {
  const { isTerminal = false } = stdin;
  let room = isTerminal ? 0 : WINDOW;
  let asked = env.deferred<void>();
  return {
    allowMore(): void {
      room = isTerminal ? 1 : WINDOW;
      asked.resolve();
      asked = env.deferred<void>();
    },
    async run(): Promise<void> {
      while (!hasEnded()) {
        if (room <= 0) await asked.promise;
        if (!hasEnded()) await stdin.ready?.();
        if (hasEnded()) return;
        const text = await (isTerminal ? stdin.readLine() : stdin.read());
        if (text === undefined) {
          if (isTerminal && stdin instanceof Pipe) stdin.reopen();
          return stream.end();
        }
        room -= text.length;
        stream.send(text, Channels.stdin);
      }
    },
  };
}
