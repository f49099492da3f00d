import { describe, expect, it } from 'vitest';
import type {
  CSIDriver,
  CSINode,
  CSIStorageCapacity,
  KubeObject,
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  StorageClass,
} from '../../../../api/types.gen.ts';
import { SchedulerCache } from '../../cache.ts';
import { fakeHandle } from '../../fake-handle.ts';
import { fitMessage, schedulePod } from '../../schedule-pod.ts';
import { createPlugins } from '../index.ts';
import { firstNode } from '../../plugins.testing.ts';

const ZONE = 'topology.kubernetes.io/zone';

const node = (name: string, labels: Readonly<Record<string, string>> = {}): Node => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name, labels: { 'kubernetes.io/hostname': name, ...labels } },
  spec: {},
  status: { allocatable: { cpu: '4', memory: '8Gi', pods: '110' } },
});

const pod = (name: string, claim: string, nodeName?: string): Pod => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, namespace: 'default', uid: name },
  spec: {
    containers: [{ name: 'c' }],
    volumes: [{ name: 'v', persistentVolumeClaim: { claimName: claim } }],
    ...(nodeName === undefined ? {} : { nodeName }),
  },
});

const claim = (name: string, spec: Partial<PersistentVolumeClaim['spec']>): PersistentVolumeClaim => ({
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: {
    name,
    namespace: 'default',
    uid: name,
    ...(spec.volumeName === undefined ? {} : { annotations: { 'pv.kubernetes.io/bind-completed': 'yes' } }),
  },
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } }, ...spec },
  status: { phase: spec.volumeName === undefined ? 'Pending' : 'Bound' },
});

const volume = (
  name: string,
  spec: Partial<PersistentVolume['spec']>,
  labels: Readonly<Record<string, string>> = {},
): PersistentVolume => ({
  apiVersion: 'v1',
  kind: 'PersistentVolume',
  metadata: { name, labels },
  spec: { accessModes: ['ReadWriteOnce'], capacity: { storage: '1Gi' }, ...spec },
  status: { phase: 'Available' },
});

const storageClass = (name: string, provisioner: string, volumeBindingMode = 'WaitForFirstConsumer'): StorageClass => ({
  apiVersion: 'storage.k8s.io/v1',
  kind: 'StorageClass',
  metadata: { name },
  provisioner,
  volumeBindingMode,
});

const on = (host: string): PersistentVolume['spec'] => ({
  nodeAffinity: {
    required: {
      nodeSelectorTerms: [{ matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: [host] }] }],
    },
  },
});

const disk = (handle: string): PersistentVolume['spec'] => ({ csi: { driver: 'disks', volumeHandle: handle } });

const csiNode = (name: string, count: number): CSINode => ({
  apiVersion: 'storage.k8s.io/v1',
  kind: 'CSINode',
  metadata: { name },
  spec: { drivers: [{ name: 'disks', nodeID: name, allocatable: { count } }] },
});

const driver: CSIDriver = {
  apiVersion: 'storage.k8s.io/v1',
  kind: 'CSIDriver',
  metadata: { name: 'disks' },
  spec: { storageCapacity: true },
};

const space = (host: string, capacity: string): CSIStorageCapacity => ({
  apiVersion: 'storage.k8s.io/v1',
  kind: 'CSIStorageCapacity',
  metadata: { name: host, namespace: 'kube-system' },
  storageClassName: 'local',
  nodeTopology: { matchLabels: { 'kubernetes.io/hostname': host } },
  capacity,
});

/** The chosen node or the reason why none fits. */
function verdict(incoming: Pod, placed: readonly Pod[], ...objects: readonly KubeObject[]): string {
  const none = (): readonly never[] => [];
  const cache = new SchedulerCache(none, none);
  const nodes = [node('a', { [ZONE]: 'west' }), node('b', { [ZONE]: 'east' })];
  nodes.forEach((each) => cache.setNode(each));
  placed.forEach((each) => cache.setPod(each));
  const plugins = createPlugins(fakeHandle(...nodes, ...objects));
  const outcome = schedulePod(incoming, cache.snapshot(), plugins, firstNode, 0);
  return outcome.kind === 'fits' ? outcome.node : fitMessage(nodes.length, outcome.rejections, outcome.preFilter);
}

describe('a pod with a claim', () => {
  const late = claim('data', { storageClassName: 'local' });
  const local = storageClass('local', 'kubernetes.io/no-provisioner');
  const bound = claim('data', { volumeName: 'v' });
  it.each([
    ['that does not exist', [], '0/2 nodes are available: persistentvolumeclaim "data" not found.'],
    [
      'that should be bound already',
      [late, storageClass('local', 'disks', 'Immediate')],
      '0/2 nodes are available: pod has unbound immediate PersistentVolumeClaims.',
    ],
    [
      'that waits for it and finds no volume',
      [late, local],
      "0/2 nodes are available: 2 node(s) didn't find available persistent volumes to bind.",
    ],
    ['goes to a free volume', [late, local, volume('v', { ...on('b'), storageClassName: 'local' })], 'b'],
    ['goes anywhere if a volume can be made', [late, storageClass('local', 'disks')], 'a'],
    [
      'goes where its driver has space',
      [late, storageClass('local', 'disks'), driver, space('a', '1Mi'), space('b', '5Gi')],
      'b',
    ],
    [
      'is too large for every node',
      [late, storageClass('local', 'disks'), driver, space('a', '1Mi')],
      '0/2 nodes are available: 2 node(s) did not have enough free storage.',
    ],
    ['follows its volume', [bound, volume('v', on('b'))], 'b'],
    [
      'cannot reach its volume',
      [bound, volume('v', on('c'))],
      "0/2 nodes are available: 2 node(s) didn't match PersistentVolume's node affinity.",
    ],
    [
      'whose volume is lost',
      [bound],
      '0/2 nodes are available: 2 node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s).',
    ],
    ['goes to the zone of its volume', [bound, volume('v', {}, { [ZONE]: 'east' })], 'b'],
    [
      'is in no zone of its volume',
      [bound, volume('v', {}, { [ZONE]: 'north__south' })],
      '0/2 nodes are available: 2 node(s) had no available volume zone.',
    ],
  ])('%s', (_, objects, expected) => expect(verdict(pod('p', 'data'), [], ...objects)).toBe(expected));

  it('needs room for one more disk', () => {
    const objects = [claim('one', { volumeName: '1' }), claim('two', { volumeName: '2' })];
    const disks = [volume('1', disk('1')), volume('2', disk('2')), csiNode('a', 1), csiNode('b', 1)];
    const placed = [pod('q', 'one', 'a')];
    expect(verdict(pod('p', 'two'), placed, ...objects, ...disks)).toBe('b');
    // The first disk is already there.
    const full = [...placed, pod('r', 'two', 'b')];
    expect(verdict(pod('p', 'one'), full, ...objects, ...disks)).toBe('a');
  });

  it('may have it for itself', () => {
    const own = claim('data', { volumeName: 'v', accessModes: ['ReadWriteOncePod'] });
    const reason = 'node has pod using PersistentVolumeClaim with the same name and ReadWriteOncePod access mode';
    expect(verdict(pod('p', 'data'), [pod('q', 'data', 'a')], own, volume('v', on('a')))).toBe(
      `0/2 nodes are available: 2 ${reason}.`,
    );
  });
});
