/** For processes that compute while every core is busy. Most objects live briefly, and parallel collection only adds overhead. */
export const V8_FLAGS = [
  '--min-semi-space-size=64',
  '--max-semi-space-size=64',
  '--initial-old-space-size=800',
  '--single-threaded-gc',
  '--no-flush-bytecode',
];
