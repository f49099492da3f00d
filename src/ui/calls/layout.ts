// Fits the call graph to its pane. Lengths are pixels at zoom 1.
import { textWidth } from '../machines/text-fit.ts';
import type { Size } from '../stores/map-layout.ts';
import { GAP, layersOf, MARGIN, type Layers, type Room } from './layers.ts';
import type { Link, Order } from './order.ts';

/** All that a layout depends on. It holds no state or figures, so only a new or lost member moves the cards. */
export interface Shape {
  readonly cards: readonly CardShape[];
  readonly arrows: readonly Link[];
}

interface CardShape {
  readonly id: string;
  readonly name: string;
  readonly caption: string;
  readonly isVisitors: boolean;
  readonly hasPods: boolean;
}

/** Wide cards have two lines and tall ones four. An upright graph has tall cards, and runs from top to bottom. */
type Form = 'wide' | 'tall' | 'upright';

export interface Layout extends Layers {
  readonly form: Form;
  readonly zoom: number;
  /** The top of the row of cards without calls. */
  readonly idleTop: number | undefined;
}

const VISITORS = { width: 100, height: 84 };
/** The pile's room below the visitors, or beside them when the graph is upright. */
const PILE = 120;
const CARD_HEIGHT = { wide: 60, tall: 96, upright: 96 };
const MAX_CARD_WIDTH = 300;
const MAX_SPREAD = 150;
const IDLE_HEADING = 20;
/** Below this zoom, the text would be too small, so the picture scrolls instead. */
const MIN_ZOOM = 0.75;
const MAX_UPRIGHT_WIDTH = 440;
const NO_LAYERS: Layers = { width: 0, height: 0, boxes: new Map(), routes: new Map() };

/** Chooses the form that gives the largest text, and then spreads the layers over the pane. */
export function layoutOf(shape: Shape, order: Order, pane: Size, maxZoom: number): Layout {
  const fit = ({ width, height }: Size): number => Math.min(maxZoom, pane.width / width, pane.height / height);
  const arranged = (form: Form, spread = 0, height = 0) =>
    arrange(shape, order, form, { isUpright: form === 'upright', spread, height }, pane.width / maxZoom);
  if (pane.width < MAX_UPRIGHT_WIDTH) {
    const upright = arranged('upright', 0, pane.width);
    // Scrolling down is natural on a phone, so only the width shrinks the text below its usual size.
    const zoom = Math.max(fit(upright), Math.min(1, pane.width / upright.width));
    return { ...upright, zoom: Math.max(MIN_ZOOM, zoom) };
  }
  const [wide, tall] = [arranged('wide'), arranged('tall')];
  const best = fit(wide) > fit(tall) ? wide : tall;
  const zoom = Math.max(MIN_ZOOM, fit(best));
  const spare = Math.max(0, pane.width / zoom - best.width);
  const spread = Math.min(MAX_SPREAD, Math.floor((0.9 * spare) / Math.max(1, order.length - 1)));
  const idleHeight = best.height - (best.idleTop ?? best.height);
  return { ...arranged(best.form, spread, pane.height / zoom - idleHeight), zoom };
}

export const nameWidth = (name: string): number => Math.ceil(textWidth(name, 16));

function sizeOf(card: CardShape, form: Form): Size {
  if (card.isVisitors) return VISITORS;
  const [name, caption] = [nameWidth(card.name), Math.ceil(textWidth(card.caption, 12.5))];
  if (!card.hasPods) return { width: Math.min(MAX_CARD_WIDTH, Math.max(name, caption) + 30), height: CARD_HEIGHT.wide };
  const content = form === 'wide' ? Math.max(name + 88, caption + 76) : Math.max(name, caption, 112);
  return { width: Math.ceil(Math.min(MAX_CARD_WIDTH, content + 20)), height: CARD_HEIGHT[form] };
}

/** The layers, and the cards without calls in rows below them. */
function arrange(
  { cards, arrows }: Shape,
  order: Order,
  form: Form,
  room: Room,
  minWidth: number,
): Omit<Layout, 'zoom'> {
  const members = new Map(cards.map((card) => [card.id, { ...sizeOf(card, form), annex: card.isVisitors ? PILE : 0 }]));
  const layers = arrows.length === 0 ? NO_LAYERS : layersOf(order, members, arrows, room);
  const idle = cards.filter(({ id }) => !layers.boxes.has(id));
  if (idle.length === 0) return { ...layers, form, idleTop: undefined };
  const rowWidth = Math.max(layers.width, minWidth);
  const boxes = new Map(layers.boxes);
  let [x, y, width] = [MARGIN, layers.height + IDLE_HEADING, layers.width];
  for (const card of idle) {
    const size = sizeOf(card, form);
    if (x > MARGIN && x + size.width + MARGIN > rowWidth) [x, y] = [MARGIN, y + size.height + GAP];
    boxes.set(card.id, { x, y, ...size });
    width = Math.max(width, x + size.width + MARGIN);
    x += size.width + GAP / 2;
  }
  return { ...layers, form, boxes, width, height: y + CARD_HEIGHT[form] + GAP, idleTop: layers.height };
}
