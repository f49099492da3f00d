import { exists, OPERATIONS } from '../files.ts';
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

const constants = { F_OK: 0, X_OK: 1, W_OK: 2, R_OK: 4 };

const missing = (name: string) => (): never => {
  throw new Error(`Kubarium's fs has no ${name}. It has existsSync, ${Object.keys(OPERATIONS).join(', ')}.`);
};
const MISSING = 'createReadStream createWriteStream open openSync symlinkSync watch watchFile'.split(' ');

export const api = {
  ...Object.fromEntries(MISSING.map((name) => [name, missing(name)])),
  ...each<Synchronous>('Sync', (operation) => operation),
  ...each<Record<keyof Operations, ReturnType<typeof withCallback>>>('', withCallback),
  existsSync: exists,
  constants,
  promises: { ...each<Record<keyof Operations, ReturnType<typeof withPromise>>>('', withPromise), constants },
};
