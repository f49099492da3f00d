import { EventEmitter } from '../events.ts';
import { onAbort, type Signal } from '../values.ts';

function once(
  emitter: EventEmitter,
  name: string | symbol,
  options?: { readonly signal?: Signal },
): Promise<unknown[]> {
  return new Promise((resolve, reject) => {
    const succeed = (...args: unknown[]): void => {
      emitter.off('error', fail);
      resolve(args);
    };
    const fail = (error: unknown): void => {
      emitter.off(name, succeed).off('error', fail);
      reject(error);
    };
    emitter.once(name, succeed);
    if (name !== 'error') emitter.once('error', fail);
    onAbort(options?.signal, fail);
  });
}

export const api = Object.assign(EventEmitter, { EventEmitter, once });
