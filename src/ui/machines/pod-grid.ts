// Fits a node's Pods into an area: as tiles with names while they fit, and then as squares.
import { STAND_IN, type PodMarks } from '../../observe/selectors/pod-marks.ts';
import { statusParts, statusText, type ShownPod } from '../selectors/pod-status.ts';
import type { Box, Size } from '../stores/map-layout.ts';
import { textWidth } from './text-fit.ts';

export interface PodPlace extends Box {
  readonly pod: ShownPod;
  /** No other Pod stands between it and the lane below. */
  readonly isOnLane: boolean;
}

export interface PodGrid {
  readonly places: readonly PodPlace[];
  readonly hasNames: boolean;
  /** A line above or beside the squares, for the names of their workloads. */
  readonly caption?: Box | undefined;
}

const TILE = { width: 116, height: 52 };
const MIN_TILE = { width: 40, height: 15 };
const MAX_SQUARE = 26;
const CAPTION = 16;

const TILE_GAP = 5;
const MIN_STACKED_TILE = 24;

/** Pods stand in reading order, oldest first, however many rows they need. */
export function podGridOf(pods: readonly ShownPod[], area: Box, largeFont?: number): PodGrid {
  const place = (columns: number, width: number, height: number, gap: number, lift = 0): PodPlace[] =>
    pods.map((pod, i) => {
      const rowsBelow = Math.ceil(pods.length / columns) - 1 - Math.floor(i / columns);
      const x = area.x + (i % columns) * (width + gap);
      const y = area.y + area.height - lift - height - rowsBelow * (height + gap);
      return { pod, x, y, width, height, isOnLane: i + columns >= pods.length };
    });
  const tiles: (Size & { columns: number })[] = [];
  for (let rows = 1; rows <= pods.length; rows++) {
    const height = Math.min(TILE.height, Math.floor((area.height + TILE_GAP) / rows) - TILE_GAP);
    if (height < (rows === 1 ? MIN_TILE.height : MIN_STACKED_TILE)) break;
    const columns = Math.ceil(pods.length / rows);
    const width = Math.min(TILE.width, Math.floor((area.width + TILE_GAP) / columns) - TILE_GAP);
    if (width >= MIN_TILE.width) tiles.push({ columns, width, height });
  }
  // Only the names decide, so that no Pod moves when its status changes.
  const holdsNames = ({ width, height }: Size): boolean =>
    pods.every(({ owner }) =>
      (height >= 40 ? halves(owner) : [owner]).every((line) => fontFor(line, width) >= GOOD_FONT),
    );
  const holdsLargeSuffix = ({ width }: Size): boolean =>
    largeFont !== undefined && fontFor('x4k2p', width, true) >= largeFont;
  const tile =
    tiles.find(holdsLargeSuffix) ??
    tiles.find((size) => size.width >= 72 && size.height >= 40 && holdsNames(size)) ??
    tiles.find(holdsNames) ??
    tiles[0];
  if (tile) {
    const spare = area.height + TILE_GAP - Math.ceil(pods.length / tile.columns) * (tile.height + TILE_GAP);
    return { places: place(tile.columns, tile.width, tile.height, TILE_GAP, Math.floor(spare / 2)), hasNames: true };
  }
  const above = area.height >= 38 ? { ...area, height: CAPTION } : undefined;
  const height = area.height - (above ? CAPTION : 0);
  const gapOf = (step: number): number => (step >= 10 ? 2 : step >= 3 ? 1 : 0);
  const fitting = (length: number, step: number): number => Math.floor((length + gapOf(step)) / step);
  let step = Math.min(MAX_SQUARE, area.width / 4);
  while (step > 0.2 && fitting(area.width, step) * fitting(height, step) < pods.length) step *= 0.92;
  if (step >= 2) step = Math.floor(step);
  const size = step - gapOf(step);
  const places = place(Math.max(1, fitting(area.width, step)), size, size, gapOf(step));
  const used = pods.length * step + 3;
  const beside = { x: area.x + used, y: area.y + area.height - size, width: area.width - used, height: size };
  return { places, hasNames: false, caption: above ?? (beside.width >= 52 && size >= 11 ? beside : undefined) };
}

export interface PodLine {
  readonly text: string;
  readonly size: number;
  readonly isMono: boolean;
}

const GOOD_FONT = 10;
const MIN_FONT = 9;
const MONO_CHARACTER = 0.6;
/** Controllers end a Pod's name with five random characters. */
const SUFFIX = /-([a-z0-9]{5})$/;

/** The largest font in which a text fits a tile of this width. */
function fontFor(text: string, width: number, isMono = false): number {
  return (width - (width > 64 ? 7 : 5)) / (isMono ? text.length * MONO_CHARACTER : textWidth(text, 1));
}

/** Breaks a name or a status between its words, as near to the middle as possible. */
function halves(text: string): string[] {
  const parts = statusParts(text).flatMap((part) => part.split(/(?<=[- ])/));
  const splits = parts.slice(1).map((_, i) => [
    parts
      .slice(0, i + 1)
      .join('')
      .trim(),
    parts.slice(i + 1).join(''),
  ]);
  const longest = (lines: string[]): number => Math.max(...lines.map((line) => line.length));
  return splits.toSorted((a, b) => longest(a) - longest(b))[0] ?? [text];
}

/** The workload, and below it the Pod's status if that is news, or else the end of its name. A small tile says less. */
export function podLines(
  { pod, width, height }: PodPlace,
  marks: PodMarks,
  hold?: string,
  largeFont?: number,
): PodLine[] {
  const { name, owner, shape } = pod;
  const suffix = name === owner ? undefined : SUFFIX.exec(name)?.[1];
  const news = shape === 'running' ? (hold ?? (pod.standIn ? STAND_IN : undefined)) : statusText(pod, marks);
  const word = shape === 'pull' ? 'no image' : marks[shape].word;
  const isLarge = largeFont !== undefined && height >= largeFont + 4;
  const end = suffix ?? name.slice(name.lastIndexOf('-') + 1);
  const names =
    suffix === undefined
      ? [[name], halves(name), [end]]
      : [[owner, suffix], [...halves(owner), suffix], ...(isLarge ? [] : [[`${owner} ${suffix}`], [owner]]), [suffix]];
  const withNews = (status: string): string[][] => [
    ...(isLarge ? [[suffix ?? name, status]] : [[suffix ? `${owner} ${suffix}` : name, status]]),
    [owner, status],
    [owner, ...halves(status)],
    [...halves(owner), status],
    [end, status],
    [end, ...halves(status)],
    ...(isLarge ? [] : [[`${owner} ${status}`]]),
    [status],
    halves(status),
  ];
  const statuses = news === undefined ? [] : [news, ...(shape === 'running' ? [] : [word])];
  const sizes = (texts: string[]): PodLine[] =>
    texts.map((text, i) => {
      const isMono = text === suffix;
      const usual = i === 0 && height >= 36 && texts.length < 3 ? 13 : 11;
      const size = Math.min(isLarge ? largeFont : usual, fontFor(text, width, isMono));
      return { text, size, isMono };
    });
  const maxLines = Math.max(1, Math.floor(isLarge ? (height - 4) / largeFont : height / 12.5));
  const best = (choices: string[][]): PodLine[] | undefined => {
    const all = choices.filter(({ length }) => length <= maxLines).map(sizes);
    const atLeast = (font: number) => all.find((lines) => lines.every(({ size }) => size >= font));
    return (isLarge ? atLeast(largeFont) : undefined) ?? atLeast(GOOD_FONT) ?? atLeast(MIN_FONT);
  };
  // Without text, these two get an arrow or a tick, which says more than their name.
  const hasSign = shape === 'pull' || shape === 'done';
  return best(statuses.flatMap(withNews)) ?? best(hasSign ? [] : names) ?? [];
}
