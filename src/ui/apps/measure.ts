import type { Box } from './paths.ts';

/** Finds the parts of the picture in pixels from the grid's corner. It remembers them, so it serves one layout. */
export interface Ruler {
  /** The pixels of an em. */
  readonly em: number;
  readonly bounds: Box;
  readonly firstMachine: Box | undefined;
  readonly anchor: (id: string) => Box | undefined;
  readonly machine: (host: string) => Box | undefined;
  /** The mark that shows or counts a pod. */
  readonly pod: (uid: string) => Box | undefined;
  /** The texts, Pods and controls, as it is now. */
  readonly contents: () => Box[];
}

export function createRuler(grid: Element): Ruler {
  const known = new Map<string, Box | undefined>();
  const inGrid = ({ left, top, right, bottom }: Box): Box => {
    const { x, y } = grid.getBoundingClientRect();
    return { left: left - x, top: top - y, right: right - x, bottom: bottom - y };
  };
  const find = (selector: string): Box | undefined => {
    if (known.has(selector)) return known.get(selector);
    const box = grid.querySelector(selector)?.getBoundingClientRect();
    known.set(selector, box && inGrid(box));
    return known.get(selector);
  };
  const all = (selector: string): Box[] =>
    [...grid.querySelectorAll(selector)].map((one) => one.getBoundingClientRect());
  return {
    em: parseFloat(getComputedStyle(grid).fontSize),
    bounds: inGrid(grid.getBoundingClientRect()),
    firstMachine: find('[data-target^="machine:"]'),
    anchor: (id) => find(`[data-anchor="${CSS.escape(id)}"]`),
    machine: (host) => find(`[data-target="machine:${CSS.escape(host)}"]`),
    pod: (uid) => find(`[data-pods~="${CSS.escape(uid)}"]`),
    contents: () => [...textBoxes(grid), ...all('[data-pods], [data-solid], [role=img]')].map(inGrid),
  };
}

function textBoxes(grid: Element): Box[] {
  const boxes: Box[] = [];
  const texts = document.createTreeWalker(grid, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  while (texts.nextNode()) {
    if (texts.currentNode.parentElement?.closest('[data-overlay]')) continue;
    range.selectNode(texts.currentNode);
    boxes.push(...range.getClientRects());
  }
  return boxes;
}
