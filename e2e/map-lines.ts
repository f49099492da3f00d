import type { Page } from '@playwright/test';

/**
 * The texts of the map that a wire, a lane, a packet or a journey's arrow runs across.
 * With `packetMoves`, it watches a running cluster until its packets have moved so many times.
 */
export function crossedLabels(page: Page, packetMoves = 0): Promise<string[]> {
  return page.getByRole('main').evaluate(async (map, moves) => {
    const pathsOf = (selector: string) => [...map.querySelectorAll<SVGPathElement>(selector)];
    const pointsOf = (line: SVGPathElement): DOMPoint[] => {
      const matrix = line.getScreenCTM() ?? undefined;
      return Array.from({ length: line.getTotalLength() / 3 }, (_, i) =>
        line.getPointAtLength(i * 3).matrixTransform(matrix),
      );
    };
    const points: DOMPoint[] = [];
    const pictures = new Set<string>();
    while (pictures.size < moves) {
      await new Promise(requestAnimationFrame);
      const packets = pathsOf('[data-packets] path');
      const picture = packets.map((path) => path.getAttribute('d')).join('');
      if (picture === '' || pictures.has(picture)) continue;
      pictures.add(picture);
      points.push(...packets.flatMap(pointsOf));
    }
    const lines = pathsOf('[data-wire], [data-lane] path, [data-cut], [data-packets] path, [data-hop] > path');
    points.push(...lines.flatMap(pointsOf));
    const crossed: string[] = [];
    const texts = document.createTreeWalker(map, NodeFilter.SHOW_TEXT);
    const range = document.createRange();
    while (texts.nextNode()) {
      // An arrow's label stands on it, and the lines of a grid pass behind its tiles.
      if (texts.currentNode.parentElement?.closest('[data-hop], [data-size=tile]')) continue;
      range.selectNode(texts.currentNode);
      const { left, right, top, bottom, height } = range.getBoundingClientRect();
      // A line box is higher than its letters.
      const inset = height / 6;
      if (points.some(({ x, y }) => x > left && x < right && y > top + inset && y < bottom - inset))
        crossed.push(texts.currentNode.textContent ?? '');
    }
    return crossed;
  }, packetMoves);
}
