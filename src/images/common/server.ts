import { queryValue, unescapeUrl } from '../../lib/url.ts';
import { toCivil } from '../../lib/time.ts';
import type { Disk, Env } from '../../sim/env.ts';
import { serveHttp } from '../../sim/net/http-server.ts';
import type { Exchange, HttpServerOptions } from '../../sim/net/http.ts';
import { failureText, lookUp, type Command, type CommandTable, type Task } from '../../unix/task.ts';
import { listenIp, mayServeTls } from './listener.ts';

/** The process with the environment and the files of its container, as a component expects them. */
export function componentEnv({ env, fs, vars }: Task): Env {
  const disk: Disk = {
    ...env.disk,
    read: (path) => (fs.kind(path) === 'file' ? fs.read(path) : undefined),
  };
  return { ...env, args: { env: Object.fromEntries(vars) }, disk };
}

/** The value of a command-line flag: `--port=80` or `--port 80`. */
export function flag(task: Task, name: string, fallback: string): string {
  for (const [index, word] of task.argv.entries()) {
    const match = /^--?([\w.-]+)(?:=([\s\S]*))?$/.exec(word);
    if (match?.[1] === name) return match[2] ?? task.argv[index + 1] ?? fallback;
  }
  return fallback;
}

/**
 * An image's entry point script. It runs the given command, or `server` if the arguments start with a flag: `redis -- --port 6380`.
 * `prepare` returns an exit code if the container cannot start.
 */
export function entrypoint(server: string, prepare?: (task: Task) => Promise<number | undefined>): Command {
  return async (task) => {
    const args = task.argv.slice(1);
    const argv = args[0]?.startsWith('-') === false ? args : [server, ...args];
    const failed = argv[0] === server ? await prepare?.(task) : undefined;
    return failed ?? execInPlace(task, argv);
  };
}

/**
 * Entry points of Bitnami's builds. `names`: other names of their settings. `flags` returns arguments that replace settings.
 */
export function bitnami(
  product: string,
  server: string,
  names: Readonly<Record<string, string>> = {},
  flags: (task: Task) => readonly string[] = () => [],
): CommandTable {
  const folder = `/opt/bitnami/scripts/${product}`;
  const start: Command = (task) => {
    for (const [theirs, name] of Object.entries(names)) {
      const value = task.vars.get(theirs);
      if (value !== undefined && !task.vars.has(name)) task.vars.set(name, value);
    }
    const [, first = `${folder}/run.sh`, ...others] = task.argv;
    const argv = first.endsWith('/run.sh') ? [server, ...flags(task), ...others] : [first, ...others];
    return execInPlace(task, ['docker-entrypoint.sh', ...argv]);
  };
  return { [`${folder}/entrypoint.sh`]: start, [`${folder}/run.sh`]: start };
}

/** `exec "$@"` in an entry point script. */
export async function execInPlace(task: Task, argv: readonly string[]): Promise<number> {
  const found = lookUp(task.context.commands, task.fs, argv[0] ?? '', task.cwd, { path: task.vars.get('PATH') });
  if ('error' in found) {
    const denied = found.error === 'permission denied';
    await task.printError(
      `${task.argv[0]}: exec: line 47: ${argv[0]}: ${denied ? 'Permission denied' : 'not found'}\n`,
    );
    return denied ? 126 : 127;
  }
  task.argv = argv;
  return found.command(task);
}

/** Serves until a signal ends it. */
export async function serveUntilStopped(
  task: Task,
  port: number,
  handle: (exchange: Exchange) => void,
  goodbye: () => Promise<void> = async () => {},
  {
    ip = listenIp(task, port),
    ...options
  }: Pick<HttpServerOptions, 'text' | 'credentials' | 'anyScheme'> & { readonly ip?: string } = {},
): Promise<number> {
  const ended = task.env.deferred<number>();
  const server = serveHttp(task.env, `${ip}:${port}`, handle, {
    anyScheme: mayServeTls(task, port),
    ...options,
    protocol: 'pod',
    error: () =>
      task.env.spawn(async () => {
        await task.printError(`listen tcp :${port}: bind: address already in use\n`);
        ended.resolve(1);
      }),
  });
  const stop = (): void =>
    task.env.spawn(async () => {
      await goodbye();
      server.close();
      ended.resolve(0);
    });
  // A program may serve several ports.
  for (const signal of ['TERM', 'INT'] as const) {
    const others = task.handlers.get(signal);
    task.handlers.set(signal, () => {
      others?.();
      stop();
    });
  }
  return task.wait(ended.promise);
}

/** What the language throws at values of a wrong type or size. */
const INVALID_VALUE = [TypeError, SyntaxError, RangeError];

/**
 * Answers one request. Like real servers, the program continues after a request with invalid values or a failed write, and returns `failed`.
 * The log does not quote the error, because each browser describes it differently.
 */
export async function answerSafely<T>(
  task: Task,
  request: { readonly method: string; readonly path: string },
  answer: () => T | Promise<T>,
  failed: T,
): Promise<T> {
  try {
    return await answer();
  } catch (error) {
    const problem = INVALID_VALUE.some((type) => error instanceof type) ? 'invalid values' : failureText(error);
    if (problem === undefined) throw error;
    await task.printError(`error: ${problem} in the request ${request.method} ${request.path.split('?')[0]}\n`);
    return failed;
  }
}

/** Serves one more port while the program does something else. */
export function serveBeside(task: Task, port: number, handle: (exchange: Exchange) => void): void {
  task.env.spawn(async () => {
    await serveUntilStopped(task, port, handle);
  });
}

export async function untilSignalled(task: Task): Promise<number> {
  const ended = task.env.deferred<number>();
  task.handlers.set('TERM', () => ended.resolve(0));
  task.handlers.set('INT', () => ended.resolve(0));
  return task.wait(ended.promise);
}

/** Prints a line as Go's package log does. */
export function logLine(task: Task, text: string): Promise<void> {
  const { year, month, day, hour, minute, second } = toCivil(task.env.now());
  const two = (n: number): string => String(n).padStart(2, '0');
  const time = `${year}/${two(month)}/${two(day)} ${two(hour)}:${two(minute)}:${two(second)}`;
  return task.printError(`${time} ${text}\n`);
}

/** A parameter of a URL's query. */
export function parameter(url: string, name: string): string {
  const query = url.slice(url.indexOf('?') + 1);
  const found = url.includes('?') ? queryValue(query, name) : undefined;
  return unescapeUrl((found ?? '').replace(/\+/g, ' '));
}

/** Makes the program's writes durable. */
export function sync(task: Task): Promise<void> {
  const done = task.env.deferred<void>();
  task.env.disk.fsync(() => done.resolve());
  return done.promise;
}
