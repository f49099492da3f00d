// What the official server images need from their container when they start: writable paths, and the rights to leave root.
import { userOf } from '../../unix/accounts.ts';
import { DIRECTORY_MARK, ROOT_USER, splitPath, type User } from '../../unix/attributes.ts';
import { FileError, NO_SPACE, NO_SUCH_FILE, READ_ONLY, type FileSystem } from '../../unix/file-system.ts';
import type { Task } from '../../unix/task.ts';

type Files = Readonly<Record<string, string>>;

/**
 * Whether the container runs this Docker Official Image, or one built on it. Models also run in place of other publishers' images, whose
 * paths and users are different, so only these may fail at start-up.
 */
export const isOfficial = ({ context }: Task, name: string): boolean =>
  context.workload?.origin === `docker.io/library/${name}`;

/** A volume on either /run or /var/run covers both. */
export const RUN_LINK: Files = { [`/var/${DIRECTORY_MARK}`]: JSON.stringify({ run: { link: '../run' } }) };

/** A directory of the image that belongs to the server's user. */
export const ownedDirectory = (path: string, uid: number, mode = 0o755, gid = uid): Files => ({
  [`${path}/${DIRECTORY_MARK}`]: JSON.stringify({ '.': { uid, gid, mode } }),
});

export const NOT_PERMITTED = 'Operation not permitted';

const ERRNO: Readonly<Record<string, number>> = {
  [NOT_PERMITTED]: 1,
  [NO_SUCH_FILE]: 2,
  'Permission denied': 13,
  'Not a directory': 20,
  'Is a directory': 21,
  [NO_SPACE]: 28,
  [READ_ONLY]: 30,
};

/** The simulator's own limits count as I/O errors. */
export const errnoOf = (problem: string): number => ERRNO[problem] ?? 5;

/** The C library's text for the error of a file operation, if it fails. */
export function problemOf(operation: () => void): string | undefined {
  try {
    operation();
    return undefined;
  } catch (error) {
    if (error instanceof FileError) return error.message;
    throw error;
  }
}

/** The first directory that `mkdir -p` would have to create. */
export function firstMissing(fs: FileSystem, path: string): string {
  const parent = splitPath(path)[0] || '/';
  return fs.kind(parent) === undefined ? firstMissing(fs, parent) : path;
}

/** The capability that root lacks to become another user. */
export const missingToSwitch = ({ context }: Task): 'SETGID' | 'SETUID' | undefined =>
  (['SETGID', 'SETUID'] as const).find((name) => context.capabilities?.effective.has(name) === false);

/**
 * As root, an official entrypoint gives the data directories to the server's user, and then becomes that user with gosu. Returns false
 * after printing why it could not. Unless `isStrict`, nothing fails, because the real image's user and paths aren't known.
 */
export async function leaveRoot(
  task: Task,
  isStrict: boolean,
  name: string,
  directories: readonly string[],
): Promise<boolean> {
  if (task.fs.user.uid !== 0) return true;
  const switchError = missingToSwitch(task) && `error: failed switching to "${name}": operation not permitted`;
  const error = giveFiles(task, name, directories) ?? switchError;
  if (isStrict && error !== undefined) {
    await task.printError(`${error}\n`);
    return false;
  }
  task.fs = task.fs.as(userNamed(task, name), isStrict ? undefined : new Set(['DAC_OVERRIDE']));
  return true;
}

/** A mounted /etc/passwd may lack the user. */
function userNamed({ fs }: Task, name: string): User {
  const read = (path: string): string => (fs.isFile(path) ? fs.read(path) : '');
  const user = userOf(name, read('/etc/passwd'), read('/etc/group'));
  return Number.isNaN(user.uid) ? ROOT_USER : user;
}

/** Models `find DIRECTORIES ! -user NAME -exec chown NAME {} +`. Returns its first error. */
export function giveFiles(task: Task, name: string, directories: readonly string[]): string | undefined {
  const { uid } = userNamed(task, name);
  const reader = task.fs.as(ROOT_USER);
  let error: string | undefined;
  const visit = (shown: string): void => {
    const path = task.path(shown);
    const kind = reader.linkTarget(path) === undefined ? reader.kind(path) : undefined;
    if (kind === undefined) return;
    const problem = reader.status(path).uid === uid ? undefined : problemOf(() => task.fs.change(path, { uid }));
    if (problem !== undefined) error ??= `chown: changing ownership of '${shown}': ${problem}`;
    if (kind === 'directory') for (const entry of reader.list(path)) visit(`${shown}/${entry}`);
  };
  for (const directory of directories) visit(directory);
  return error;
}

/** Whether an argument or one of the files under these paths has a setting that the model doesn't read. */
export function hasSetting(task: Task, setting: RegExp, paths: readonly string[] = []): boolean {
  const fs = task.fs.as(ROOT_USER);
  const isIn = (path: string): boolean => {
    if (fs.kind(path) !== 'directory') return fs.isFile(path) && setting.test(fs.read(path));
    return fs.list(path).some((name) => !name.startsWith('..') && isIn(`${path}/${name}`));
  };
  return task.argv.some((word) => setting.test(word)) || paths.some(isIn);
}
