// The container's files, with Node's errors.
import { MAX_TEXT_LENGTH } from '../../../../lib/limits.ts';
import { MILLISECOND } from '../../../../sim/env.ts';
import { FileError, NO_SUCH_FILE, type FileSystem } from '../../../../unix/file-system.ts';
import { readAnyFile, virtualFile } from '../../../../unix/virtual-files.ts';
import type { FileCalls, FileFacts } from '../protocol.ts';
import { GuestError, type NodeProcess } from './process.ts';

/** The host's work for a path, and for the disk's record of a change. */
const FILE_STEPS = 10_000;

const EXISTS = 'File exists';
const IS_DIRECTORY = 'Is a directory';
const NOT_DIRECTORY = 'Not a directory';
const NOT_EMPTY = 'Directory not empty';

/** By the C library's text: the code, its number and libuv's text, if it differs. */
const ERRORS: Readonly<Record<string, readonly [string, number, string?]>> = {
  'Operation not permitted': ['EPERM', 1],
  [NO_SUCH_FILE]: ['ENOENT', 2],
  'Permission denied': ['EACCES', 13],
  'Device or resource busy': ['EBUSY', 16, 'resource busy or locked'],
  [EXISTS]: ['EEXIST', 17, 'file already exists'],
  [NOT_DIRECTORY]: ['ENOTDIR', 20],
  [IS_DIRECTORY]: ['EISDIR', 21, 'illegal operation on a directory'],
  'No space left on device': ['ENOSPC', 28],
  'Read-only file system': ['EROFS', 30],
  [NOT_EMPTY]: ['ENOTEMPTY', 39],
  'Too many levels of symbolic links': ['ELOOP', 40, 'too many symbolic links encountered'],
};

function guestError({ message }: FileError, syscall: string, path: string, dest?: string): GuestError {
  const [code, number, text = message.toLowerCase()] = ERRORS[message] ?? ['EIO', 5, message];
  const paths = dest === undefined ? `'${path}'` : `'${path}' -> '${dest}'`;
  return new GuestError(`${code}: ${text}, ${syscall} ${paths}`, { errno: -number, code, syscall, path, dest });
}

function demand(isTrue: boolean, problem: string): void {
  if (!isTrue) throw new FileError(problem);
}

function factsOf(fs: FileSystem, path: string, follows: boolean): FileFacts {
  const link = follows ? undefined : fs.linkTarget(path);
  if (link !== undefined) return { kind: 'link', size: link.length, mode: 0o777, uid: 0, gid: 0, modified: 0 };
  const { kind, size, mode, uid, gid, modified = 0 } = fs.status(path);
  return { kind, size, mode, uid, gid, modified: modified / MILLISECOND };
}

/** The host reads a whole file to learn its size. */
function measured(process: NodeProcess, path: string, follows: boolean): FileFacts {
  const facts = factsOf(process.task.fs, path, follows);
  process.charge(FILE_STEPS + Math.min(facts.size, MAX_TEXT_LENGTH));
  return facts;
}

function remove(process: NodeProcess, path: string, syscall: string): void {
  const { fs } = process.task;
  const { kind } = measured(process, path, false);
  if (syscall === 'unlink') demand(kind !== 'directory', IS_DIRECTORY);
  if (syscall === 'rmdir') demand(fs.list(path).length === 0, NOT_EMPTY);
  fs.remove(path);
}

function copyTree(process: NodeProcess, from: string, to: string): void {
  const { fs } = process.task;
  const link = fs.linkTarget(from);
  if (link !== undefined) return fs.link(to, link);
  const { kind } = measured(process, from, true);
  if (kind !== 'directory') return fs.copy(from, to);
  fs.makeDirectory(to);
  for (const name of fs.list(from)) copyTree(process, `${from}/${name}`, `${to}/${name}`);
}

function rename(process: NodeProcess, from: string, to: string): void {
  const { fs } = process.task;
  const { kind } = measured(process, from, false);
  if (from === to) return;
  demand(!`${fs.realPath(to)}/`.startsWith(`${fs.realPath(from)}/`) && from !== '/', 'Operation not permitted');
  if (kind === 'directory' && fs.kind(to) !== undefined) demand(fs.list(to).length === 0, NOT_EMPTY);
  copyTree(process, from, to);
  fs.remove(from);
}

function mkdir(fs: FileSystem, path: string): void {
  demand(fs.kind(path) === undefined, EXISTS);
  demand(fs.status(path.slice(0, path.lastIndexOf('/')) || '/').kind === 'directory', NOT_DIRECTORY);
  fs.makeDirectory(path);
}

function write(process: NodeProcess, path: string, text: string, flag: string): void {
  const { fs } = process.task;
  if (path === '/dev/stdout' || path === '/dev/stderr')
    return process.print(path === '/dev/stdout' ? 'stdout' : 'stderr', text);
  if (path === '/dev/null') return;
  if (flag.includes('x')) demand(fs.kind(path) === undefined, EXISTS);
  if (flag.includes('a')) fs.append(path, text);
  else fs.write(path, text);
}

export function fileCalls(process: NodeProcess): FileCalls {
  const { task } = process;
  const { fs } = task;
  const at = <T>(syscall: string, path: string, action: (absolute: string) => T, dest?: string): T => {
    process.charge(FILE_STEPS);
    try {
      demand(path !== '', NO_SUCH_FILE);
      return action(task.path(path));
    } catch (error) {
      throw error instanceof FileError ? guestError(error, syscall, path, dest) : error;
    }
  };
  return {
    chdir: (path) =>
      at('chdir', path, (to) => {
        demand(fs.status(to).kind === 'directory', NOT_DIRECTORY);
        task.cwd = to;
      }),
    fileKind: (path) =>
      at('stat', path, (file) => fs.kind(file) ?? (virtualFile(task, file) === undefined ? undefined : 'file')),
    readFile: (path) => at('open', path, (file) => readAnyFile(task, file)),
    writeFile: (path, text, flag) => at('open', path, (file) => write(process, file, String(text), flag)),
    stat: (path, syscall) => at(syscall, path, (file) => measured(process, file, syscall !== 'lstat')),
    readdir: (path) => at('scandir', path, (folder) => fs.list(folder)),
    mkdir: (path) => at('mkdir', path, (folder) => mkdir(fs, folder)),
    remove: (path, syscall) => at(syscall, path, (file) => remove(process, file, syscall)),
    rename: (from, to) => at('rename', from, (file) => rename(process, file, task.path(to)), to),
    chmod: (path, mode) => at('chmod', path, (file) => fs.change(file, { mode: Number(mode) & 0o7777 })),
    realpath: (path) => at('realpath', path, (file) => (fs.status(file), fs.realPath(file))),
  };
}
