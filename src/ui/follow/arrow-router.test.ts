import { expect, test } from 'vitest';
import { pathLength, pointAlong } from '../selectors/paths.ts';
import type { Box, Point } from '../stores/map-layout.ts';
import { ArrowRouter } from './arrow-router.ts';

const distance = ({ x, y }: Point, box: Box): number =>
  Math.hypot(Math.max(0, box.x - x, x - box.x - box.width), Math.max(0, box.y - y, y - box.y - box.height));
const disc = (row: number): Box => ({ x: 100, y: 20 + row * 52, width: 32, height: 32 });

test('an arrow from a controller to its API server goes around etcd, and so does its label', () => {
  const [server, etcd, controller] = [disc(0), disc(1), disc(2)];
  const router = new ArrowRouter({ width: 300, height: 220 }, [server, etcd, controller]);
  const path = router.route(controller, server);
  const points = Array.from({ length: pathLength(path) + 1 }, (_, i) => pointAlong([path], i) ?? etcd);
  expect(distance(points[0] ?? etcd, controller)).toBeLessThan(4);
  expect(distance(points.at(-1) ?? etcd, server)).toBeLessThan(4);
  expect(Math.min(...points.map((point) => distance(point, etcd)))).toBeGreaterThan(4);
  const label = router.label(path, { width: 40, height: 14 }, { x: 100, y: 156 });
  expect(label.y).toBeGreaterThan(etcd.y + etcd.height);
});

test('an arrow between two boxes that nearly touch is long enough to be seen', () => {
  const kubelet = { x: 20, y: 40, width: 58, height: 32 };
  const runtime = { ...kubelet, x: 84 };
  const path = new ArrowRouter({ width: 200, height: 120 }, [kubelet, runtime]).route(kubelet, runtime);
  expect(pathLength(path)).toBeGreaterThan(40);
});
