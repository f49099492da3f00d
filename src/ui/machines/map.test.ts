import { describe, expect, it } from 'vitest';
import { machinesOf } from '../../cluster/machines.ts';
import { parseTopology } from '../../cluster/topology.ts';
import { createWorld } from '../../observe/model/world.ts';
import { cutsIn, faultsOnLink } from '../../observe/selectors/links.ts';
import { layoutOf, machinesAfter, lifted, type MachineInfo } from '../stores/map-layout.ts';
import { alongPath, cutPoint, roundedPath, routeAlong, routeOf, shareNear, wiresOf } from '../selectors/map-routes.ts';

function machines(controls: number, workers: number, etcd = 0): MachineInfo[] {
  const some = (count: number, prefix: string, role: MachineInfo['role']): MachineInfo[] =>
    Array.from({ length: count }, (_, i) => ({ name: `${prefix}-${i + 1}`, ip: '', role }));
  return [
    { name: 'laptop', ip: '', role: 'laptop' },
    { name: 'balancer', ip: '', role: 'balancer' },
    ...some(etcd, 'etcd', 'etcd'),
    ...some(controls, 'cp', 'control-plane'),
    ...some(workers, 'worker', 'worker'),
    { name: 'internet', ip: '', role: 'internet' },
    { name: 'registry', ip: '', role: 'registry' },
  ];
}

const gateway: MachineInfo = { name: 'door', ip: '', role: 'door' };

describe('the layout', () => {
  it('never overlaps parts at any size', () => {
    for (const [controls, workers, etcd] of [
      [1, 0, 0],
      [3, 3, 0],
      [5, 2, 0],
      [3, 7, 0],
      [3, 12, 0],
      [7, 100, 0],
      [1, 1_000, 0],
      [3, 3, 3],
      [1, 12, 5],
    ] as const) {
      for (const all of [machines(controls, workers, etcd), [...machines(controls, workers, etcd), gateway]]) {
        const boxes = [...layoutOf(all).places.values()];
        expect(boxes).toHaveLength(all.length);
        boxes.sort((a, b) => a.x - b.x);
        boxes.forEach((a, i) => {
          for (const b of boxes.slice(i + 1)) {
            if (b.x >= a.x + a.width) break;
            const apart = b.y >= a.y + a.height || a.y >= b.y + b.height;
            expect(apart, `${a.machine.name} and ${b.machine.name}`).toBe(true);
          }
        });
      }
    }
  });

  it.each([7, 9, 12, 20])('keeps the text of %i workers in three zones readable on a small screen', (workers) => {
    const { hosts } = machinesOf(parseTopology({ workers, zones: 3, cloud: true }));
    const { width, height } = layoutOf([...hosts, gateway]);
    // The map's area in a window of 1280 × 720 pixels, beside the inspector.
    expect(Math.min(960 / width, 392 / height)).toBeGreaterThan(0.8);
  });

  it.each([
    [0, []],
    [3, []],
    [0, [gateway]],
    [3, [gateway]],
  ])('connects any two machines with right angles, %i of them only for etcd, and %j', (etcd, more) => {
    const layout = layoutOf([...machines(3, 9, etcd), ...more]);
    const names = [...layout.places.keys()];
    for (const a of names)
      for (const b of names) {
        if (a === b) continue;
        const way = routeOf(layout, a, b, false) ?? [];
        expect(way.length, `${a} to ${b}`).toBeGreaterThan(1);
        way.forEach((point, i) => {
          const next = way[i + 1];
          if (next !== undefined) expect(point.x === next.x || point.y === next.y, `${a} to ${b}`).toBe(true);
        });
        expect(routeOf(layout, b, a, false)).toEqual([...way].reverse());
      }
  });

  it.each([0, 3])('marks a cut on its own link, with %i machines only for etcd', (etcd) => {
    const layout = layoutOf(machines(3, 3, etcd));
    for (const wire of wiresOf(layout)) {
      const point = cutPoint(layout, wire.a, wire.b);
      expect(point).toBeDefined();
      if (point === undefined) continue;
      const near = alongPath(wire.points, shareNear(wire.points, point));
      expect(Math.hypot(near.x - point.x, near.y - point.y), wire.id).toBeLessThan(8);
    }
  });

  it('leads to the present place of a dragged machine', () => {
    const layout = layoutOf(machines(3, 3));
    const held = lifted(layout, { host: 'cp-2', dx: -40, dy: 25 });
    const before = routeOf(layout, 'cp-2', 'balancer', false)?.[0];
    const after = routeOf(held, 'cp-2', 'balancer', false)?.[0];
    expect(after).toEqual({ x: (before?.x ?? 0) - 40, y: (before?.y ?? 0) + 25 });
    expect(routeOf(held, 'cp-1', 'balancer', false)).toEqual(routeOf(layout, 'cp-1', 'balancer', false));
    // Raft stays beside the column, not above other machines.
    const aside = lifted(layout, { host: 'cp-1', dx: -100, dy: 0 });
    expect(routeOf(aside, 'cp-1', 'cp-3', true)?.slice(1)).toEqual(routeOf(layout, 'cp-1', 'cp-3', true)?.slice(1));
  });

  it('rounds corners', () => {
    expect(
      roundedPath([
        { x: 0, y: 0 },
        { x: 20, y: 0 },
        { x: 20, y: 20 },
      ]),
    ).toBe('M0 0L12 0Q20 0 20 8L20 20');
  });
});

describe('machines in zones', () => {
  const at = (name: string, role: 'control-plane' | 'worker', zone: string) => ({ name, ip: '', role, zone });
  const cluster = [
    ...['a', 'b', 'c'].map((zone, i) => at(`cp-${i + 1}`, 'control-plane', zone)),
    ...Array.from({ length: 7 }, (_, i) => at(`worker-${i + 1}`, 'worker', 'abc'.charAt(i % 3))),
  ];
  const spots = (machines: typeof cluster | ReturnType<typeof machinesAfter>): ReadonlyMap<string, string> =>
    new Map([...layoutOf(machines).places].map(([name, { x, y }]) => [name, `${x} ${y}`]));

  it('lie in the rows of their zone, and no two share a place', () => {
    const { bands, places } = layoutOf(cluster);
    expect(bands.map(({ name }) => name)).toEqual(['a', 'b', 'c']);
    const bandOf = (name: string) => bands.findLast(({ y }) => y <= (places.get(name)?.y ?? 0))?.name;
    expect(cluster.filter(({ name, zone }) => bandOf(name) !== zone)).toEqual([]);
    expect(new Set(spots(cluster).values()).size).toBe(cluster.length);
  });

  it('keep their places when others come and go', () => {
    const before = spots(cluster);
    const without = machinesAfter(cluster, at('worker-2', 'worker', 'b'), 'deleted');
    for (const [name, spot] of spots(without)) expect(spot).toBe(before.get(name));
    const again = spots(machinesAfter(without, at('worker-8', 'worker', 'b'), 'created'));
    expect(again.get('worker-8')).toBe(before.get('worker-2'));
  });
});

describe('a request to worker-1 that ends on worker-2', () => {
  it('is drawn through worker-1', () => {
    const layout = layoutOf(machines(3, 3));
    const card = layout.places.get('worker-1');
    const line = routeAlong(layout, ['internet', 'worker-1', 'worker-2'], false) ?? [];
    expect(line.at(0)).toEqual(routeOf(layout, 'internet', 'worker-1', false)?.at(0));
    expect(line.at(-1)).toEqual(routeOf(layout, 'worker-1', 'worker-2', false)?.at(-1));
    const inside = line.filter(
      ({ x, y }) =>
        card !== undefined && x > card.x && x < card.x + card.width && y > card.y && y < card.y + card.height,
    );
    expect(inside).toHaveLength(1);
  });
});

describe('cuts', () => {
  const cuts = (...directions: readonly (readonly [string[], string[]])[]): string[] => {
    const world = createWorld();
    const outage = { stopped: [], cuts: directions.map(([from, to]) => ({ from, to })) };
    world.faults.set('1', { id: '1', command: '', text: '', targets: [], at: 0, outage });
    return cutsIn(world, ['a', 'b', 'c']).map((one) => `${one.a}${one.oneWay ? '>' : '-'}${one.b}`);
  };
  it('are one link if both directions are cut', () => {
    expect(cuts([['a'], ['b', 'c']], [['b', 'c'], ['a']])).toEqual(['a-b', 'a-c']);
    expect(cuts([['b'], ['a']])).toEqual(['b>a']);
  });
  it.each([
    ['latency 200ms a | b', ['a-b']],
    ['loss 20 a -> b', ['a-b']],
    ['loss 20 --one-way b a', ['a-b']],
    ['latency 200ms a', ['a-b', 'a-c']],
    ['slow-disk 10x a', []],
  ])('and other faults concern only their own links: %s', (command, links) => {
    const fault = { id: '1', command, text: '', targets: ['a', 'b'], at: 0 };
    const concerned = ['a-b', 'a-c', 'b-c'].filter((link) => {
      const [a = '', b = ''] = link.split('-');
      return faultsOnLink([fault], a, b).length > 0;
    });
    expect(concerned).toEqual(links);
  });
});
