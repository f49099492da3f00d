import { expect, it } from 'vitest';
import { machinesOf } from '../../cluster/machines.ts';
import { parseTopology } from '../../cluster/topology.ts';
import { createWorld, type FaultState } from '../../observe/model/world.ts';
import { centreOf, layoutOf } from '../stores/map-layout.ts';
import { chipsAboveTable, chipsOf } from './chip-places.ts';

const layout = layoutOf(machinesOf(parseTopology({ controlPlanes: 3, workers: 3 })).hosts, { width: 902, height: 432 });

function fault(command: string, targets: string[], more: Partial<FaultState> = {}): FaultState {
  return { id: command, command, fault: command.split(' ')[0] ?? '', text: '', targets, at: 0, ...more };
}

const others = ['cp-1', 'worker-1'];
const deaf = { outage: { stopped: [], cuts: [{ from: others, to: ['worker-2'] }] } };

it.each([
  [fault('power-off worker-2', ['worker-2']), 'card of worker-2: off'],
  [fault('pause worker-1/kubelet', ['worker-1/kubelet']), 'card of worker-1: kubelet paused'],
  [fault('pause cp-2/kube-scheduler', ['cp-2/kube-scheduler']), 'cp-2: Scheduler paused'],
  [fault('partition cp-1 | worker-3', ['cp-1', 'worker-3']), 'card of worker-3: link to cp-1 cut'],
  [fault('partition cp-1 worker-1 -> worker-2', [...others, 'worker-2'], deaf), 'card of worker-2: cut'],
  [fault('monkey', []), ''],
])('a chip sits on its victim: $command', (active, expected) => {
  const chips = chipsOf(createWorld(), layout, [active]);
  expect(chips.map(({ isOnCard, host, texts }) => `${isOnCard ? 'card of ' : ''}${host}: ${texts[0]}`).join()).toBe(
    expected,
  );
});

it('three dark columns each have their chip above them, and none covers another', () => {
  const faults = ['cp-3', 'cp-1', 'cp-2'].map((host) => fault(`power-off ${host}`, [host]));
  const chips = chipsAboveTable(layout, chipsOf(createWorld(), layout, faults));
  expect(chips).toHaveLength(3);
  for (const [i, column] of layout.table.columns.entries()) {
    const { x = 0, width = 0 } = chips[i] ?? {};
    expect(Math.abs(x + width / 2 - centreOf(column).x)).toBeLessThan(8);
    expect(x + width).toBeLessThanOrEqual(chips[i + 1]?.x ?? Infinity);
  }
});
