import { clearTimeout, setImmediate, setTimeout } from '../../timers.ts';

interface Options {
  readonly ref?: boolean;
  readonly signal?: { readonly aborted: boolean; addEventListener(name: 'abort', listener: () => void): void };
}

function sleep<T>(delay?: number, value?: T, { ref = true, signal }: Options = {}): Promise<T | undefined> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => resolve(value), delay);
    const abort = (): void => {
      clearTimeout(timer);
      reject(Object.assign(new Error('The operation was aborted'), { name: 'AbortError', code: 'ABORT_ERR' }));
    };
    if (!ref) timer.unref();
    if (signal?.aborted === true) abort();
    signal?.addEventListener('abort', abort);
  });
}

export const api = {
  setTimeout: sleep,
  setImmediate: <T>(value?: T) => new Promise((resolve) => setImmediate(() => resolve(value))),
  async *setInterval<T>(delay?: number, value?: T, options?: Options) {
    for (;;) yield await sleep(delay, value, options);
  },
};
