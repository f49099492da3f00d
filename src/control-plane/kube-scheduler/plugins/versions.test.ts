import { expect, it } from 'vitest';
import { RELEASES, type MinorVersion } from '../../../api/releases.ts';
import type { ResourceSlice } from '../../../api/types.gen.ts';
import { fakeHandle } from '../fake-handle.ts';
import { makeNode, makePod, scoreAll, snapshotOf } from '../plugins.testing.ts';
import { inAllocationOrder } from './dynamic-resources/pools.ts';
import { imageLocality } from './image-locality/image-locality.ts';
import { nodeResourcesBalancedAllocation } from './node-resources-balanced-allocation/node-resources-balanced-allocation.ts';

const handleOf = (version: MinorVersion) => ({ ...fakeHandle(), release: RELEASES[version] });

it('prefers the node whose balance improves from 1.36 on', () => {
  const snapshot = snapshotOf(
    [makeNode('empty'), makeNode('skewed')],
    [makePod('busy', { cpu: '3', nodeName: 'skewed' })],
  );
  const scores = (version: MinorVersion) =>
    scoreAll(nodeResourcesBalancedAllocation(handleOf(version)), makePod('new', { memory: '2Gi' }), snapshot);
  expect(scores('1.35')).toEqual({ empty: 87, skewed: 75 });
  expect(scores('1.36')).toEqual({ empty: 68, skewed: 81 });
});

it('counts image volumes from 1.36 on', () => {
  const snapshot = snapshotOf([makeNode('cached', { images: { 'example.com/model:1': 2 ** 30 } })]);
  const pod = makePod('new', { volumes: [{ name: 'model', image: { reference: 'example.com/model:1' } }] });
  expect(scoreAll(imageLocality(handleOf('1.35')), pod, snapshot)).toEqual({ cached: 0 });
  expect(scoreAll(imageLocality(handleOf('1.36')), pod, snapshot)).toEqual({ cached: 100 });
});

it('sorts device pools by name from 1.36 on', () => {
  const slices = ['b', 'a'].map(
    (name) => ({ metadata: { name }, spec: { driver: 'gpu', pool: { name } } }) as ResourceSlice,
  );
  expect(inAllocationOrder(slices, RELEASES['1.35'])).toEqual(slices);
  expect(inAllocationOrder(slices, RELEASES['1.36'])).toEqual([slices[1], slices[0]]);
});
