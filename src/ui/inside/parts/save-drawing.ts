// Slide programs ignore HTML inside an SVG file, so the drawing is traced into plain rectangles, paths and text.
import { pictureOf } from '../../share/map-picture.ts';
import { download } from '../../base/save-file.ts';

const PAINT = ['fill', 'stroke', 'stroke-width', 'stroke-dasharray', 'stroke-linecap', 'text-anchor'];
const FONT = ['font-family', 'font-size', 'font-weight', 'text-decoration'];
/** The baseline's distance from the top of a line of text, as a share of its height. */
const ASCENT = 0.78;

export async function saveDrawing(figure: HTMLElement, name: string, format: 'svg' | 'png'): Promise<void> {
  if (format === 'png') return download(`${name}.png`, await pictureOf(figure), 'image/png');
  const { x, y, width, height } = figure.getBoundingClientRect();
  const svg = create('svg', { width, height, viewBox: `${x} ${y} ${width} ${height}` });
  svg.append(...trace(figure));
  // XML has no way to write control characters.
  download(`${name}.svg`, new XMLSerializer().serializeToString(svg).replace(/\p{Cc}/gu, ' '), 'image/svg+xml');
}

function create(tag: string, attributes: Readonly<Record<string, string | number>>): SVGElement {
  const element = document.createElementNS('http://www.w3.org/2000/svg', tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
  return element;
}

function stylesOf(element: Element, names: readonly string[]): Record<string, string> {
  const style = getComputedStyle(element);
  return Object.fromEntries(names.map((name) => [name, style.getPropertyValue(name)]));
}

function trace(element: Element): SVGElement[] {
  const style = getComputedStyle(element);
  if (style.display === 'none' || style.visibility === 'hidden' || element.matches('.visually-hidden')) return [];
  const { x, y, width, height } = element.getBoundingClientRect();
  if (element instanceof SVGElement) return [placeShape(element)];
  const inner = [...element.childNodes].flatMap((child) =>
    child instanceof Element ? trace(child) : traceText(child, element),
  );
  const paint = (colour: string): string => (colour === 'rgba(0, 0, 0, 0)' ? 'none' : colour);
  const fill = paint(style.backgroundColor);
  const stroke = style.borderTopStyle === 'none' ? 'none' : paint(style.borderTopColor);
  if (fill === 'none' && stroke === 'none') return inner;
  const rx = Math.min(parseFloat(style.borderTopLeftRadius), height / 2);
  const border = {
    stroke,
    'stroke-width': style.borderTopWidth,
    'stroke-dasharray': style.borderTopStyle === 'dashed' ? '4 3' : 'none',
  };
  return [create('rect', { x, y, width, height, rx, fill, ...border }), ...inner];
}

function placeShape(shape: SVGElement): SVGElement {
  const box = shape.getBoundingClientRect();
  const style = getComputedStyle(shape);
  const [width, height] = [parseFloat(style.width), parseFloat(style.height)];
  const group = create('g', {
    transform: `translate(${box.x + box.width / 2} ${box.y + box.height / 2}) rotate(${parseFloat(style.rotate) || 0})`,
  });
  group.append(copyShape(shape, { x: -width / 2, y: -height / 2, width, height, overflow: 'visible' }));
  return group;
}

function copyShape(shape: Element, placement = {}): SVGElement {
  const own = Object.fromEntries([...shape.attributes].map(({ name, value }) => [name, value]));
  const copy = create(shape.tagName, { ...own, ...stylesOf(shape, [...PAINT, ...FONT]), ...placement });
  copy.append(
    ...[...shape.childNodes].map((child) => (child instanceof Element ? copyShape(child) : child.cloneNode())),
  );
  return copy;
}

/** One `<text>` for each line, as the browser has wrapped them. A fixed length keeps a substitute font inside its box. */
function traceText(node: Node, parent: Element): SVGElement[] {
  const lines: Range[] = [];
  for (const { index, 0: character } of (node.textContent ?? '').matchAll(/\S/gu)) {
    const range = new Range();
    range.setStart(node, index);
    range.setEnd(node, index + character.length);
    const line = lines.at(-1);
    if (line?.getBoundingClientRect().top === range.getBoundingClientRect().top) line.setEnd(node, range.endOffset);
    else lines.push(range);
  }
  const font = { ...stylesOf(parent, FONT), fill: getComputedStyle(parent).color, lengthAdjust: 'spacingAndGlyphs' };
  return lines.map((line) => {
    const { x, y, width, height } = line.getBoundingClientRect();
    const text = create('text', { x, y: y + height * ASCENT, textLength: width, ...font });
    text.textContent = line.toString();
    return text;
  });
}
