import { expect, it } from 'vitest';
import { addVisits, countOfVisit, createHistory } from '../../observe/model/history.ts';
import { flagsOf, labelThatFits } from './timeline-flags.ts';
import { shortText, visitBars, visitsNear } from './timeline-lanes.ts';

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

it('flags a resize and each fault of a monkey, but not their heals', () => {
  const history = createHistory();
  const target = { kind: 'Deployment', namespace: 'default', name: 'etcd' } as const;
  const ended = { command: 'latency 1s deploy/etcd', text: '', targets: [], healed: '' };
  const latency = { ...ended, fault: 'latency', scope: { target } };
  history.faults.items.push(
    { ...latency, id: '1', size: '1s', at: 1, until: 2, resized: true },
    { ...latency, id: '1', size: '2s', at: 2, until: 3 },
    { ...ended, id: '2', fault: 'monkey', at: 4, until: 6 },
    { ...latency, id: '2.1', size: '3s', at: 4, until: 5 },
  );
  const flags = flagsOf(history);
  expect(flags.map(({ text }) => text)).toEqual([
    'latency 1s etcd',
    'latency 2s etcd',
    'healed',
    'chaos monkey',
    'monkey stopped',
    'latency 3s etcd',
  ]);
  expect(flags.filter(({ program }) => program !== undefined)).toEqual([]);
});

it('labels a flag with its whole text, a brief one or nothing', () => {
  const flag = { at: 0, kind: 'command', text: 'apply -f storefront/shop.yaml', brief: 'apply' } as const;
  expect([40, 12, 4].map((room) => labelThatFits({ ...flag, room }, 100, 100))).toEqual([
    flag.text,
    'apply',
    undefined,
  ]);
});

it('does not show a 4xx response as served', () => {
  const history = createHistory();
  history.visits.set(0, [200, 403, 404].map((status) => countOfVisit({ status, took: 1 })).reduce(addVisits));
  expect(visitBars(history, 60e6)).toMatchObject([{ answered: 1, failed: 2 }]);
  expect(visitsNear(history, 0, 60e6)).toBe('1 of 3 requests served, 2 got 4xx');
});
