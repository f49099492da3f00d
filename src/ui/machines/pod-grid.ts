// Fits a node's Pods into an area: as tiles with names while they fit, and then as squares.
import { STAND_IN, type PodMarks } from '../../observe/selectors/pod-marks.ts';
import { abbreviated } from '../selectors/pod-name.ts';
import { statusText, type ShownPod } from '../selectors/pod-status.ts';
import type { Box } from '../stores/map-layout.ts';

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

const TILE = { width: 96, height: 46 };
const MIN_TILE = { width: 40, height: 15 };
const MAX_SQUARE = 26;
const CAPTION = 16;

/** Rows fill from the bottom, where the lane is. */
export function podGridOf(pods: readonly ShownPod[], area: Box, mayHaveNames = true): PodGrid {
  const place = (columns: number, width: number, height: number, gap: number): PodPlace[] =>
    pods.map((pod, i) => {
      const row = Math.floor(i / columns);
      const [x, y] = [area.x + (i % columns) * (width + gap), area.y + area.height - height - row * (height + gap)];
      return { pod, x, y, width, height, isOnLane: row === 0 };
    });
  for (let rows = 1; mayHaveNames && rows <= pods.length; rows++) {
    const height = Math.min(TILE.height, Math.floor((area.height + 4) / rows) - 4);
    if (height < (rows === 1 ? MIN_TILE.height : 24)) break;
    const columns = Math.ceil(pods.length / rows);
    const width = Math.min(TILE.width, Math.floor((area.width + 4) / columns) - 4);
    const fitsAnotherRow = (rows + 1) * 32 <= area.height + 4;
    if (width >= (fitsAnotherRow && columns > 1 ? 72 : MIN_TILE.width))
      return { places: place(columns, width, height, 4), hasNames: true };
  }
  const above = area.height >= 44 ? { ...area, height: CAPTION } : undefined;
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

/** The average width of a character, as a share of the font size. */
const CHARACTER = 0.57;
const MIN_FONT = 9;
/** Controllers end a Pod's name with five random characters. */
const SUFFIX = /-([a-z0-9]{5})$/;

/** The workload, and below it the Pod's status if that is news, or else the end of its name. A low tile has one line. */
export function podLines(
  { pod, width, height }: PodPlace,
  marks: PodMarks,
  hold?: string,
  largeFont?: number,
): PodLine[] {
  const room = width - 6;
  const line = (text: string, size: number, isMono = false): PodLine => {
    const fitted = Math.max(MIN_FONT, Math.min(size, room / text.length / CHARACTER));
    return { text: shorten(text, Math.floor(room / fitted / CHARACTER + 0.01)), size: fitted, isMono };
  };
  const news = pod.shape === 'running' ? (hold ?? (pod.standIn ? STAND_IN : undefined)) : statusText(pod, marks);
  const suffix = pod.name === pod.owner ? undefined : SUFFIX.exec(pod.name)?.[1];
  const name = abbreviated(pod.name, Math.floor(room / 11 / CHARACTER));
  const short = name.startsWith('…') ? pod.owner : name;
  if (largeFont !== undefined && height >= largeFont + 4) {
    const own = line(news ?? suffix ?? pod.name, largeFont, news === undefined && suffix !== undefined);
    const hasSecondLine = height >= 2 * largeFont + 4 && (news ?? suffix) !== undefined;
    return hasSecondLine ? [line(news === undefined ? pod.owner : (suffix ?? pod.name), largeFont), own] : [own];
  }
  if (height < 27) {
    const both = `${pod.owner} ${news}`;
    return [line(news === undefined ? short : both.length * 10 * CHARACTER <= room ? both : news, 11)];
  }
  const size = height >= 36 ? 13 : 12;
  if (news !== undefined) return [line(short, size - 1), line(news, 11)];
  return suffix === undefined ? [line(pod.name, size)] : [line(pod.owner, size), line(suffix, 11, true)];
}

export function shorten(text: string, most: number): string {
  if (text.length <= most) return text;
  const kept = Math.max(2, most - 1);
  const head = Math.ceil(kept / 2);
  return `${text.slice(0, head)}…${text.slice(text.length - (kept - head))}`;
}
