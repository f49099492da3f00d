import { Buffer, storedText } from '../buffer.ts';
import { FileReader, FileWriter, type StreamOptions } from '../file-streams.ts';
import { exists, OPERATIONS } from '../files.ts';
import { host } from '../host.ts';
import { missing } from '../missing.ts';
import { setImmediate } from '../timers.ts';
import { invalidType } from '../values.ts';

type Operation = (...args: never) => unknown;
type Operations = typeof OPERATIONS;
type Synchronous = { [Name in keyof Operations as `${Name}Sync`]: Operations[Name] };

/** The operation runs at once, and its result arrives in a later task. */
function later(operation: Operation, args: readonly unknown[], done: (error: unknown, value?: unknown) => void): void {
  try {
    setImmediate(done, null, Reflect.apply(operation, undefined, args));
  } catch (error) {
    if (error instanceof TypeError) throw error;
    setImmediate(done, error);
  }
}

const withCallback =
  (operation: Operation) =>
  (...args: unknown[]): void => {
    const callback = args.pop();
    if (typeof callback !== 'function') throw invalidType('cb', 'of type function', callback);
    later(operation, args, (error, value) => (value === undefined ? callback(error) : callback(error, value)));
  };

const withPromise =
  (operation: Operation) =>
  (...args: unknown[]): Promise<unknown> =>
    new Promise((resolve, reject) =>
      later(operation, args, (error, value) => (error ? reject(error) : resolve(value))),
    );

function each<Result>(suffix: string, wrap: (operation: Operation) => unknown): Result {
  const result = Object.create(Object.prototype);
  for (const [name, operation] of Object.entries(OPERATIONS)) result[name + suffix] = wrap(operation);
  return result;
}

const constants = { F_OK: 0, X_OK: 1, W_OK: 2, R_OK: 4, COPYFILE_EXCL: 1 };

/** The position has no meaning for stdout and stderr. */
function writeSync(
  fd: unknown,
  data: unknown,
  from?: number | { offset?: number; length?: number } | null,
  more?: number | string,
): number {
  if (fd !== 1 && fd !== 2) throw new Error("Kubarium's fs.writeSync has only the descriptors 1 and 2.");
  let bytes: Uint8Array = Buffer.from(storedText(data, typeof more === 'string' ? more : undefined), 'bytes');
  if (typeof data !== 'string') {
    const { offset = 0, length } =
      typeof from === 'object' && from !== null ? from : { offset: from ?? 0, length: more };
    bytes = bytes.subarray(offset, typeof length === 'number' ? offset + length : undefined);
  }
  host.print(fd === 1 ? 'stdout' : 'stderr', storedText(bytes));
  return bytes.length;
}

const MISSING_PATHS = 'chown cp glob lchown link lutimes mkdtemp open opendir readlink statfs symlink truncate utimes';
const MISSING = `${MISSING_PATHS} close fchmod fchown fdatasync fstat fsync ftruncate futimes read readv write writev`;
const HINT = ` It has existsSync, ${Object.keys(OPERATIONS).join(', ')}.`;

export const api = {
  ...missing('fs', `${MISSING} ${MISSING.replaceAll(' ', 'Sync ')}Sync`, HINT),
  ...missing('fs', 'exists unwatchFile watch watchFile', HINT),
  ...each<Synchronous>('Sync', (operation) => operation),
  ...each<Record<keyof Operations, ReturnType<typeof withCallback>>>('', withCallback),
  existsSync: exists,
  writeSync,
  createReadStream: (path: unknown, options?: StreamOptions) => new FileReader(path, options),
  createWriteStream: (path: unknown, options?: StreamOptions) => new FileWriter(path, options),
  constants,
  promises: {
    ...missing('fs/promises', `${MISSING_PATHS} watch`),
    ...each<Record<keyof Operations, ReturnType<typeof withPromise>>>('', withPromise),
    constants,
  },
};
