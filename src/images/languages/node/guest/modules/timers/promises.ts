import { clearTimeout, setImmediate, setTimeout } from '../../timers.ts';
import { onAbort, type Signal } from '../../values.ts';

interface Options {
  readonly ref?: boolean;
  readonly signal?: Signal;
}

function sleep<T>(delay?: number, value?: T, { ref = true, signal }: Options = {}): Promise<T | undefined> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => resolve(value), delay);
    if (!ref) timer.unref();
    onAbort(signal, (error) => {
      clearTimeout(timer);
      reject(error);
    });
  });
}

export const api = {
  setTimeout: sleep,
  setImmediate: <T>(value?: T) => new Promise((resolve) => setImmediate(() => resolve(value))),
  async *setInterval<T>(delay?: number, value?: T, options?: Options) {
    for (;;) yield await sleep(delay, value, options);
  },
};
