// A sheet as a picture of a slide's width.
import { escapeXml } from '../../lib/html-text.ts';
import { duration } from '../../observe/selectors/time-text.ts';
import type { Micros } from '../../sim/env.ts';
import { amountText } from './kinds.ts';
import { DASHES, HEADROOM, shapeOf } from './shape.ts';
import { subjectText, type Chart, type Line, type Sheet } from './sheet.ts';
import { chartText } from './texts.ts';

const WIDTH = 1280;
const PLOT_LEFT = 230;
const PLOT_WIDTH = 860;
const HEADER_HEIGHT = 64;
const ROW_HEIGHT = 100;
const CHAR_WIDTH = 6.5;

interface Flag {
  readonly at: Micros;
  readonly kind: string;
  readonly text: string;
  /** The time that its text may cover. */
  readonly room: Micros;
}

/** Gives the value of a token of the page's colours. */
type Paint = (token: string) => string;

const text = (x: number, y: number, fill: string, words: string, size = 12): string =>
  `<text x="${x.toFixed(1)}" y="${y.toFixed(1)}" fill="${fill}" font-size="${size}">${escapeXml(words)}</text>`;

const xOf = (at: Micros, { end }: Sheet): number => PLOT_LEFT + (at / end) * PLOT_WIDTH;

export function svgOf(sheet: Sheet, flags: readonly Flag[], paint: Paint): string {
  const height = HEADER_HEIGHT + sheet.charts.length * ROW_HEIGHT + 12;
  const ticks = Array.from({ length: 6 }, (_, i) => (sheet.end / 6) * i);
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${height}" viewBox="0 0 ${WIDTH} ${height}" font-family="Fira Sans, sans-serif">`,
    `<rect width="100%" height="100%" fill="${paint('panel')}"/>`,
    text(16, 22, paint('ink'), subjectText(sheet.subject), 16),
    ...ticks.map((at) => text(xOf(at, sheet), HEADER_HEIGHT - 6, paint('ink-3'), duration(at))),
    ...sheet.charts.map(
      (chart, i) => `<g transform="translate(0 ${HEADER_HEIGHT + i * ROW_HEIGHT})">${rowOf(chart, sheet, paint)}</g>`,
    ),
    ...flags.map(({ at, kind, text: words, room }) => {
      const [x, colour] = [xOf(at, sheet), paint(kind === 'command' ? 'accent' : kind === 'fault' ? 'fault' : 'ink-3')];
      const letters = Math.floor(((room / sheet.end) * PLOT_WIDTH) / CHAR_WIDTH);
      const fitting = words.length > letters ? words.slice(0, letters).replace(/.$/, '…') : words;
      return `<path d="M${x} 30V${height - 12}" stroke="${colour}" stroke-dasharray="2 3"/>${text(x + 4, 40, colour, fitting)}`;
    }),
    '</svg>\n',
  ].join('\n');
}

function rowOf(chart: Chart, sheet: Sheet, paint: Paint): string {
  const { lines, highest, labels } = shapeOf(chart, 15 / ROW_HEIGHT);
  const right = xOf(sheet.until, sheet);
  const notes = [chart.readAt(sheet.until).says, `up to ${amountText(highest, chart.unit)}`];
  return [
    `<desc>${escapeXml(chartText(chart, sheet.step))}</desc>`,
    `<path d="M${PLOT_LEFT} ${ROW_HEIGHT}h${PLOT_WIDTH}" stroke="${paint('line-strong')}"/>`,
    text(16, 30, paint('ink'), chart.title, 14),
    ...notes.map((note, i) => text(16, 48 + i * 16, paint('ink-2'), note)),
    ...lines.map((line) => pathOf(line, highest || 1, sheet, paint(line.colour))),
    ...labels.flatMap(({ line, value, y }) => [
      text(right + 6, y * ROW_HEIGHT + 4, paint(line.colour), '■'),
      text(right + 20, y * ROW_HEIGHT + 4, paint('ink-2'), `${line.name} ${value}`),
    ]),
  ].join('\n');
}

function pathOf({ values, style }: Line, highest: number, sheet: Sheet, colour: string): string {
  const x = (steps: number): string => xOf(Math.min(steps * sheet.step, sheet.until), sheet).toFixed(1);
  const parts = values.map((value, i) => {
    if (value === null) return '';
    const y = (ROW_HEIGHT * Math.max(0, 1 - value / highest / HEADROOM)).toFixed(1);
    if (style === 'bar') return `M${x(i)} ${ROW_HEIGHT}V${y}H${x(i + 0.85)}V${ROW_HEIGHT}Z`;
    return `${typeof values[i - 1] === 'number' ? 'L' : 'M'}${x(i)} ${y}H${x(i + 1)}`;
  });
  const stroke = `fill="none" stroke="${colour}" stroke-width="1.5" stroke-dasharray="${DASHES[style].join(' ') || 'none'}"`;
  return `<path d="${parts.join('')}" ${style === 'bar' ? `fill="${colour}" shape-rendering="crispEdges"` : stroke}/>`;
}
