import type { Locator, Page } from '@playwright/test';

/**
 * The visible text that a reader can't read in full, one line for each fault: `clipped`, `ellipsis`, `cut` (our own "…" in a word), `split`
 * (a line break in a word), `covered` (by a box), `overlaps` (other text) and `crossed` (by an SVG line).
 * Terminals, editors, scrolled-away content and whatever lies behind a menu, a dialog or a toast don't count.
 */
export async function illegibleText(page: Page, root: Locator = page.locator('body')): Promise<string[]> {
  await page.evaluate(async () => {
    await document.fonts.ready;
    await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
    const transitions = document.getAnimations().filter((animation) => animation instanceof CSSTransition);
    await Promise.allSettled(transitions.map(({ finished }) => finished));
  });
  return root.evaluate(findFaults);
}

/** Runs in the browser, so it can use nothing outside itself. */
function findFaults(root: Element): string[] {
  interface Word {
    readonly node: Text;
    readonly parent: Element;
    readonly text: string;
    /** The box of its letters, which is lower than the line. */
    readonly ink: DOMRect;
  }
  type Box = ReturnType<typeof readBox>;
  const IGNORED = '.xterm, .monaco-editor, script, style, textarea, option';
  const ROLES = ['dialog', 'menu', 'listbox', 'tooltip', 'status', 'alert'];
  const OVERLAYS = ['dialog', ':popover-open', ...ROLES.map((role) => `[role=${role}]`)].join();
  /** A generated suffix is how people tell Pods and Jobs apart. */
  const SUFFIX = /(?<=^|[-/(])…([b-df-hj-np-tv-xz0-9]{5}|\d{4})(?![\p{L}\d])/gu;
  /** "Loading the editor…" */
  const IN_PROGRESS = /^\s*\p{Lu}\p{L}+ing\b[^…]*…\s*$/u;
  /** In pixels. Smaller boxes are dots that travel. */
  const MIN_COVER = 13;
  const SLACK = 1;

  const faults = new Set<string>();
  const quoted = (text: string | null): string => `"${(text ?? '').replace(/\s+/g, ' ').trim().slice(0, 70)}"`;
  const report = (kind: string, { node, parent }: Word, more = ''): void => {
    const place = parent.closest('main, section, header, footer, aside, nav, [role=region], [role=group]');
    const name = place?.getAttribute('aria-label') ?? place?.localName ?? 'page';
    faults.add(`${kind}: ${quoted(node.data.trim().length < 4 ? parent.textContent : node.data)}${more} in ${name}`);
  };
  const isVisible = (element: Element): boolean =>
    element.checkVisibility({ opacityProperty: true, visibilityProperty: true });
  const overlap = (a: DOMRect, b: DOMRect): boolean =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > SLACK &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > SLACK;

  function readBox(element: Element) {
    const { transform, contain, position, display, overflowX, overflowY, textOverflow, webkitLineClamp } =
      getComputedStyle(element);
    const rect = element.getBoundingClientRect();
    return { rect, transform, contain, position, display, overflowX, overflowY, textOverflow, webkitLineClamp };
  }

  /** Most words share their ancestors, so each element is read once. */
  const knownBoxes = new Map<Element, Box>();
  function boxOf(element: Element): Box {
    const box = knownBoxes.get(element) ?? readBox(element);
    knownBoxes.set(element, box);
    return box;
  }

  /** The element, and the ancestors that can clip it. A positioned element escapes those below its containing block. */
  function* clippers(start: Element): Iterable<[Element, Box]> {
    let position = 'static';
    for (let element: Element | null = start; element !== null; element = element.parentElement) {
      const box = boxOf(element);
      const holdsFixed = box.transform !== 'none' || /paint|layout|strict|content/.test(box.contain);
      if (!holdsFixed && (position === 'fixed' || (position === 'absolute' && box.position === 'static'))) continue;
      if (box.display !== 'contents' && (box.display !== 'inline' || element instanceof SVGSVGElement))
        yield [element, box];
      if (element.matches(':modal, :popover-open')) return;
      position = box.position;
    }
  }

  /** `away`: a user can scroll to it, or it is meant for screen readers. `hidden`: all of it is clipped. */
  function fateOf({ parent, ink }: Pick<Word, 'parent' | 'ink'>): 'shown' | 'away' | 'ellipsis' | 'clipped' | 'hidden' {
    const boxes = [...clippers(parent)];
    const clips = ({ overflowX, overflowY }: Box): boolean => overflowX !== 'visible' || overflowY !== 'visible';
    if (boxes.some(([, box]) => clips(box) && box.rect.width <= 1)) return 'away';
    for (const [element, box] of boxes) {
      const isWindow = element === document.documentElement;
      const edge = isWindow ? new DOMRect(0, 0, innerWidth, innerHeight) : box.rect;
      const axes = [
        [box.overflowX, ink.left < edge.left - SLACK || ink.right > edge.right + SLACK],
        [box.overflowY, ink.top < edge.top - SLACK || ink.bottom > edge.bottom + SLACK],
      ] as const;
      const clipsAll = isWindow || /paint|strict|content/.test(box.contain);
      const exceeded = axes.filter(([overflow, exceeds]) => exceeds && (clipsAll || overflow !== 'visible'));
      const hasEllipsis = box.textOverflow === 'ellipsis' && box.overflowX !== 'visible';
      const showsEllipsis = hasEllipsis && element.scrollWidth > element.clientWidth;
      if (showsEllipsis && overlap(ink, edge) && ink.right > edge.right - SLACK) return 'ellipsis';
      if (exceeded.length === 0) continue;
      if (exceeded.every(([overflow]) => overflow === 'auto' || overflow === 'scroll')) return 'away';
      if (!hasEllipsis && box.webkitLineClamp === 'none') return overlap(ink, edge) ? 'clipped' : 'hidden';
      // The box itself may be scrolled away.
      const outer = element.parentElement;
      return outer && fateOf({ parent: outer, ink: edge }) === 'away' ? 'away' : 'ellipsis';
    }
    return 'shown';
  }

  function isOpaque(element: Element): boolean {
    const { backgroundColor, backgroundImage, fill, fillOpacity, opacity } = getComputedStyle(element);
    const isShape = element instanceof SVGRectElement;
    const colour = isShape ? fill : backgroundColor;
    const alpha = colour === 'none' ? 0 : Number(/(?:rgba\(.*,|\/) ([\d.]+)\)$/.exec(colour)?.[1] ?? 1);
    const strength = backgroundImage.startsWith('url') ? 1 : alpha * Number(isShape ? fillOpacity : 1);
    return isVisible(element) && strength * Number(opacity) > 0.6;
  }

  /** The opaque boxes in front of an element at a point. Undefined: the element isn't there, or is inert. */
  function boxesAbove(element: Element, x: number, y: number): Element[] | undefined {
    const stack = document.elementsFromPoint(x, y);
    return stack.includes(element) ? stack.slice(0, stack.indexOf(element)).filter(isOpaque) : undefined;
  }

  function floatsAbove(cover: Element, { parent }: Word): boolean {
    for (let box: Element | null = cover; box !== null && !box.contains(parent); box = box.parentElement)
      if (box.matches(OVERLAYS) || getComputedStyle(box).position === 'sticky') return true;
    return false;
  }

  const elements = [...document.querySelectorAll<HTMLElement | SVGElement>('*')].filter(isVisible);
  const opaqueElements = elements.filter(isOpaque);

  /** Hit testing is slow. One point is enough for a word whose only opaque neighbours are its own ancestors. */
  function isClearlyInView({ parent, ink }: Word): boolean {
    if (opaqueElements.some((element) => overlap(ink, boxOf(element).rect) && !element.contains(parent))) return false;
    return document.elementFromPoint(ink.left + ink.width / 2, ink.top + ink.height / 2) === parent;
  }

  /** Reports a box that covers the word. Returns whether the word is in plain view. */
  function checkCovers(word: Word): boolean {
    if (isClearlyInView(word)) return true;
    const { parent, ink } = word;
    const xs = [ink.left + 2, ink.left + ink.width / 2, ink.right - 2];
    const found = xs.flatMap((x) => [ink.top + SLACK, ink.bottom - SLACK].map((y) => boxesAbove(parent, x, y)));
    const covers = found.flatMap((boxes) => boxes ?? []);
    if (found.every((boxes) => boxes === undefined) || covers.some((cover) => floatsAbove(cover, word))) return false;
    const cover = covers.find((box) => box.getBoundingClientRect().width >= MIN_COVER);
    if (cover === undefined) return true;
    report('covered', word, ` by ${cover.textContent ? quoted(cover.textContent) : `<${cover.localName}>`}`);
    return false;
  }

  const range = document.createRange();
  function rectsOf(node: Text, start: number, length: number): DOMRect[] {
    range.setStart(node, start);
    range.setEnd(node, start + length);
    return [...range.getClientRects()].filter(({ width }) => width > 0);
  }

  /** Reports the clipped and cut words of a text, and returns those in plain view. */
  function checkText(node: Text, parent: Element): Word[] {
    const words = [...node.data.matchAll(/\S+/g)].flatMap(({ 0: text, index }) =>
      rectsOf(node, index, text.length).map(({ x, y, width, height }) => {
        const word = { node, parent, text, ink: new DOMRect(x, y + height / 5, width, height * 0.6) };
        return { word, fate: fateOf(word) };
      }),
    );
    const shown = words.flatMap(({ word, fate }) => (fate === 'shown' && checkCovers(word) ? word : []));
    for (const { word, fate } of words) {
      if (fate === 'ellipsis' || fate === 'clipped') report(fate, word);
      // A part that finds no room may be left out, but only as a whole.
      if (fate === 'hidden' && shown.length > 0) report('clipped', word);
    }
    const [first] = shown;
    if (first === undefined) return [];
    const isCut = ({ text }: Word): boolean => /[\p{L}\d]…|…[\p{L}\d]/u.test(text.replace(SUFFIX, '$1'));
    if (shown.some(isCut) && !IN_PROGRESS.test(node.data)) report('cut', first);
    for (const { 0: letters, index } of node.data.matchAll(/[\p{L}\d]{2,24}/gu))
      if (new Set(rectsOf(node, index, letters.length).map(({ top }) => top)).size > 1)
        report('split', first, ` at ${quoted(letters)}`);
    return shown;
  }

  function checkLine(line: SVGGeometryElement, words: readonly Word[]): void {
    const { stroke, strokeOpacity } = getComputedStyle(line);
    if (!isVisible(line) || /^none$|^rgba\(.*, 0\)$/.test(stroke) || Number(strokeOpacity) === 0) return;
    const { x, y, width, height } = line.getBoundingClientRect();
    const near = words.filter(({ ink }) => overlap(ink, new DOMRect(x - 2, y - 2, width + 4, height + 4)));
    if (near.length === 0) return;
    const matrix = line.getScreenCTM() ?? undefined;
    const length = line.getTotalLength();
    for (let along = 0; along <= length; along += 2) {
      const { x, y } = line.getPointAtLength(along).matrixTransform(matrix);
      // A background ends at a whole pixel, so a word can be slightly wider than its label.
      const word = near.find(({ ink }) => x > ink.left && x < Math.floor(ink.right) && y > ink.top && y < ink.bottom);
      // A label may stand on its line if it has a background or a halo.
      if (word === undefined || getComputedStyle(word.parent).paintOrder.startsWith('stroke')) continue;
      if (boxesAbove(line, x, y)?.length === 0) report('crossed', word);
    }
  }

  // Hit testing tells what is in front, but it skips elements that ignore the pointer. A style sheet would restyle the whole page.
  const overridden = elements
    .filter((element) => getComputedStyle(element).pointerEvents !== 'auto')
    .map(({ style }) => ({ style, original: style.pointerEvents }));
  for (const { style } of overridden) style.setProperty('pointer-events', 'auto', 'important');
  const words: Word[] = [];
  const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    const node = texts.currentNode as Text;
    const parent = node.parentElement;
    if (parent !== null && parent.closest(IGNORED) === null && isVisible(parent))
      words.push(...checkText(node, parent));
  }
  for (const [i, word] of words.entries()) {
    const other = words.find(({ node, ink }, j) => j > i && node !== word.node && overlap(ink, word.ink));
    if (other !== undefined) report('overlaps', word, ` and ${quoted(other.node.data)}`);
  }
  for (const line of root.querySelectorAll<SVGGeometryElement>('path, line, polyline')) checkLine(line, words);
  for (const { style, original } of overridden) style.pointerEvents = original;
  return [...faults];
}
