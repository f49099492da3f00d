// The operations of `fs`. modules/fs.ts offers each of them as a synchronous function, with a callback and with a promise.
import type { FileFacts } from '../protocol.ts';
import { dataOf, storedText } from './buffer.ts';
import { host } from './host.ts';
import { defineLacking } from './missing.ts';
import { api as paths } from './modules/path.ts';
import { invalidType, isObject } from './values.ts';

type Mode = number | string;
type Options = string | { readonly encoding?: string | null; readonly flag?: string; readonly mode?: Mode } | null;

const TYPE_BITS = { file: 0o100000, directory: 0o40000, link: 0o120000 };
const UMASK = 0o022;
const STREAMS = ['/dev/stdin', '/dev/stdout', '/dev/stderr'];

class Entry {
  readonly #kind: FileFacts['kind'];
  constructor(kind: FileFacts['kind']) {
    this.#kind = kind;
  }
  isFile(): boolean {
    return this.#kind === 'file';
  }
  isDirectory(): boolean {
    return this.#kind === 'directory';
  }
  isSymbolicLink(): boolean {
    return this.#kind === 'link';
  }
}

class Stats extends Entry {}

for (const name of 'atime atimeMs birthtime birthtimeMs blksize blocks dev ino nlink'.split(' '))
  defineLacking(Stats.prototype, name, `fs.Stats has no ${name}`);

function statsOf({ kind, mode, uid, gid, size, modified }: FileFacts) {
  const times = { mtimeMs: modified, ctimeMs: modified, mtime: new Date(modified), ctime: new Date(modified) };
  return Object.assign(new Stats(kind), { mode: TYPE_BITS[kind] | mode, uid, gid, size }, times);
}

function pathOf(given: unknown): string {
  if (typeof given === 'string') return given;
  if (given instanceof Uint8Array) return storedText(given);
  if (isObject(given) && given['protocol'] === 'file:') return decodeURIComponent(String(given['pathname']));
  const stream = typeof given === 'number' ? STREAMS[given] : undefined;
  if (stream === undefined) throw invalidType('path', 'of type string or an instance of Buffer or URL', given);
  return stream;
}

const settings = (options?: Options) => (typeof options === 'string' ? { encoding: options } : (options ?? {}));

function failure(code: string, errno: number, text: string, syscall: string, path: string): Error {
  return Object.assign(new Error(`${code}: ${text}, ${syscall} '${path}'`), { errno, code, syscall, path });
}

const bitsOf = (mode: Mode): number => (typeof mode === 'string' ? parseInt(mode, 8) : mode);

function write(path: unknown, data: unknown, options: Options | undefined, usualFlag: string): void {
  const { encoding, flag = usualFlag, mode }: Exclude<Options, string | null> = settings(options);
  const getsMode = mode !== undefined && !exists(path);
  host.writeFile(pathOf(path), storedText(data, encoding ?? undefined), String(flag));
  if (getsMode && exists(path)) host.chmod(pathOf(path), bitsOf(mode) & ~UMASK);
}

function readFile(path: unknown, options?: Options) {
  if (pathOf(path) === STREAMS[0]) throw new Error("Kubarium's fs cannot read stdin. Use process.stdin.");
  return dataOf(host.readFile(pathOf(path)), settings(options).encoding);
}

function makeFolder(path: string, mode: Mode | undefined): void {
  host.mkdir(path);
  if (mode !== undefined) host.chmod(path, bitsOf(mode) & ~UMASK);
}

/** Returns the first folder that it has made. */
function makeParents(path: string, mode: Mode | undefined): string | undefined {
  if (host.fileKind(path) === 'directory') return undefined;
  const first = makeParents(paths.dirname(path), mode);
  makeFolder(path, mode);
  return first ?? path;
}

function mkdir(path: unknown, options?: Mode | { readonly recursive?: boolean; readonly mode?: Mode } | null) {
  const { recursive = false, mode } = typeof options === 'object' ? (options ?? {}) : { mode: options };
  return recursive ? makeParents(paths.resolve(pathOf(path)), mode) : makeFolder(pathOf(path), mode);
}

function access(given: unknown, wanted = 0): void {
  const path = pathOf(given);
  const [{ mode, uid, gid }, user] = [host.stat(path, 'access'), host.system()];
  const granted =
    user.uid === 0 ? 6 | Number((mode & 0o111) !== 0) : mode >> (uid === user.uid ? 6 : gid === user.gid ? 3 : 0);
  if ((granted & wanted) !== wanted) throw failure('EACCES', -13, 'permission denied', 'access', path);
}

function rm(given: unknown, { recursive = false, force = false } = {}): void {
  const path = pathOf(given);
  if (force && host.fileKind(path) === undefined) return;
  host.remove(path, recursive ? 'rm' : 'unlink');
}

function entriesOf(parentPath: string, isRecursive: boolean): (Entry & { name: string; parentPath: string })[] {
  return host.readdir(parentPath).flatMap((name) => {
    const path = paths.join(parentPath, name);
    const entry = Object.assign(new Entry(host.stat(path, 'lstat').kind), { name, parentPath });
    return isRecursive && entry.isDirectory() ? [entry, ...entriesOf(path, true)] : [entry];
  });
}

function readdir(
  given: unknown,
  options?: Options & { readonly withFileTypes?: boolean; readonly recursive?: boolean },
) {
  const folder = pathOf(given);
  if (options?.withFileTypes === true) return entriesOf(folder, options.recursive === true);
  if (options?.recursive !== true) return host.readdir(folder);
  return entriesOf(folder, true).map(({ name, parentPath }) => paths.relative(folder, paths.join(parentPath, name)));
}

export function exists(path: unknown): boolean {
  try {
    return host.fileKind(pathOf(path)) !== undefined;
  } catch {
    return false;
  }
}

export const OPERATIONS = {
  access,
  appendFile: (path: unknown, data: unknown, options?: Options) => write(path, data, options, 'a'),
  chmod: (path: unknown, mode: Mode) => host.chmod(pathOf(path), bitsOf(mode)),
  copyFile: (from: unknown, to: unknown, mode = 0) =>
    host.writeFile(pathOf(to), host.readFile(pathOf(from)), mode & 1 ? 'wx' : 'w'),
  lstat: (path: unknown) => statsOf(host.stat(pathOf(path), 'lstat')),
  mkdir,
  readdir,
  readFile,
  realpath: (path: unknown) => host.realpath(pathOf(path)),
  rename: (from: unknown, to: unknown) => host.rename(pathOf(from), pathOf(to)),
  rm,
  rmdir: (path: unknown) => host.remove(pathOf(path), 'rmdir'),
  stat: (path: unknown, { throwIfNoEntry = true } = {}) =>
    throwIfNoEntry || exists(path) ? statsOf(host.stat(pathOf(path), 'stat')) : undefined,
  unlink: (path: unknown) => host.remove(pathOf(path), 'unlink'),
  writeFile: (path: unknown, data: unknown, options?: Options) => write(path, data, options, 'w'),
};
