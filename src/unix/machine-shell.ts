// Command lines that run on a machine with its own files and programs: over ssh, and for `chroot /host`.
import { RpcFailure, type HttpClient } from '../sim/net/http.ts';
import type { Task } from './task.ts';

export const RUN_PATH = '/run';
/** The machine's own socket, for processes in containers that have its root directory. */
export const MACHINE_SHELL = 'unix:/run/machine-shell.sock';

/** Body of `POST /run`. The answer is a stream: 1 is stdout, 2 is stderr, and the last message on 3 is an Outcome. */
export interface RunRequest {
  readonly command: string;
  /** The command's input from a pipe or redirection. */
  readonly stdin?: string;
  /** Default: the home directory. */
  readonly cwd?: string;
}

export interface Outcome {
  readonly code: number;
  /** The directory after the command. */
  readonly cwd: string;
  /** The command asks its caller to edit a file. */
  readonly edit?: { readonly path: string; readonly text: string };
}

/** Runs a command line and prints its output. `stdout` receives the output instead. Throws RpcFailure. */
export async function runOnMachine(
  task: Task,
  client: HttpClient,
  request: RunRequest,
  stdout: (text: string) => Promise<void> = (text) => task.print(text),
): Promise<Outcome> {
  const done = task.env.deferred<Outcome>();
  // A reader that has gone is not this command's business.
  const write = (text: Promise<void>): void => void text.catch(() => undefined);
  let ended = false;
  const finish = (outcome: Outcome): void => {
    ended = true;
    done.resolve(outcome);
  };
  const stream = client.stream(
    { method: 'POST', path: RUN_PATH, body: JSON.stringify(request) },
    {
      data(text, channel) {
        if (channel === 3) finish(JSON.parse(text) as Outcome);
        else write(channel === 2 ? task.printError(text) : stdout(text));
      },
      end: () => finish({ code: 0, cwd: request.cwd ?? '' }),
      fail: (failure) => void (ended || done.reject(failure)),
    },
  );
  try {
    return await task.wait(done.promise);
  } catch (error) {
    if (!(error instanceof RpcFailure)) stream.cancel();
    throw error;
  }
}
