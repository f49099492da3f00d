import { expect, it } from 'vitest';
import { shortText } from './timeline-lanes.ts';

const CONTAINER = `cp-1/${'8b'.repeat(32)}`;

it.each([
  ['zone-outage', 'zone-outage central-1a', 'cp-1', 'zone-outage central-1a'],
  ['kill', 'kill cp-1/etcd', CONTAINER, 'kill cp-1/etcd'],
  ['pause', 'pause cp-1/kube-scheduler', CONTAINER, 'pause cp-1/kube-scheduler'],
  ['kill', 'kill worker-1/kubelet', 'worker-1/kubelet', 'kill worker-1/kubelet'],
  ['power-off', 'power-off cp-1', 'cp-1', 'cp-1 off'],
])('labels the fault %s of "%s" without the ID of a container', (verb, command, target, label) => {
  expect(shortText(verb, command, [target])).toBe(label);
});

it('labels a fault that names a process only by its ID with the fault’s description', () => {
  const shim = `${CONTAINER}.shim`;
  expect(shortText('kill', `kill ${shim}`, [shim], 'shim on cp-1 is killed')).toBe('shim on cp-1 is killed');
});
