import { expect, it } from 'vitest';
import { byActivity, byLogging } from './pod-order.ts';

const at = (second: number): string => `2026-01-01T00:00:0${second}Z`;

function pod(name: string, { phase = 'Running', readyAt = 1, deletedAt = 0, restartCount = 0, createdAt = 1 }) {
  const conditions = readyAt > 0 ? [{ type: 'Ready', status: 'True', lastTransitionTime: at(readyAt) }] : [];
  return {
    metadata: { name, creationTimestamp: at(createdAt), ...(deletedAt > 0 && { deletionTimestamp: at(deletedAt) }) },
    spec: { nodeName: 'worker-1' },
    status: { phase, conditions, containerStatuses: [{ restartCount }] },
  };
}

it.each([
  ['a terminating Pod and its successor', { deletedAt: 5 }, { createdAt: 3, readyAt: 4 }, 'second', 'first'],
  ["a terminating Pod and one that isn't Ready", { deletedAt: 5 }, { readyAt: 0 }, 'first', 'first'],
  ['two terminating Pods', { deletedAt: 5 }, { deletedAt: 6, readyAt: 2 }, 'second', 'first'],
  ['an older Pod and one that was Ready earlier', { readyAt: 5 }, { createdAt: 2, readyAt: 3 }, 'second', 'second'],
  ['a restarted Pod and another', { restartCount: 2, createdAt: 2 }, {}, 'second', 'first'],
  ['a pending and a failed Pod', { phase: 'Pending', readyAt: 0 }, { phase: 'Failed', readyAt: 0 }, 'first', 'second'],
])('chooses between %s', (_, first, second, forExec, forLogs) => {
  const pods = [pod('first', first), pod('second', second)];
  expect([byActivity, byLogging].map((order) => pods.toSorted(order)[0]?.metadata.name)).toEqual([forExec, forLogs]);
});
