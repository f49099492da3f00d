// Checks of the values that programs pass, with Node's errors.
import { nodeError } from './host.ts';

export type Fields = Readonly<Record<PropertyKey, unknown>>;

export const isObject = (value: unknown): value is Fields => typeof value === 'object' && value !== null;

export function defineHidden(owner: object, name: PropertyKey, value: unknown): void {
  Object.defineProperty(owner, name, { value, writable: true, configurable: true, enumerable: false });
}

export function received(value: unknown): string {
  if (value === null || value === undefined) return String(value);
  if (typeof value === 'function') return `function ${value.name}`;
  if (typeof value === 'object') return `an instance of ${value.constructor?.name ?? 'Object'}`;
  return `type ${typeof value} (${typeof value === 'string' ? `'${value}'` : String(value)})`;
}

/** `expected`: `of type string`. */
export const invalidType = (name: string, expected: string, value: unknown): Error =>
  nodeError(
    TypeError,
    'ERR_INVALID_ARG_TYPE',
    `The "${name}" argument must be ${expected}. Received ${received(value)}`,
  );

export function checkFunction(name: string, value: unknown): void {
  if (typeof value !== 'function') throw invalidType(name, 'of type function', value);
}

export function checkString(name: string, value: unknown): void {
  if (typeof value !== 'string') throw invalidType(name, 'of type string', value);
}

export const outOfRange = (name: string, range: string, value: unknown): Error =>
  nodeError(
    RangeError,
    'ERR_OUT_OF_RANGE',
    `The value of "${name}" is out of range. It must be ${range}. Received ${String(value)}`,
  );

export function checkInteger(name: string, value: unknown, min: number, max = 0x7fffffff): void {
  if (typeof value !== 'number') throw invalidType(name, 'of type number', value);
  if (!Number.isInteger(value)) throw outOfRange(name, 'an integer', value);
  if (value < min || value > max) throw outOfRange(name, `>= ${min} && <= ${max}`, value);
}

export interface Signal {
  readonly aborted: boolean;
  addEventListener(name: 'abort', listener: () => void): void;
}

export function onAbort(signal: Signal | undefined, fail: (error: Error) => void): void {
  const abort = (): void =>
    fail(Object.assign(new Error('The operation was aborted'), { name: 'AbortError', code: 'ABORT_ERR' }));
  if (signal?.aborted === true) abort();
  else signal?.addEventListener('abort', abort);
}
