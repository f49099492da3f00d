import { expect, it, vi } from 'vitest';
import type { Kubelet } from './context.ts';
import { killPod } from './run-pod.ts';
import type { RuntimeStatus } from './runtime-status.ts';

it('stops only the sandboxes that are still ready', async () => {
  const call = vi.fn();
  const sandboxes = [
    { id: 'new', state: 'SANDBOX_READY' },
    { id: 'old', state: 'SANDBOX_NOTREADY' },
  ];
  await killPod({ cri: { call } } as unknown as Kubelet, undefined, {
    containers: [],
    sandboxes,
  } as unknown as RuntimeStatus);
  expect(call.mock.calls).toEqual([['stopPodSandbox', { podSandboxId: 'new' }, expect.anything()]]);
});
