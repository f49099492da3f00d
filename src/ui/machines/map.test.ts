import { describe, expect, it } from 'vitest';
import type { LocalNode } from '../../api/protocols/local-cluster.ts';
import { machinesOf } from '../../cluster/machines.ts';
import { parseTopology } from '../../cluster/topology.ts';
import { byAge } from '../../observe/model/pods.ts';
import { createWorld } from '../../observe/model/world.ts';
import { cutsIn, faultsOnLink } from '../../observe/selectors/links.ts';
import { REAL_MARKS } from '../../observe/selectors/pod-marks.ts';
import type { JsonObject } from '../../sim/env.ts';
import { linksOf } from '../selectors/map-links.ts';
import { routeOf } from '../selectors/map-routes.ts';
import { roundedPath, spanOf } from '../selectors/paths.ts';
import type { ShownPod } from '../selectors/pod-status.ts';
import { localMachines } from '../session/local-machines.ts';
import { cardLayoutOf } from '../stores/card-layout.ts';
import { machinesAfter } from '../stores/machines-after.ts';
import { layoutOf, scaleFor, type Box, type Layout, type MachineInfo } from '../stores/map-layout.ts';
import { podGridOf, podLines } from './pod-grid.ts';

/** A cluster on the laptop. A second control plane node brings a load balancer. */
function localHosts(servers: number, agents: number): MachineInfo[] {
  const nodes = (word: string, role: LocalNode['role'], length: number): LocalNode[] =>
    Array.from({ length }, (_, i) => ({ name: `k3d-demo-${word}-${i}`, ip: '', image: '', role }));
  return localMachines({
    ...{ tool: 'k3d', name: 'demo', context: 'k3d-demo', version: '1.36', hasKindnet: true, dnsReplicas: 1 },
    nodes: [...nodes('server', 'control-plane', servers), ...nodes('agent', 'worker', agents)],
    ...(servers > 1 && { balancer: { name: 'k3d-demo-serverlb', ip: '', image: '' } }),
  });
}

const hostsOf = ({ servers = 0, agents = 0, ...topology }: JsonObject): MachineInfo[] => [
  ...machinesOf(parseTopology({ door: true, empty: servers !== 0, ...topology })).hosts,
  ...(servers === 0 ? [] : localHosts(Number(servers), Number(agents))),
];
const overlaps = (a: Box, b: Box): boolean =>
  a.x < b.x + b.width - 0.01 &&
  b.x < a.x + a.width - 0.01 &&
  a.y < b.y + b.height - 0.01 &&
  b.y < a.y + a.height - 0.01;
const contains = (outer: Box, inner: Box): boolean =>
  inner.x >= outer.x - 0.01 &&
  inner.y >= outer.y - 0.01 &&
  inner.x + inner.width <= outer.x + outer.width + 0.01 &&
  inner.y + inner.height <= outer.y + outer.height + 0.01;
const overlapsIn = (boxes: readonly Box[]): Box[] =>
  boxes.filter((a, i) => boxes.slice(i + 1).some((b) => overlaps(a, b)));

/** The map's panes: Explore, beside the inspector, in a lesson, in a lesson beside the inspector, Present, and a phone. */
const PANES = [
  [1280, 420],
  [960, 420],
  [928, 268],
  [608, 268],
  [1920, 900],
  [390, 600],
] as const;

function* layoutsOf(topology: JsonObject): Generator<Layout> {
  const machines = hostsOf(topology);
  for (const [width, height] of PANES)
    for (const hasLoadBalancer of [false, true]) {
      const isUpright = width < 400;
      const scale = scaleFor(machines, { width, height }, isUpright);
      const parts = { hasLoadBalancer, hasCloudController: true, hasPendingPods: true };
      yield layoutOf(machines, { width: width / scale, height: height / scale, isUpright, ...parts });
    }
}

const TOPOLOGIES: JsonObject[] = [
  { servers: 1 },
  { servers: 1, agents: 2 },
  { servers: 3, agents: 3 },
  { controlPlanes: 1, workers: 0 },
  { controlPlanes: 1, workers: 1 },
  { controlPlanes: 3, workers: 4 },
  { controlPlanes: 7, workers: 10 },
  { controlPlanes: 3, workers: 7, zones: 3, etcd: 'external' },
  { controlPlanes: 3, workers: 12, zones: 3 },
];

describe('the layout', () => {
  it.each(TOPOLOGIES)('has a place of its own for each part of %j', (topology) => {
    for (const layout of layoutsOf(topology)) {
      const boxes = [...layout.places.values(), layout.entrance, layout.pending, layout.pile];
      expect(layout.places.size).toBe(layout.machines.length);
      expect(overlapsIn(boxes)).toEqual([]);
      expect(boxes.filter((box) => !contains({ ...layout, x: 0, y: 0 }, box))).toEqual([]);
    }
  });

  it.each(TOPOLOGIES)('draws no line of %j across a row’s name, a site or a card', (topology) => {
    for (const layout of layoutsOf(topology)) {
      const { table, places, entrance, options } = layout;
      const names = { ...table, width: (table.columns[0]?.x ?? 0) - table.x };
      const boxes = [...places.values()].filter((place) => !table.columns.includes(place));
      const texts = [names, layout.pending, layout.pile, ...boxes, ...(options.hasLoadBalancer ? [entrance] : [])];
      // The first and the last machine of each role stand for the others.
      const hosts = layout.machines.filter((machine, i, all) =>
        [all[i - 1], all[i + 1]].some((next) => next?.role !== machine.role),
      );
      const crossing = hosts.flatMap((a, i) =>
        hosts.slice(i + 1).flatMap((b) =>
          (['control', 'data'] as const).flatMap((lane) => {
            const path = routeOf(layout, a.name, b.name, lane) ?? [];
            const isCrossing = path.some((to, step) =>
              texts.some((box) => overlaps(box, spanOf(path[step - 1] ?? to, to))),
            );
            return isCrossing ? `${a.name} to ${b.name}, ${lane}, at ${options.width}` : [];
          }),
        ),
      );
      expect(crossing).toEqual([]);
    }
  });

  it('keeps the size of the text and the parts of a card when a fourth worker joins', () => {
    for (const [width, height] of PANES) {
      const scales = [3, 4, 8].map((workers) => scaleFor(hostsOf({ workers }), { width, height }, width < 400));
      expect(new Set(scales).size).toBe(1);
    }
    for (const { cards } of layoutsOf({ workers: 4 }))
      for (const card of cards.values()) expect(cardLayoutOf(card).kubelet).toBeDefined();
    expect(scaleFor(hostsOf({}), { width: 928, height: 268 }, false)).toBe(1);
  });

  it.each([
    [1920, 630],
    [1344, 630],
    [1344, 900],
    [2560, 500],
  ])('fills a pane of %i × %i', (width, height) => {
    const machines = hostsOf({ controlPlanes: 3, workers: 3 });
    const scale = scaleFor(machines, { width, height }, false);
    const layout = layoutOf(machines, { width: width / scale, height: height / scale, hasCloudController: true });
    const gaps = [layout.table, layout.cards.get('worker-3')].map((box) => box && layout.height - box.y - box.height);
    for (const gap of gaps) expect(gap).toBeLessThan(16);
    expect(layout.width - layout.pile.x - layout.pile.width).toBeLessThan(16);
  });

  it('gives a control plane machine a card while it runs users’ Pods', () => {
    const { cards, places, table } = layoutOf(hostsOf({ workers: 0 }), { width: 1280, height: 420, hosting: ['cp-2'] });
    expect([...cards.keys()]).toEqual(['cp-2']);
    expect(table.columns).toContain(places.get('cp-2'));
  });

  it('gives an untainted control plane node the first card, and links everything to it if there is no load balancer', () => {
    const machines = hostsOf({ servers: 1, agents: 1 });
    const { cards } = layoutOf(machines, { width: 1280, height: 420 });
    expect([...cards.values()].map(({ machine }) => machine.shortName)).toEqual(['server-0', 'agent-0']);
    const peers = linksOf(machines).flatMap(({ a, b }) => ([a, b].includes('k3d-demo-server-0') ? `${a} ${b}` : []));
    expect(peers).toEqual([
      'laptop k3d-demo-server-0',
      'door k3d-demo-server-0',
      'k3d-demo-server-0 k3d-demo-agent-0',
      'k3d-demo-server-0 internet',
      'k3d-demo-server-0 registry',
    ]);
  });

  it('rounds corners', () => {
    const corner = [0, 20, 20].map((x, i) => ({ x, y: i === 2 ? 20 : 0 }));
    expect(roundedPath(corner)).toBe('M0 0L12 0Q20 0 20 8L20 20');
  });
});

describe('a card', () => {
  const pod = (name: string, more = {}) => ({ uid: name, name, owner: 'shop', shape: 'running', ...more }) as ShownPod;

  it('holds its parts and any number of Pods at every size', () => {
    for (const width of [280, 400, 720])
      for (const height of [24, 26, 34, 50, 63, 64, 87, 88, 104, 116, 280]) {
        const card = cardLayoutOf({ width, height });
        const { title, notes, kubelet, runtimeLabel, pods, proxy, rules } = card;
        const boxes = [title, notes, kubelet, runtimeLabel, pods, proxy, rules].filter((box) => box !== undefined);
        expect(overlapsIn(boxes), `${width} × ${height}`).toEqual([]);
        for (const count of [1, 3, 9, 110]) {
          const { places } = podGridOf(
            Array.from({ length: count }, (_, i) => pod(`shop-${i}`)),
            pods,
          );
          expect(places.filter((place) => !contains(pods, place)).length, `${count} in ${width} × ${height}`).toBe(0);
        }
      }
  });

  it('names a Pod’s workload, and says its status only if that is news', () => {
    const linesOf = (shown: ShownPod, height = 42): string[] =>
      podLines({ pod: shown, x: 0, y: 0, width: 96, height, isOnLane: true }, REAL_MARKS).map(({ text }) => text);
    const crashed = pod('shop-6d8f7-f2gr8', { shape: 'crash', status: 'CrashLoopBackOff' });
    expect(linesOf(pod('shop-6d8f7-f2gr8'))).toEqual(['shop', 'f2gr8']);
    expect(linesOf(pod('shop-0'))).toEqual(['shop-0']);
    expect(linesOf(crashed)).toEqual(['shop f2gr8', 'CrashLoopBackOff']);
    expect(linesOf(crashed, 20)).toEqual(['CrashLoopBackOff']);
  });

  it('says less in a small tile, and cuts no word', () => {
    const linesOf = (shown: ShownPod, width: number, height: number): string[] =>
      podLines({ pod: shown, x: 0, y: 0, width, height, isOnLane: true }, REAL_MARKS).map(({ text }) => text);
    const crashed = pod('shop-6d8f7-f2gr8', { shape: 'crash', status: 'CrashLoopBackOff' });
    const long = pod('recommendation-service-6d8f7-f2gr8', { owner: 'recommendation-service' });
    expect(linesOf(crashed, 64, 46)).toEqual(['shop', 'CrashLoop', 'BackOff']);
    expect(linesOf(crashed, 50, 30)).toEqual(['shop', 'crashed']);
    expect(linesOf(long, 100, 46)).toEqual(['recommendation-', 'service', 'f2gr8']);
    expect(linesOf({ ...crashed, shape: 'pull', status: 'ErrImagePull' }, 40, 20)).toEqual([]);
    expect(linesOf(long, 50, 46)).toEqual(['f2gr8']);
  });

  it('keeps its Pods in reading order, however many rows they need', () => {
    for (const count of [2, 3, 5, 40])
      for (const height of [30, 60, 140]) {
        const pods = Array.from({ length: count }, (_, i) => pod(`shop-${i}`));
        const { places } = podGridOf(pods, { x: 0, y: 0, width: 100, height });
        expect(places.toSorted((a, b) => a.y - b.y || a.x - b.x).map((place) => place.pod)).toEqual(pods);
      }
  });

  it('keeps a Pod in its place when the API forgets it', () => {
    const twin = (name: string, key: string) => pod(name, { key, namespace: 'default', createdAt: 1 });
    const pods = [twin('a', '/registry/pods/default/a'), twin('b', '')];
    expect(pods.toSorted(byAge)).toEqual(pods);
  });
});

describe('machines in zones', () => {
  const PANE = { width: 1280, height: 420 };
  const at = (name: string, role: 'control-plane' | 'worker', zone: string) => ({ name, ip: '', role, zone });
  const cluster = [
    ...['a', 'b', 'c'].map((zone, i) => at(`cp-${i + 1}`, 'control-plane', zone)),
    ...Array.from({ length: 7 }, (_, i) => at(`worker-${i + 1}`, 'worker', 'abc'.charAt(i % 3))),
  ];
  const spots = (machines: typeof cluster | ReturnType<typeof machinesAfter>): ReadonlyMap<string, string> =>
    new Map([...layoutOf(machines, PANE).places].map(([name, { x, y }]) => [name, `${x} ${y}`]));

  it('lie in the rows of their zone, and no two share a place', () => {
    const { bands, places } = layoutOf(cluster, PANE);
    expect(bands.map(({ name }) => name)).toEqual(['a', 'b', 'c']);
    const bandOf = (name: string) => bands.findLast(({ y }) => y <= (places.get(name)?.y ?? 0) + 1)?.name;
    expect(cluster.slice(3).filter(({ name, zone }) => bandOf(name) !== zone)).toEqual([]);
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
