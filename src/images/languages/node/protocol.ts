// The contract between the host, which is a process of the simulation, and the guest, which runs inside QuickJS. Only JSON and bytes cross it.

/** Modules in `guest/modules/` that are packages of npm. They have no `node:` prefix, and `npm install` accepts them. */
export const PACKAGES: readonly string[] = ['express'];

/** Globals that load at their first use, by the guest file that exports them. */
export const LAZY_GLOBALS: Readonly<Record<string, readonly string[]>> = {
  clone: ['structuredClone'],
  'crypto/web': ['crypto'],
  'locale/intl': ['Intl'],
  'net/abort': ['AbortController', 'AbortSignal', 'DOMException'],
  'net/fetch': ['fetch', 'Request', 'Response'],
  'net/headers': ['Headers'],
  'search-params': ['URLSearchParams'],
  text: ['TextEncoder', 'TextDecoder', 'atob', 'btoa'],
  url: ['URL'],
};

/** `bytes`: the lossless text of lib/byte-text, which files and the network carry. */
export type Encoding = 'utf8' | 'bytes' | 'latin1' | 'ascii' | 'utf16le' | 'hex' | 'base64' | 'base64url';

/** A file, or source text from the command line or from stdin. */
export type Program =
  | { readonly file: string }
  | { readonly source: string; readonly name: string; readonly prints: boolean; readonly isModule: boolean };

export interface Start {
  readonly program: Program;
  readonly argv: readonly string[];
  readonly execArgv: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly version: string;
  readonly pid: number;
  readonly ppid: number;
  readonly tty: boolean;
  /** Four numbers of 32 bits for `Math.random`. */
  readonly seed: readonly number[];
  /** The names of all built-in modules. */
  readonly modules: readonly string[];
}

/** One task of the event loop. */
export type Turn = { readonly start: Start } | { readonly handle: number; readonly event: unknown };

export type CallReply =
  { readonly value?: unknown } | { readonly error: string; readonly fields: Readonly<Record<string, unknown>> };

export interface SystemFacts {
  readonly hostname: string;
  readonly ip: string;
  readonly uid: number;
  readonly gid: number;
  readonly cores: number;
  /** Seconds since the machine's start. */
  readonly uptime: number;
  readonly totalMemory: number;
  readonly freeMemory: number;
}

/** Times are microseconds. */
export interface ProcessUsage {
  readonly uptime: number;
  readonly cpu: number;
  readonly heap: number;
  readonly resident: number;
}

export interface SystemCalls {
  print(stream: 'stdout' | 'stderr', text: string): void;
  /** Sends the next piece of stdin to the handle, or null at its end. */
  readInput(handle: number): void;
  exit(code: number): void;
  /** Sends one event to the handle. Without a delay, it follows the events that wait already. */
  startTimer(handle: number, milliseconds: number): void;
  stopTimer(handle: number): void;
  /** Sends an event to the handle for each signal. Null restores the default action. */
  handleSignal(signal: string, handle: number | null): void;
  kill(pid: number, signal: string): void;
  cwd(): string;
  usage(): ProcessUsage;
  system(): SystemFacts;
}

export interface ZoneCalls {
  /** The tz database's spelling of a name. */
  zoneName(name: string): string | undefined;
  /** The offset from UTC at a time since the Unix epoch. Both are milliseconds. */
  zoneOffset(name: string, time: number): number;
}

export interface FileFacts {
  readonly kind: 'file' | 'directory' | 'link';
  readonly size: number;
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
  /** Milliseconds since the Unix epoch. */
  readonly modified: number;
}

/** Contents have the encoding `bytes`. */
export interface FileCalls {
  chdir(path: string): void;
  fileKind(path: string): 'file' | 'directory' | undefined;
  readFile(path: string): string;
  writeFile(path: string, text: string, flag: string): void;
  stat(path: string, syscall: 'stat' | 'lstat' | 'access'): FileFacts;
  readdir(path: string): readonly string[];
  mkdir(path: string): void;
  /** `rm` removes a folder with its contents. */
  remove(path: string, syscall: 'unlink' | 'rmdir' | 'rm'): void;
  rename(from: string, to: string): void;
  chmod(path: string, mode: number): void;
  realpath(path: string): string;
}
