// Finds a way for an arrow, and a place for its label, that keep clear of the map's text and parts.
import { spanOf } from '../selectors/paths.ts';
import { centreOf, type Box, type Point, type Size } from '../stores/map-layout.ts';

const CELL = 4;
/** Costs, in steps through free space. An obstacle is expensive but not forbidden, so there is always a way. */
const TURN = 5;
const OBSTACLE = 60;
const NEAR_OBSTACLE = 2;
const OTHER_ARROW = 6;
const DIRECTIONS = [
  [1, 0],
  [0, 1],
  [-1, 0],
  [0, -1],
] as const;

const grown = ({ x, y, width, height }: Box, by: number): Box => ({
  x: x - by,
  y: y - by,
  width: width + 2 * by,
  height: height + 2 * by,
});

/** A grid of costs over the map. Each arrow and label adds to it, so that later ones keep their distance. */
export class ArrowRouter {
  readonly #columns: number;
  readonly #rows: number;
  readonly #costs: Uint8Array;

  constructor({ width, height }: Size, obstacles: readonly Box[]) {
    this.#columns = Math.ceil(width / CELL);
    this.#rows = Math.ceil(height / CELL);
    this.#costs = new Uint8Array(this.#columns * this.#rows);
    for (const box of obstacles) this.#raise(grown(box, 8), NEAR_OBSTACLE);
    for (const box of obstacles) this.#raise(grown(box, 1), OBSTACLE);
  }

  /** The corners of the cheapest way from the edge of one box to the edge of another, in right angles (Dijkstra's algorithm). */
  route(from: Box, to: Box): Point[] {
    const [inside, goal] = [new Set(this.#cellsOf(grown(from, 1))), new Set(this.#cellsOf(grown(to, 1)))];
    // Between boxes that nearly touch, there is no room for an arrow, so it goes around.
    const besideFrom = new Set(this.#cellsOf(grown(from, 7)));
    const between = new Set(this.#cellsOf(grown(to, 7)).filter((cell) => besideFrom.has(cell)));
    // Arrows start and end on the middle lines of their boxes. A state is a cell and the direction in which it was entered.
    const [start, end] = [this.#cellAt(centreOf(from)), this.#cellAt(centreOf(to))];
    const best = new Uint32Array(this.#costs.length * 4).fill(-1);
    const before = new Int32Array(best.length).fill(-1);
    const queue: number[][] = [DIRECTIONS.map((_, direction) => start * 4 + direction)];
    best.fill(0, start * 4, start * 4 + 4);
    for (let cost = 0; cost < queue.length; cost++)
      for (const state of queue[cost] ?? []) {
        if (best[state] !== cost) continue;
        const cell = state >> 2;
        if (cell === end) return this.#finish(state, before, (own) => !inside.has(own) && !goal.has(own));
        DIRECTIONS.forEach(([dx, dy], direction) => {
          const [column, row] = [(cell % this.#columns) + dx, Math.floor(cell / this.#columns) + dy];
          if (column < 0 || row < 0 || column >= this.#columns || row >= this.#rows) return;
          const next = row * this.#columns + column;
          const isOwn = (own: number): boolean => inside.has(own) || goal.has(own);
          // A turn next to a box would leave no room for the arrowhead.
          const turn = direction === state % 4 ? 0 : isOwn(cell) ? 4 * OBSTACLE : this.#costs[cell] ? 3 * TURN : TURN;
          const total = cost + 1 + turn + (between.has(next) ? OBSTACLE : isOwn(next) ? 0 : (this.#costs[next] ?? 0));
          if (total >= (best[next * 4 + direction] ?? 0)) return;
          best[next * 4 + direction] = total;
          before[next * 4 + direction] = state;
          (queue[total] ??= []).push(next * 4 + direction);
        });
      }
    return [];
  }

  /** The free place on or beside a route that is nearest to a point. It leaves both ends of the arrow visible. */
  label(route: readonly Point[], size: Size, near: Point): Box {
    const cells = route.slice(1).flatMap((to, i) => this.#cellsOf(spanOf(route[i] ?? to, to)));
    const ends = [route[0], route.at(-1)].flatMap((end) => (end ? this.#cellAt(end) : []));
    let best = { box: { ...near, ...size }, cost: Infinity };
    for (const { x, y } of cells.map((cell) => this.#pointOf(cell)))
      for (const [dx, dy] of [[0, 0] as const, ...DIRECTIONS]) {
        const box = {
          ...size,
          x: x + ((dx - 1) * size.width) / 2 + dx * 6,
          y: y + ((dy - 1) * size.height) / 2 + dy * 6,
        };
        const covered = this.#cellsOf(box).filter((cell) => (this.#costs[cell] ?? 0) >= OBSTACLE).length;
        const hidesEnd = this.#cellsOf(grown(box, 5)).some((cell) => ends.includes(cell));
        const cost = (covered + (hidesEnd ? 4 : 0)) * 200 + Math.hypot(x - near.x, y - near.y) + (dx || dy ? 20 : 0);
        if (cost < best.cost && box.x >= 0 && box.y >= 0) best = { box, cost };
      }
    this.#raise(best.box, OBSTACLE);
    return best.box;
  }

  #finish(last: number, before: Int32Array, isOutside: (cell: number) => boolean): Point[] {
    const cells: number[] = [];
    for (let state = last; state >= 0; state = before[state] ?? -1) cells.unshift(state >> 2);
    // One cell of each box stays, so that the arrow touches them.
    const points = cells
      .filter((cell, i) => [cells[i - 1], cell, cells[i + 1]].some((own) => own !== undefined && isOutside(own)))
      .map((cell) => this.#pointOf(cell));
    for (const point of points) this.#raise(grown({ ...point, width: 0, height: 0 }, CELL + 1), OTHER_ARROW);
    return points.filter((_, i) => {
      const [a, b] = [points[i - 1], points[i + 1]];
      return a === undefined || b === undefined || (a.x !== b.x && a.y !== b.y);
    });
  }

  #raise(box: Box, cost: number): void {
    for (const cell of this.#cellsOf(box)) this.#costs[cell] = Math.max(cost, this.#costs[cell] ?? 0);
  }

  #cellsOf({ x, y, width, height }: Box): number[] {
    const cells: number[] = [];
    for (let row = Math.max(0, Math.ceil(y / CELL)); row < this.#rows && row * CELL <= y + height; row++)
      for (
        let column = Math.max(0, Math.ceil(x / CELL));
        column < this.#columns && column * CELL <= x + width;
        column++
      )
        cells.push(row * this.#columns + column);
    return cells;
  }

  #cellAt({ x, y }: Point): number {
    const within = (value: number, count: number): number => Math.max(0, Math.min(count - 1, Math.round(value / CELL)));
    return within(y, this.#rows) * this.#columns + within(x, this.#columns);
  }

  #pointOf(cell: number): Point {
    return { x: (cell % this.#columns) * CELL, y: Math.floor(cell / this.#columns) * CELL };
  }
}
