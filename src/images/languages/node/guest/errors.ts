// Gives errors the stack of Node: the name and the message, then the frames of the program. QuickJS has only frames.
import { defineHidden } from './values.ts';

const MAX_FRAMES = 10;
const FRAME = '    at ';
const TYPES = ['Error', 'AggregateError', 'EvalError', 'RangeError', 'ReferenceError', 'SyntaxError', 'TypeError'];
const NativeError = Error;
const { toString } = Error.prototype;

function withHeader(error: object, frames: string): string {
  const own: string[] = [];
  for (const line of frames.split('\n', 4 * MAX_FRAMES))
    if (line !== '' && !line.includes('node:internal/')) own.push(line.replace(/<anonymous> \((.*)\)$/, '$1'));
  while (own[0]?.endsWith('(native)') === true) own.shift();
  while (own.at(-1)?.endsWith('(native)') === true) own.pop();
  return [toString.call(error), ...own.slice(0, MAX_FRAMES)].join('\n');
}

/** Errors that the engine throws do not pass the constructors below. */
export function stackOf(error: Error): string {
  const stack = typeof error.stack === 'string' ? error.stack : '';
  return stack === '' || stack.startsWith(FRAME) ? withHeader(error, stack) : stack;
}

export function installErrors(): void {
  for (const name of [...TYPES, 'URIError']) {
    const native: ErrorConstructor = Reflect.get(globalThis, name);
    function create(...args: unknown[]): Error {
      const error: Error = Reflect.construct(native, args, new.target ?? native);
      error.stack = withHeader(error, error.stack ?? '');
      return error;
    }
    Object.defineProperties(create, Object.getOwnPropertyDescriptors(native));
    if (name !== 'Error') Object.setPrototypeOf(create, Error);
    defineHidden(native.prototype, 'constructor', create);
    defineHidden(globalThis, name, create);
  }
  defineHidden(Error, 'captureStackTrace', (target: object) =>
    defineHidden(target, 'stack', withHeader(target, new NativeError().stack ?? '')),
  );
}
