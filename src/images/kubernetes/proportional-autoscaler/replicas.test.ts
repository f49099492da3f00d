import { expect, it } from 'vitest';
import { expectedReplicas } from './replicas.ts';

const size = { total: { nodes: 5, cores: 20 }, schedulable: { nodes: 4, cores: 16 } };

it.each([
  ['linear', { coresPerReplica: 256, nodesPerReplica: 16, preventSinglePointFailure: true }, 2],
  ['linear', { coresPerReplica: 256, nodesPerReplica: 16 }, 1],
  ['linear', { coresPerReplica: 2, max: 6 }, 6],
  ['linear', { nodesPerReplica: 1, includeUnschedulableNodes: true }, 5],
  ['linear', { nodesPerReplica: 4, min: 3 }, 3],
  [
    'ladder',
    {
      coresToReplicas: [
        [1, 1],
        [16, 3],
        [64, 5],
      ],
      nodesToReplicas: [
        [1, 1],
        [2, 2],
      ],
    },
    3,
  ],
] as const)('%s %j leads to %i replicas', (mode, params, replicas) => {
  expect(expectedReplicas(mode, params, size)).toBe(replicas);
});
