import { describe, expect, it } from 'vitest';
import type { PodView } from '../../../observe/model/pods.ts';
import { machinesAfter } from '../../stores/machines-after.ts';
import { isLarge, type MachineInfo } from '../../stores/map-layout.ts';
import type { MachineView } from '../map-view.ts';
import { nodeNotes, shortNames } from './node-words.ts';
import { inGroups, isFound, paletteOf, searchFor, usualGrouping } from './pod-groups.ts';
import { ZONE_GAP, ZONE_PADDING, zoneLayoutOf, zonesOf } from './zone-layout.ts';

const HEADING = 32;

/** The last count is that of the nodes without a zone. */
const nodesIn = (...counts: number[]): MachineInfo[] =>
  counts.flatMap((length, zone) =>
    Array.from({ length }, (_, i) => ({
      ...{ name: `node-${zone}-${i}`, ip: '', role: 'worker' as const },
      zone: zone === counts.length - 1 ? undefined : `zone-${zone}`,
    })),
  );

describe('the zones', () => {
  const CLUSTERS = [
    [1],
    [18],
    [200],
    [6, 6, 6, 0],
    [67, 67, 66, 0],
    [40, 3, 1, 2],
    Array.from({ length: 14 }, () => 2),
  ];

  it.each(CLUSTERS.map((counts) => [counts]))('of %j have a place for each node, and fit the pane', (counts) => {
    const nodes = nodesIn(...counts);
    for (const pane of [1256, 880].flatMap((width) => [360, 550].map((height) => ({ width, height })))) {
      const { bands, node, gap } = zoneLayoutOf(zonesOf(nodes), pane, HEADING);
      expect(bands.flat().flatMap(({ slots }) => slots)).toHaveLength(nodes.length);
      let height = -ZONE_GAP;
      for (const band of bands) {
        const widths = band.map(({ columns }) => columns * (node.width + gap) - gap + 2 * ZONE_PADDING + ZONE_GAP);
        expect(widths.reduce((a, b) => a + b) - ZONE_GAP).toBeLessThanOrEqual(pane.width);
        const rows = Math.max(...band.map(({ slots, columns }) => Math.ceil(slots.length / columns)));
        height += HEADING + rows * (node.height + gap) - gap + ZONE_PADDING + ZONE_GAP;
      }
      expect(height).toBeLessThanOrEqual(pane.height);
    }
  });

  it('stay side by side when a panel opens, and scroll on a phone', () => {
    const columns = (width: number, height: number, count = 6): number[][] =>
      zoneLayoutOf(zonesOf(nodesIn(count, count, count, 0)), { width, height }, HEADING).bands.map((band) =>
        band.map((zone) => zone.columns),
      );
    for (const width of [1256, 880]) expect(columns(width, 364)).toEqual([[1, 1, 1]]);
    expect(columns(366, 400, 67)).toEqual([[2], [2], [2]]);
  });

  it('keep a hole where a machine has gone, and the picture stays', () => {
    const nodes = nodesIn(7, 6, 0);
    const after = nodes.slice(0, 1).reduce((all, gone) => machinesAfter(all, gone, 'deleted'), nodes);
    expect(zonesOf(after)[0]?.slots.slice(0, 2)).toMatchObject([undefined, { name: 'node-0-1' }]);
    expect([isLarge(nodesIn(6, 6, 0)), isLarge(nodes), isLarge(after)]).toEqual([false, true, true]);
  });
});

describe('the groups', () => {
  const podsOf = (counts: Record<string, number>): PodView[] =>
    Object.entries(counts).flatMap(([id, length]) => {
      const [namespace, owner] = id.split('/');
      return Array.from({ length }, (_, i) => ({ namespace, owner, name: `${owner}-${i}`, node: 'n1' }) as PodView);
    });
  const SEVEN = { 'a/x': 9, 'b/x': 8, 'c/x': 7, 'd/x': 6, 'e/x': 5, 'f/x': 4, 'g/x': 3, 'kube-system/x': 50 };

  it('are workloads while the applications share a namespace', () => {
    expect(usualGrouping(podsOf({ 'a/x': 1, 'a/y': 1, 'kube-system/x': 1 }))).toBe('workload');
    expect(usualGrouping(podsOf(SEVEN))).toBe('namespace');
  });

  it('keep their colours until a grey one is twice as large', () => {
    const first = paletteOf(podsOf(SEVEN), 'namespace', new Map());
    expect([...first.keys()].join('')).toBe('abcdef');
    expect(paletteOf(podsOf({ ...SEVEN, 'a/x': 5, 'g/x': 7 }), 'namespace', first)).toBe(first);
    expect([...paletteOf(podsOf({ ...SEVEN, 'g/x': 40 }), 'namespace', first).keys()].join('')).toBe('abcdeg');
  });

  it('stand in the order of the legend', () => {
    const pods = inGroups(podsOf({ 'z/x': 1, 'a/y': 1, 'a/x': 1, 'b/x': 1 }), 'namespace', new Map([['b', 1]]));
    expect(pods.map(({ namespace, owner }) => namespace + owner)).toEqual(['bx', 'ax', 'ay', 'zx']);
  });

  it.each([
    ['cart', 2],
    [' Shop/Cart ', 2],
    ['car', 5],
    ['n1', 6],
    ['(', 0],
  ])('are searched for %j', (query, count) => {
    const pods = podsOf({ 'shop/cart': 2, 'shop/cart-cache': 3, 'batch/worker': 1 });
    const { text, isExact } = searchFor(query, pods);
    expect(pods.filter((pod) => isFound(pod, text, isExact))).toHaveLength(count);
  });
});

describe('a node', () => {
  it('drops its domain, and then the start of its name', () => {
    expect(shortNames('ip-10-0-17.eu-west-1.compute.internal')).toEqual(['ip-10-0-17', '…10-0-17', '…0-17', '…17']);
    expect(shortNames('10.0.1.17')).toEqual(['10.0.1.17']);
  });

  it('says what keeps Pods away, and its fullest resource', () => {
    const notes = (state: string, taints: string[], gpus: number): string[] => {
      const [cpu, memory] = [40, 90].map((amount) => ({ amount, allocatable: 100 }));
      const node = { taints, requested: { cpu, memory, gpu: { amount: 0, allocatable: gpus } } };
      return nodeNotes({ state, node, parts: {} } as unknown as MachineView).flatMap(({ texts }) => texts[0] ?? []);
    };
    expect(notes('on', ['nvidia.com/gpu:NoSchedule'], 2)).toEqual(['GPU', 'tainted', 'Memory 90%']);
    expect(notes('off', ['unreachable:NoExecute'], 0)).toEqual(['off']);
  });
});
