// Polylines: their length, points along them, and their SVG.
import type { Box, Path, Point } from '../stores/map-layout.ts';

const distance = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y);

export const pathLength = (path: Path): number =>
  path.reduce((sum, point, i) => sum + distance(point, path[i - 1] ?? point), 0);

/** The point at a distance from the start of several paths. The gaps between them have no length. */
export function pointAlong(paths: readonly Path[], length: number): Point | undefined {
  let left = Math.max(0, length);
  for (const path of paths)
    for (const [i, to] of path.entries()) {
      const from = path[i - 1] ?? to;
      if (left < distance(from, to)) return towards(from, to, left);
      left -= distance(from, to);
    }
  return paths.at(-1)?.at(-1);
}

/** The smallest box around two points. */
export function spanOf(a: Point, b: Point): Box {
  return { x: Math.min(a.x, b.x), y: Math.min(a.y, b.y), width: Math.abs(a.x - b.x), height: Math.abs(a.y - b.y) };
}

/** An S-curve that leaves and arrives horizontally. */
export function curveBetween(from: Point, to: Point): Point[] {
  return Array.from({ length: 13 }, (_, i) => {
    const t = i / 12;
    const [across, along] = [t * (1.5 - 1.5 * t + t * t), t * t * (3 - 2 * t)];
    return { x: from.x + (to.x - from.x) * across, y: from.y + (to.y - from.y) * along };
  });
}

/** An SVG path with the corners of a polyline rounded. */
export function roundedPath(points: Path, radius = 8): string {
  const parts: string[] = [];
  points.forEach((point, i) => {
    const before = points[i - 1];
    const after = points[i + 1];
    if (before === undefined || after === undefined) {
      parts.push(`${i === 0 ? 'M' : 'L'}${point.x} ${point.y}`);
      return;
    }
    const r = Math.min(radius, distance(point, before) / 2, distance(point, after) / 2);
    const a = towards(point, before, r);
    const b = towards(point, after, r);
    parts.push(`L${a.x} ${a.y}Q${point.x} ${point.y} ${b.x} ${b.y}`);
  });
  return parts.join('');
}

/** An SVG triangle whose tip is the end of the path. */
export function arrowhead(path: Path): string {
  const [before, tip] = path.slice(-2);
  if (before === undefined || tip === undefined) return '';
  const { x, y } = towards(tip, before, 5);
  const [dx, dy] = [(tip.y - y) * 0.7, (x - tip.x) * 0.7];
  return `M${tip.x} ${tip.y}L${x + dx} ${y + dy}L${x - dx} ${y - dy}Z`;
}

function towards(from: Point, to: Point, by: number): Point {
  const length = distance(from, to);
  if (length === 0) return from;
  return { x: from.x + ((to.x - from.x) * by) / length, y: from.y + ((to.y - from.y) * by) / length };
}
