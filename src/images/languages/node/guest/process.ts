import type { Start } from '../protocol.ts';
import { EventEmitter } from './events.ts';
import { engine, Handle, host } from './host.ts';
import { ReadStream, WriteStream } from './stdio.ts';
import { nextTick } from './ticks.ts';
import { checkString, invalidType } from './values.ts';

const variables: Record<string, string> = {};
let isExiting = false;

/** The file replaces methods of Date when it loads. A process without TZ keeps the faster ones of the engine. */
const useLocalTime = (): unknown => engine.require('locale/local-time');

function hrtime([seconds = 0, nanoseconds = 0]: readonly number[] = []): [number, number] {
  const time = host.usage().uptime * 1_000 - seconds * 1e9 - nanoseconds;
  return [Math.floor(time / 1e9), time % 1e9];
}

function exit(code?: unknown): void {
  if (code !== undefined && code !== null) {
    if (Number.isNaN(Number(code))) throw invalidType('code', 'of type number', code);
    process.exitCode = Number(code);
  }
  if (!isExiting) {
    isExiting = true;
    process.emit('exit', process.exitCode ?? 0);
  }
  host.exit(process.exitCode ?? 0);
}

function memoryUsage(): Readonly<Record<string, number>> {
  const { heap, resident } = host.usage();
  return { rss: resident, heapTotal: heap, heapUsed: heap, external: 0, arrayBuffers: 0 };
}

function emitWarning(
  text: string | Error,
  options?: string | { readonly type?: string; readonly code?: string },
  id?: string,
): void {
  const { type: name = 'Warning', code } = typeof options === 'object' ? options : { type: options, code: id };
  const warning = text instanceof Error ? text : Object.assign(new Error(text), { name, code });
  host.print('stderr', `(node:${process.pid}) ${code === undefined ? '' : `[${code}] `}${String(warning)}\n`);
  nextTick(() => process.emit('warning', warning));
}

const given: { argv: string[]; execArgv: string[]; exitCode: number | undefined } = {
  argv: [],
  execArgv: [],
  exitCode: undefined,
};

export const process = Object.assign(new EventEmitter(), given, {
  title: 'node',
  argv0: 'node',
  release: { name: 'node' },
  [Symbol.toStringTag]: 'process',
  platform: 'linux',
  arch: 'x64',
  version: '',
  versions: { node: '' },
  execPath: '',
  pid: 0,
  ppid: 0,
  /** Variables are always strings. */
  env: new Proxy(variables, {
    set(target, name, value) {
      if (name === 'TZ') useLocalTime();
      return Reflect.set(target, name, String(value));
    },
  }),
  stdin: new ReadStream(),
  stdout: new WriteStream(1),
  stderr: new WriteStream(2),
  exit,
  nextTick,
  memoryUsage,
  hrtime: Object.assign(hrtime, { bigint: (): bigint => BigInt(host.usage().uptime) * 1_000n }),
  uptime: (): number => host.usage().uptime / 1e6,
  cpuUsage: (before?: { readonly user: number }) => ({ user: host.usage().cpu - (before?.user ?? 0), system: 0 }),
  cwd: (): string => host.cwd(),
  chdir(directory: string): void {
    checkString('directory', directory);
    host.chdir(directory);
  },
  getuid: (): number => host.system().uid,
  getgid: (): number => host.system().gid,
  kill(pid: number, signal: string | number = 'SIGTERM'): true {
    host.kill(Number(pid), String(signal));
    return true;
  },
  emitWarning,
});

const signals = new Map<string, Handle>();
const isSignal = (name: unknown): name is string => typeof name === 'string' && /^SIG[A-Z\d]+$/.test(name);

// A listener for a signal does not keep the process alive.
process.on('newListener', (name: unknown) => {
  if (!isSignal(name) || signals.has(name)) return;
  const handle = new Handle(() => process.emit(name, name));
  handle.unref();
  host.handleSignal(name, handle.id);
  signals.set(name, handle);
});

process.on('removeListener', (name: unknown) => {
  if (!isSignal(name) || process.listenerCount(name) > 0) return;
  signals.get(name)?.close();
  signals.delete(name);
  host.handleSignal(name, null);
});

export function startProcess({ argv, execArgv, env, version, pid, ppid, tty }: Start): void {
  Object.assign(variables, env);
  if (env['TZ'] !== undefined) useLocalTime();
  Object.assign(process, { argv, execArgv, pid, ppid, execPath: argv[0], version: `v${version}` });
  process.versions.node = version;
  if (tty) for (const stream of [process.stdin, process.stdout, process.stderr]) stream.isTTY = true;
}
