// Cases from upstream's allocatortesting and dynamicresources_test.go.
import { expect, it } from 'vitest';
import type {
  Device,
  DeviceClaim,
  DeviceClass,
  ExactDeviceRequest,
  ResourceClaim,
  ResourceSlice,
} from '../../../../api/types.gen.ts';
import { filterAll, makeNode, makePod, pluginCalled, snapshotOf } from '../../plugins.testing.ts';
import { loadAllocator } from './late-allocator.ts';

await loadAllocator();

const DRIVER = 'gpu.example.com';
const API = 'resource.k8s.io/v1';
const CLASS: DeviceClass = {
  apiVersion: API,
  kind: 'DeviceClass',
  metadata: { name: 'gpu' },
  spec: { selectors: [{ cel: { expression: `device.driver == "${DRIVER}"` } }] },
};

const device = (name: string, model: string): Device => ({ name, attributes: { model: { string: model } } });

function slice(
  node: string,
  devices: readonly Device[],
  pool: Partial<ResourceSlice['spec']['pool']> = {},
): ResourceSlice {
  const spec = { driver: DRIVER, nodeName: node, devices };
  return {
    apiVersion: API,
    kind: 'ResourceSlice',
    metadata: { name: `${node}-${pool.generation ?? 1}` },
    spec: { ...spec, pool: { name: node, generation: 1, resourceSliceCount: 1, ...pool } },
  };
}

function claim(name: string, devices: DeviceClaim, status: ResourceClaim['status'] = {}): ResourceClaim {
  return {
    apiVersion: API,
    kind: 'ResourceClaim',
    metadata: { name, namespace: 'default', uid: `uid-${name}` },
    spec: { devices },
    status,
  };
}

const want = (more: Partial<ExactDeviceRequest> = {}, name = 'a') => ({
  name,
  exactly: { deviceClassName: 'gpu', allocationMode: 'ExactCount', count: 1, ...more },
});

/** A claim that already has a device. */
const taken = (node: string, name: string, reservedFor = [{ resource: 'pods', name: 'other', uid: 'other' }]) =>
  claim(
    `owner-of-${name}`,
    { requests: [want()] },
    {
      allocation: {
        devices: { results: [{ request: 'a', driver: DRIVER, pool: node, device: name }] },
        nodeSelector: {
          nodeSelectorTerms: [{ matchFields: [{ key: 'metadata.name', operator: 'In', values: [node] }] }],
        },
      },
      reservedFor,
    },
  );

const SLICES = [
  slice('n1', [device('one', 'A'), device('two', 'B')]),
  slice('n2', [device('one', 'A'), device('two', 'B'), device('three', 'B')]),
];
const NO = 'cannot allocate all claims (final)';
const model = (name: string) => ({
  selectors: [{ cel: { expression: `device.attributes["${DRIVER}"].model == "${name}"` } }],
});

it.each<[string, DeviceClaim, readonly (ResourceClaim | ResourceSlice)[], string, string]>([
  ['one device', { requests: [want()] }, SLICES, 'fits', 'fits'],
  ['more devices than a node has', { requests: [want({ count: 3 })] }, SLICES, NO, 'fits'],
  ['devices of two requests', { requests: [want(model('A')), want({ count: 2 }, 'b')] }, SLICES, NO, 'fits'],
  ['a device in use', { requests: [want({ count: 2 })] }, [...SLICES, taken('n1', 'one')], NO, 'fits'],
  ['all devices', { requests: [want({ allocationMode: 'All' })] }, [...SLICES, taken('n2', 'one')], 'fits', NO],
  [
    'all devices for an administrator',
    { requests: [want({ allocationMode: 'All', adminAccess: true })] },
    [...SLICES, taken('n2', 'one')],
    'fits',
    'fits',
  ],
  [
    'devices with the same attribute',
    { requests: [want({ count: 2 })], constraints: [{ matchAttribute: `${DRIVER}/model` }] },
    SLICES,
    NO,
    'fits',
  ],
  [
    'an alternative',
    {
      requests: [
        {
          name: 'a',
          firstAvailable: [
            { name: 'best', deviceClassName: 'gpu', count: 9 },
            { name: 'good', deviceClassName: 'gpu', ...model('A') },
          ],
        },
      ],
    },
    SLICES,
    'fits',
    'fits',
  ],
  [
    'a pool without all of its slices',
    { requests: [want()] },
    [slice('n1', [device('one', 'A')], { resourceSliceCount: 2 }), ...SLICES.slice(1)],
    NO,
    'fits',
  ],
  ['an outdated slice', { requests: [want()] }, [...SLICES, slice('n1', [], { generation: 2 })], NO, 'fits'],
])('%s', (_, devices, objects, n1, n2) => {
  const plugin = pluginCalled('DynamicResources', CLASS, claim('mine', devices), ...objects);
  const pod = makePod('p', { resourceClaims: [{ name: 'gpu', resourceClaimName: 'mine' }] });
  expect(filterAll(plugin, pod, snapshotOf([makeNode('n1'), makeNode('n2')]))).toEqual({ n1, n2 });
});

it.each([
  ['a claim on another node', 'owner-of-one', 'fits', 'resourceclaim not available on the node (final)'],
  [
    'a missing claim',
    'lost',
    'resourceclaim.resource.k8s.io "lost" not found (final)',
    'resourceclaim.resource.k8s.io "lost" not found (final)',
  ],
  [
    'a missing class',
    'strange',
    'request a: device class fpga does not exist (final)',
    'request a: device class fpga does not exist (final)',
  ],
])('%s', (_, name, n1, n2) => {
  const strange = claim('strange', { requests: [want({ deviceClassName: 'fpga' })] });
  const plugin = pluginCalled('DynamicResources', CLASS, strange, taken('n1', 'one'), ...SLICES);
  const pod = makePod('p', { resourceClaims: [{ name: 'gpu', resourceClaimName: name }] });
  expect(filterAll(plugin, pod, snapshotOf([makeNode('n1'), makeNode('n2')]))).toEqual({ n1, n2 });
});

it('reports an expression that fails', () => {
  const wrong = { selectors: [{ cel: { expression: `device.attributes["${DRIVER}"].speed > 1` } }] };
  const plugin = pluginCalled('DynamicResources', CLASS, claim('mine', { requests: [want(wrong)] }), ...SLICES);
  const pod = makePod('p', { resourceClaims: [{ name: 'gpu', resourceClaimName: 'mine' }] });
  expect(() => filterAll(plugin, pod, snapshotOf([makeNode('n1')]))).toThrow(
    'claim default/mine: selector #0: CEL runtime error: no such key: speed',
  );
});
