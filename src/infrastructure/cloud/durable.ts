import type { Env } from '../../sim/env.ts';

/** Resolves when all earlier writes are on disk. */
export async function synced(env: Env): Promise<void> {
  const done = env.deferred<undefined>();
  env.disk.fsync(() => done.resolve(undefined));
  await done.promise;
}
