import { format } from '../console.ts';
import { inspect, INSPECT } from '../inspect.ts';
import { missing, warnOfOptions } from '../missing.ts';
import { TextDecoder, TextEncoder } from '../text.ts';
import { setImmediate, setTimeout } from '../timers.ts';
import { checkFunction } from '../values.ts';
import { api as timers } from './timers/promises.ts';

const CUSTOM = Symbol.for('nodejs.util.promisify.custom');

function promisify(original: (...args: never) => unknown): unknown {
  checkFunction('original', original);
  if (original === setTimeout) return timers.setTimeout;
  if (original === setImmediate) return timers.setImmediate;
  if (CUSTOM in original) return original[CUSTOM];
  return function (this: unknown, ...args: unknown[]) {
    return new Promise((resolve, reject) => {
      const done = (error: unknown, value: unknown): void => (error ? reject(error) : resolve(value));
      Reflect.apply(original, this, [...args, done]);
    });
  };
}

function inspectWith(
  value: unknown,
  given?: { readonly depth?: number | null } | boolean,
  depth?: number | null,
): string {
  const options = typeof given === 'object' && given !== null ? given : { depth };
  warnOfOptions('util.inspect', options, 'depth');
  return inspect(value, options);
}

export const api = {
  ...missing('util', 'callbackify debuglog deprecate inherits isDeepStrictEqual parseArgs parseEnv styleText'),
  format,
  inspect: Object.assign(inspectWith, { custom: INSPECT }),
  promisify: Object.assign(promisify, { custom: CUSTOM }),
  TextDecoder,
  TextEncoder,
};
