import { expect, it } from 'vitest';
import type { ContainerState, Pod } from '../../api/types.gen.ts';
import { statusFor, symptomOf } from './pod-status.ts';

const podWith = (state: ContainerState, phase: 'Pending' | 'Running' = 'Running'): Partial<Pod> => ({
  metadata: { name: 'web' },
  spec: { nodeName: 'worker-1', containers: [{ name: 'app' }] },
  status: { phase, containerStatuses: [{ name: 'app', image: '', imageID: '', ready: false, restartCount: 0, state }] },
});

it.each([
  ['pull', 'ErrImagePull'],
  ['pull', 'ImagePullBackOff'],
  ['pending', 'ContainerCreating'],
  ['pending', 'CreateContainerConfigError'],
  ['crash', 'CrashLoopBackOff'],
] as const)('labels the shape %s with %s', (shape, reason) => {
  expect(statusFor(shape, podWith({ waiting: { reason } }, 'Pending'))).toBe(reason);
});

it('ignores a status that contradicts the machine', () => {
  for (const shape of ['crash', 'terminating', 'unknown'] as const)
    expect(statusFor(shape, podWith({ running: {} }))).toBeUndefined();
  expect(statusFor('pending', {})).toBeUndefined();
});

it('hides the cause in an exercise', () => {
  expect(symptomOf('crash', 'OOMKilled')).toBe('Error');
  expect(symptomOf('crash', 'CrashLoopBackOff')).toBe('CrashLoopBackOff');
  expect(symptomOf('pending', 'CreateContainerConfigError')).toBe('Pending');
});
