import { expect, it, vi } from 'vitest';
import { StatusManager } from './status-manager.ts';

it('repeats the last deletion of a pod in the next period, until it succeeds', async () => {
  const status = { phase: 'Succeeded' };
  const metadata = { name: 'web', namespace: 'default', uid: '1', deletionTimestamp: '2026-01-01T00:00:00Z' };
  const pod = { metadata, status };
  let wake = (): void => undefined;
  const env = {
    spawn: (task: () => unknown) => task(),
    sleep: () => new Promise<void>((resolve) => (wake = resolve)),
    cause: () => undefined,
    because: (_: unknown, task: () => unknown) => task(),
  };
  const client = {
    get: () => pod,
    patch: vi.fn(),
    delete: vi.fn().mockRejectedValueOnce(new Error('connection reset')),
  };
  const manager = new StatusManager(env as never, client as never, { byUid: () => pod } as never);
  manager.start();
  manager.finish(pod as never, status);
  for (const calls of [1, 2, 2]) {
    await new Promise(setImmediate);
    expect(client.delete).toHaveBeenCalledTimes(calls);
    wake();
  }
});
