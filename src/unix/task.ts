import { LimitError, limitText } from '../lib/limits.ts';
import type { Deferred, Env, Micros } from '../sim/env.ts';
import type { Capabilities } from './capabilities.ts';
import { FileError, resolvePath, type FileSystem } from './file-system.ts';
import type { ControlGroup } from './control-group.ts';
import { BrokenPipe, type Sink, type Source } from './pipe.ts';
import { Throttle } from './throttle.ts';

/** Signals inside a container, without the SIG prefix. */
export type SignalName =
  'HUP' | 'INT' | 'QUIT' | 'KILL' | 'USR1' | 'USR2' | 'PIPE' | 'ALRM' | 'TERM' | 'CHLD' | 'CONT' | 'STOP' | 'WINCH';

export const SIGNAL_NUMBERS: Readonly<Record<SignalName, number>> = {
  HUP: 1,
  INT: 2,
  QUIT: 3,
  KILL: 9,
  USR1: 10,
  USR2: 12,
  PIPE: 13,
  ALRM: 14,
  TERM: 15,
  CHLD: 17,
  CONT: 18,
  STOP: 19,
  WINCH: 28,
};

export function signalOf(text: string): SignalName | undefined {
  const name = text.toUpperCase().replace(/^SIG/, '');
  for (const [signal, number] of Object.entries(SIGNAL_NUMBERS)) {
    if (signal === name || String(number) === text) return signal as SignalName;
  }
  return undefined;
}

/** Ends a task, whatever it waits for. */
export class Killed extends Error {
  override readonly name = 'Killed';
  readonly signal: SignalName;
  constructor(signal: SignalName) {
    super(`killed by SIG${signal}`);
    this.signal = signal;
  }
}

export type Command = (task: Task) => Promise<number>;
/** The command `*` runs files with other names, in images whose files Kubarium does not know. */
export type CommandTable = Readonly<Record<string, Command>>;

/** Shared state of all processes in a container. */
export interface ContainerContext {
  readonly env: Env;
  readonly fs: FileSystem;
  readonly hostname: string;
  /** The version of the container's image. */
  readonly version?: string;
  /** Absent: the machine's own processes. */
  readonly capabilities?: Capabilities;
  /** A filter limits the system calls. */
  readonly seccomp?: boolean;
  /** The processes of other containers are visible: `host`, `pod:UID`, or the id of one container. */
  readonly pidNamespace?: string;
  /** The set-user-id bit has no effect. */
  readonly noNewPrivs?: boolean;
  /** Parameters of the kernel that differ from their defaults. */
  readonly sysctls?: Readonly<Record<string, string>>;
  /** Package managers add more. */
  commands: CommandTable;
  /** The name of the image's content, and the programs of another image: copies of programs need them. */
  readonly program?: string;
  programsOf?(program: string): Promise<CommandTable | undefined>;
  /** The pod and image of a container, with the ports that both declare. A stand-in shows and uses them. */
  readonly workload?: Workload;
  /** A build learns that Kubarium did not execute a program. */
  onNotExecuted?(reason: string): void;
  readonly tasks: Map<number, Task>;
  /** Measures and limits what the processes use. The machine's own processes have none. */
  readonly group?: ControlGroup;
  nextPid: number;
}

export interface Workload {
  readonly pod: string;
  readonly image: string;
  readonly imagePorts?: string;
  readonly podPorts: readonly number[];
}

export interface TaskStart {
  readonly argv: readonly string[];
  readonly vars: ReadonlyMap<string, string>;
  readonly cwd: string;
  readonly stdin: Source;
  readonly stdout: Sink;
  readonly stderr: Sink;
  readonly tty: boolean;
  readonly parent?: Task;
}

const throttles = new WeakMap<ContainerContext, Throttle>();

/** A process inside a container: a command with its arguments, environment, files and signals. */
export class Task {
  readonly context: ContainerContext;
  readonly pid: number;
  readonly parent: Task | undefined;
  /** The first process of its line of parents. */
  readonly ancestor: Task;
  /** `exec` replaces it. */
  argv: readonly string[];
  readonly vars: Map<string, string>;
  readonly stdin: Source;
  readonly stdout: Sink;
  readonly stderr: Sink;
  readonly tty: boolean;
  readonly startedAt: Micros;
  readonly exited: Deferred<number>;
  readonly handlers = new Map<SignalName, () => void>();
  readonly ignored = new Set<SignalName>();
  cwd: string;
  #killed: SignalName | undefined;
  readonly #waits = new Set<(error: Error) => void>();
  readonly #throttle: Throttle;
  readonly #computing = new Set<() => void>();
  /** Threads that compute now. */
  threads = 0;

  constructor(context: ContainerContext, start: TaskStart) {
    this.context = context;
    this.pid = context.nextPid++;
    this.parent = start.parent;
    this.ancestor = start.parent?.ancestor ?? this;
    this.#throttle = throttles.get(context) ?? new Throttle(context.env);
    throttles.set(context, this.#throttle);
    this.argv = start.argv;
    this.vars = new Map(start.vars);
    this.cwd = start.cwd;
    this.stdin = start.stdin;
    this.stdout = start.stdout;
    this.stderr = start.stderr;
    this.tty = start.tty;
    this.startedAt = context.env.uptime();
    this.exited = context.env.deferred<number>();
    context.tasks.set(this.pid, this);
    context.group?.forked();
  }

  get env(): Env {
    return this.context.env;
  }

  get fs(): FileSystem {
    return this.context.fs;
  }

  get name(): string {
    return (this.argv[0] ?? '').split('/').at(-1) ?? '';
  }

  path(path: string): string {
    return resolvePath(this.cwd, path);
  }

  print(text: string): Promise<void> {
    return this.#write(this.stdout, text);
  }

  printError(text: string): Promise<void> {
    return this.#write(this.stderr, text);
  }

  /** A writer without end must pause, so that signals reach it. */
  #write(sink: Sink, text: string): Promise<void> {
    const written = sink.write(text);
    const pause = this.#throttle.pauseAfter(2 + text.length / 256);
    if (pause === 0 && sink.isFull?.() !== true) return written;
    const waited = this.wait(written).then(() => (pause === 0 ? undefined : this.work(pause)));
    // Some callers do not wait for their output.
    for (const promise of [written, waited]) promise.catch(() => {});
    return waited;
  }

  /** Counts steps of a loop that user input controls, and lets virtual time pass after many. Throws Killed. */
  async pace(steps = 1): Promise<void> {
    this.checkAlive();
    const pause = this.#throttle.pauseAfter(steps);
    if (pause > 0) await this.work(pause);
  }

  /** Throws Killed. */
  checkAlive(): void {
    if (this.#killed !== undefined) throw new Killed(this.#killed);
  }

  /** Delivers a signal. An unhandled signal does not kill the first process of a container. */
  signal(signal: SignalName): void {
    if (signal === 'KILL') {
      if (this.pid === 1) this.env.exit(137);
      else this.kill('KILL');
      return;
    }
    const handler = this.handlers.get(signal);
    if (handler !== undefined) handler();
    else if (this.pid === 1 || this.ignored.has(signal) || HARMLESS.has(signal)) return;
    else this.kill(signal);
  }

  kill(signal: SignalName): void {
    if (this.#killed !== undefined) return;
    this.#killed = signal;
    for (const child of this.children()) child.signal(signal);
    const waits = [...this.#waits];
    this.#waits.clear();
    for (const reject of waits) reject(new Killed(signal));
  }

  children(): readonly Task[] {
    return [...this.context.tasks.values()].filter((task) => task.parent === this);
  }

  /** Waits for a promise. Throws Killed if the task is killed first. */
  async wait<T>(promise: Promise<T>): Promise<T> {
    this.checkAlive();
    const settled = this.env.deferred<T>();
    const reject = (error: Error): void => settled.reject(error);
    this.#waits.add(reject);
    promise.then(
      (value) => {
        this.#waits.delete(reject);
        settled.resolve(value);
      },
      (error: unknown) => {
        this.#waits.delete(reject);
        settled.reject(error instanceof Error ? error : new Error(String(error)));
      },
    );
    return settled.promise;
  }

  async sleep(time: Micros): Promise<void> {
    const slept = this.env.deferred<void>();
    const cancel = this.env.after(time, () => slept.resolve());
    try {
      await this.wait(slept.promise);
    } finally {
      cancel();
    }
  }

  /** Computes for this time. It takes longer if the container may not use a whole core. */
  async work(time: Micros): Promise<void> {
    const { group } = this.context;
    if (group === undefined) return this.sleep(time);
    const wait = group.begin(time);
    try {
      await this.sleep(wait);
    } finally {
      group.end(time);
    }
  }

  /** Keeps processors busy until the task ends or the returned function is called. */
  compute(threads = 1): () => void {
    const release = this.context.group?.occupy(threads) ?? (() => {});
    const stop = (): void => {
      if (!this.#computing.delete(stop)) return;
      this.threads -= threads;
      release();
    };
    this.threads += threads;
    this.#computing.add(stop);
    return stop;
  }

  /** Sets the memory that the task uses until its end, in bytes. */
  memory(bytes: number): void {
    this.context.group?.hold(this, bytes);
  }

  /** The task has ended: the kernel takes back what it used. */
  release(): void {
    for (const stop of [...this.#computing]) stop();
    this.memory(0);
    this.context.tasks.delete(this.pid);
    this.context.group?.forked();
  }

  /** Waits until the task is killed, as servers do. */
  forever(): Promise<never> {
    return this.wait(this.env.deferred<never>().promise);
  }
}

const HARMLESS: ReadonlySet<SignalName> = new Set(['CHLD', 'CONT', 'WINCH', 'STOP']);

/** The result of a search for a program. */
export type Lookup = { readonly command: Command } | { readonly error: string };

const SEARCH_PATH = ['/usr/local/sbin', '/usr/local/bin', '/usr/sbin', '/usr/bin', '/sbin', '/bin'];

/** Finds a program as execvp does: by name in $PATH, by path, or as a script on the file system. */
export function lookUp(commands: CommandTable, fs: FileSystem, word: string, cwd: string): Lookup {
  const own = (name: string): Command | undefined => (Object.hasOwn(commands, name) ? commands[name] : undefined);
  if (!word.includes('/')) {
    const known = own(word);
    if (known !== undefined) return { command: known };
    const folder = SEARCH_PATH.find((place) => fs.kind(`${place}/${word}`) === 'file');
    if (folder !== undefined) return lookUpFile(commands, fs, `${folder}/${word}`);
    const command = own('*');
    return command === undefined ? { error: 'executable file not found in $PATH' } : { command };
  }
  const path = resolvePath(cwd, word);
  const slash = path.lastIndexOf('/');
  const command = own(path) ?? (SEARCH_PATH.includes(path.slice(0, slash)) ? own(path.slice(slash + 1)) : undefined);
  if (command !== undefined) return { command };
  const kind = fs.kind(path);
  if (kind === 'directory') return { error: 'is a directory' };
  if (kind === 'file' && fs.sparseSize(path) === undefined && fs.read(path).startsWith(PROGRAM_MARK))
    return { command: runCopy(path) };
  const shell = own('sh');
  if (kind === 'file' && shell !== undefined) return { command: shell };
  const other = own('*');
  if (other !== undefined) return { command: other };
  return { error: `stat ${word}: no such file or directory` };
}

/** A script or program in a folder of the search path. */
function lookUpFile(commands: CommandTable, fs: FileSystem, path: string): Lookup {
  const found = lookUp(commands, fs, path, '/');
  if ('error' in found) return found;
  return {
    command: (task) => {
      task.argv = [path, ...task.argv.slice(1)];
      return found.command(task);
    },
  };
}

/**
 * Init containers copy programs of their image for others. Such a file has no code: it names the image's content and the original.
 */
const PROGRAM_MARK = '\x7fELF ';

/** A file that runs a program of another image's content. */
export const compiledProgram = (program: string, original: string): string => `${PROGRAM_MARK}${program} ${original}\n`;

/** The content of a copy of the program at `path`. Undefined: the image has no such program. */
export function programText({ context, fs }: Task, path: string): string | undefined {
  const { program, commands } = context;
  const [, name] = /\/s?bin\/([^/]+)$/.exec(path) ?? [];
  if (program === undefined || name === undefined) return undefined;
  const original = [path, name].find((word) => 'command' in lookUp(commands, fs, word, '/'));
  return original === undefined ? undefined : compiledProgram(program, original);
}

const runCopy =
  (path: string): Command =>
  async (task) => {
    const [program = '', original = ''] = task.fs.read(path).slice(PROGRAM_MARK.length).split(/\s+/);
    const found = lookUp((await task.context.programsOf?.(program)) ?? {}, task.fs, original, '/');
    if ('command' in found) return found.command(task);
    await task.printError(`${path}: cannot execute binary file: Exec format error\n`);
    return 126;
  };

/** Runs a task to its end and returns its exit code. */
export async function runTask(task: Task, command: Command): Promise<number> {
  let code: number;
  try {
    code = (await command(task)) & 255;
  } catch (error) {
    if (error instanceof Killed) code = 128 + SIGNAL_NUMBERS[error.signal];
    else if (error instanceof BrokenPipe) code = 141;
    else {
      const problem = error instanceof FileError || error instanceof LimitError ? error.message : engineLimit(error);
      if (problem === undefined) throw error;
      await task.stderr.write(`${task.name}: ${problem}\n`).catch(() => {});
      code = 1;
    }
  }
  task.release();
  task.exited.resolve(code);
  return code;
}

/** The last defence, for input that no counted limit stops: the command fails, and its terminal or container lives on. */
function engineLimit(error: unknown): string | undefined {
  const isExhausted = error instanceof RangeError || (error instanceof Error && error.name === 'InternalError');
  return isExhausted ? limitText('stack depth or value size') : undefined;
}
