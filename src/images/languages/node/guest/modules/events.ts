import { EventEmitter } from '../events.ts';

function once(emitter: EventEmitter, name: string | symbol): Promise<unknown[]> {
  return new Promise((resolve, reject) => {
    const succeed = (...args: unknown[]): void => {
      emitter.off('error', fail);
      resolve(args);
    };
    const fail = (error: unknown): void => {
      emitter.off(name, succeed);
      reject(error);
    };
    emitter.once(name, succeed);
    if (name !== 'error') emitter.once('error', fail);
  });
}

export const api = Object.assign(EventEmitter, { EventEmitter, once });
