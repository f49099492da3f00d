import { describe, expect, it } from 'vitest';
import type { Node, Pod, PodDisruptionBudget } from '../../../../api/types.gen.ts';
import { CycleState } from '../../cycle-state.ts';
import { fakeHandle } from '../../fake-handle.ts';
import { makeNode, makePod, snapshotOf, firstNode } from '../../plugins.testing.ts';
import { runPostFilters } from '../../run-plugins.ts';
import { schedulePod } from '../../schedule-pod.ts';
import { createPlugins } from '../index.ts';
import { preempt } from './preemption.ts';

const random = { below: () => 0, chance: () => false, hex: () => '' };
const plugins = createPlugins(fakeHandle());

function failedCycle(nodes: readonly Node[], placed: readonly Pod[], incoming: Pod) {
  const snapshot = snapshotOf(nodes, placed);
  const cycle = new CycleState();
  const outcome = schedulePod(incoming, snapshot, plugins, firstNode, 0, cycle);
  if (outcome.kind === 'fits') throw new Error(`fits on ${outcome.node}`);
  return { snapshot, cycle, rejections: outcome.rejections, filters: outcome.filters };
}

function victims(
  nodes: readonly Node[],
  placed: readonly Pod[],
  incoming: Pod,
  budgets: readonly PodDisruptionBudget[] = [],
): string {
  const found = preempt(incoming, failedCycle(nodes, placed, incoming), budgets, random);
  if (typeof found === 'string') return found;
  return `${found.node}: ${found.victims.map(({ metadata }) => metadata.name).join(' ')}`;
}

const on = (nodeName: string, priority: number, cpu: string, startTime = '2026-01-01T00:00:00Z') => ({
  nodeName,
  priority,
  cpu,
  status: { startTime },
});

const budget = (app: string, disruptionsAllowed: number): PodDisruptionBudget => ({
  apiVersion: 'policy/v1',
  kind: 'PodDisruptionBudget',
  metadata: { name: app, namespace: 'default' },
  spec: { selector: { matchLabels: { app } } },
  status: { disruptionsAllowed, currentHealthy: 1, desiredHealthy: 1, expectedPods: 1 },
});

const two = [makeNode('a'), makeNode('b')];
const vip = makePod('vip', { cpu: '3', priority: 10 });

describe('victims', () => {
  it.each([
    ['the less important pod', [makePod('low', on('a', 1, '3')), makePod('mid', on('b', 5, '3'))], 'a: low'],
    [
      'fewer pods of the same importance',
      [makePod('p', on('a', 1, '2')), makePod('q', on('a', 1, '2')), makePod('r', on('b', 1, '4'))],
      'b: r',
    ],
    [
      'only as many as necessary, and the more important one stays',
      [makePod('p', on('a', 1, '3')), makePod('q', on('a', 2, '1')), makePod('r', on('b', 9, '4'))],
      'a: p',
    ],
    [
      'the pod that started later',
      [makePod('old', on('a', 1, '3')), makePod('young', on('b', 1, '3', '2026-02-01T00:00:00Z'))],
      'b: young',
    ],
    [
      'no pod of the same importance',
      [makePod('p', on('a', 10, '3')), makePod('q', on('b', 10, '3'))],
      '0/2 nodes are available: 2 No preemption victims found for incoming pod.',
    ],
  ])('%s', (_name, placed, expected) => {
    expect(victims(two, placed, vip)).toBe(expected);
  });

  it('spares pods whose budget allows no disruption, if another node has victims', () => {
    const placed = [
      makePod('guarded', { ...on('a', 1, '3'), labels: { app: 'web' } }),
      makePod('free', on('b', 5, '3')),
    ];
    expect(victims(two, placed, vip)).toBe('a: guarded');
    expect(victims(two, placed, vip, [budget('web', 1)])).toBe('a: guarded');
    expect(victims(two, placed, vip, [budget('web', 0)])).toBe('b: free');
  });

  it('spares guarded pods on the same node', () => {
    const placed = [
      makePod('guarded', { ...on('a', 1, '2'), labels: { app: 'web' } }),
      makePod('free', on('a', 5, '2')),
    ];
    const incoming = makePod('vip', { cpu: '2', priority: 10 });
    expect(victims([makeNode('a')], placed, incoming)).toBe('a: guarded');
    expect(victims([makeNode('a')], placed, incoming, [budget('web', 0)])).toBe('a: free');
  });

  it('counts rules about other pods again without the victims', () => {
    const affinity = {
      podAntiAffinity: {
        requiredDuringSchedulingIgnoredDuringExecution: [
          { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: 'web' } } },
        ],
      },
    };
    const placed = [makePod('web', { ...on('a', 1, '1'), labels: { app: 'web' } }), makePod('other', on('a', 1, '1'))];
    expect(victims([makeNode('a')], placed, makePod('vip', { priority: 10, affinity }))).toBe('a: web');
  });

  it('counts spread pods again without the victims', () => {
    const topologySpreadConstraints = [
      {
        maxSkew: 1,
        topologyKey: 'kubernetes.io/hostname',
        whenUnsatisfiable: 'DoNotSchedule',
        labelSelector: { matchLabels: { app: 'web' } },
      },
    ];
    const placed = [makePod('web', { ...on('a', 1, '1'), labels: { app: 'web' } }), makePod('full', on('b', 10, '4'))];
    const incoming = makePod('vip', { cpu: '1', priority: 10, labels: { app: 'web' }, topologySpreadConstraints });
    expect(victims(two, placed, incoming)).toBe('a: web');
  });
});

describe('messages', () => {
  const message = (nodes: readonly Node[], placed: readonly Pod[], incoming: Pod) =>
    runPostFilters(incoming, failedCycle(nodes, placed, incoming), plugins);
  it.each([
    [
      'a node is too small',
      makePod('big', { cpu: '9' }),
      '0/1 nodes are available: 1 Preemption is not helpful for scheduling.',
    ],
    [
      'the pod never preempts',
      makePod('kind', { cpu: '3', priority: 10, preemptionPolicy: 'Never' }),
      'not eligible due to preemptionPolicy=Never.',
    ],
    [
      'victims still terminate',
      makePod('vip', { cpu: '3', priority: 10, status: { nominatedNodeName: 'a' } }),
      'not eligible due to a terminating pod on the nominated node.',
    ],
  ])('%s', (_name, incoming, expected) => {
    const leaving = makePod('p', {
      ...on('a', 1, '3'),
      metadata: { deletionTimestamp: '2026-01-01T00:00:00Z' },
      status: { conditions: [{ type: 'DisruptionTarget', status: 'True', reason: 'PreemptionByScheduler' }] },
    });
    expect(message([makeNode('a')], [leaving], incoming).message).toBe(
      `no new claims to deallocate, preemption: ${expected}`,
    );
  });

  it('takes the node back from a pod that no victim can help', () => {
    const waiting = makePod('p', { cpu: '9', status: { nominatedNodeName: 'a' } });
    expect(message([makeNode('a')], [], waiting).nominated).toBe('');
  });
});
