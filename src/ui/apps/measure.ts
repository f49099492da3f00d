import { wallOf, type Call } from './calls.ts';
import { along, callLine, directCallLine, landing, linkBetween, type Box, type Point } from './paths.ts';

/** Finds the parts of the picture in pixels from the grid's corner. It remembers them, so it serves one layout. */
export interface Ruler {
  /** The pixels of an em. */
  readonly em: number;
  /** The rows leave room for calls to go straight from one to another. Otherwise they go through the Service's card. */
  readonly hasDirectCalls: boolean;
  anchor(id: string): Box | undefined;
  /** The mark that shows or counts a pod. */
  pod(uid: string): Box | undefined;
}

export function createRuler(grid: Element, hasDirectCalls: boolean): Ruler {
  const known = new Map<string, Box | undefined>();
  const find = (selector: string): Box | undefined => {
    if (known.has(selector)) return known.get(selector);
    const box = grid.querySelector(selector)?.getBoundingClientRect();
    const { x, y } = grid.getBoundingClientRect();
    const found = box && { left: box.left - x, top: box.top - y, right: box.right - x, bottom: box.bottom - y };
    known.set(selector, found);
    return found;
  };
  return {
    em: parseFloat(getComputedStyle(grid).fontSize),
    hasDirectCalls,
    anchor: (id) => find(`[data-anchor="${CSS.escape(id)}"]`),
    pod: (uid) => find(`[data-pods~="${CSS.escape(uid)}"]`),
  };
}

/** The way of a call from its row to its Service or row. `barred`: the part from there to the wall that stops it. */
export function callWay(ruler: Ruler, call: Call, lane: number): { readonly open: Point[]; readonly barred: Point[] } {
  const [from, to] = [call.from.id, call.to].map((id) => ruler.anchor(id));
  const row = ruler.anchor(call.row);
  const wall = ruler.anchor(wallOf(call) ?? '');
  if (from === undefined || to === undefined || row === undefined) return { open: [], barred: [] };
  const gap = ruler.em * 0.8;
  const isDirect = ruler.hasDirectCalls && row.left === from.left;
  const open = isDirect ? directCallLine(from, row, ruler.em, lane) : callLine(from, to, ruler.em * 0.6, lane);
  if (wall === undefined) return { open, barred: [] };
  // The caller's own wall stops it before it leaves.
  if (call.dial.barrier === 'egress') {
    const y = (wall.top + wall.bottom) / 2;
    return {
      open: [],
      barred: [
        [wall.left + gap * 2, y],
        [wall.left + gap / 2, y],
      ],
    };
  }
  if (isDirect) {
    const [x, y] = along(open, 1);
    return {
      open,
      barred: [
        [x, y],
        [x + ruler.em * 0.7, y],
      ],
    };
  }
  // It runs below the Service's own arrow.
  const link = call.to === call.row ? [] : linkBetween({ ...to, top: to.top + gap * 2 }, row, gap);
  return { open, barred: [...link, ...landing(along([...open, ...link], 1), row, wall, gap)] };
}
