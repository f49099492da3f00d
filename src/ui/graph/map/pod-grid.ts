import type { PodView } from '../../stores/pods.ts';

export interface PodSquare {
  readonly pod: PodView;
  readonly x: number;
  readonly y: number;
}

export interface PodLabel {
  readonly text: string;
  readonly x: number;
  readonly y: number;
  /** The pods above the label. */
  readonly pods: readonly PodView[];
  /** The pods' workload. Undefined: there are several. */
  readonly owner?: string;
}

export interface PodGrid {
  readonly size: number;
  readonly squares: readonly PodSquare[];
  readonly labels: readonly PodLabel[];
  /** Number of pods without room. */
  readonly more: number;
}

/** Sides of a square with the gap beside it, largest first. */
const SIZES = [
  [14, 3],
  [11, 2],
  [9, 2],
  [7, 1],
  [5, 1],
  [4, 1],
] as const;
const GROUP_GAP = 8;
const LABEL_HEIGHT = 14;
/** Average width of a character at 11 px, with a margin. */
const CHARACTER = 5.9;
/** A shorter label would say nothing. */
const FEWEST_CHARACTERS = 7;
/** More names do not fit beside each other. */
const MOST_NAMES = 8;
/** From this size on, a group's label contains its number of pods. */
const COUNTED = 7;

interface Group {
  readonly owner?: string;
  /** A rollout will replace them. */
  readonly old?: boolean;
  readonly pods: PodView[];
}

/**
 * Pods by owner and version, owners and pods in the order in which they came, with the largest squares that fit. Names are shortened in the
 * middle; where there are too many owners, the smaller ones share a label.
 */
export function podGrid(pods: readonly PodView[], width: number, height: number): PodGrid {
  const groups = groupsOf(pods);
  if (height < LABEL_HEIGHT + SIZES[0][0]) return line(groups, width, height);
  for (let named = Math.min(groups.length, MOST_NAMES); named > 0; named--) {
    const grid = labelled(largest(groups, named), width, height);
    if (grid !== undefined) return grid;
  }
  return flow(groups, width, height);
}

function groupsOf(pods: readonly PodView[]): Group[] {
  const groups = new Map<string, Group>();
  for (const pod of pods) {
    const key = `${pod.namespace}/${pod.owner}/${pod.old}`;
    const group = groups.get(key);
    if (group === undefined) groups.set(key, { owner: pod.owner, old: pod.old, pods: [pod] });
    else group.pods.push(pod);
  }
  return [...groups.values()];
}

/** The largest groups, and one group with all others. */
function largest(groups: readonly Group[], count: number): readonly Group[] {
  if (groups.length <= count) return groups;
  const named = new Set(groups.toSorted((a, b) => b.pods.length - a.pods.length).slice(0, count));
  const others = groups.filter((group) => !named.has(group)).flatMap((group) => group.pods);
  return [...groups.filter((group) => named.has(group)), { pods: others }];
}

/** In as few rows as possible: pods fill one column after the other, so that a new one moves none. */
function labelled(groups: readonly Group[], width: number, height: number): PodGrid | undefined {
  const texts = groups.map(textOf);
  const wanted = texts.map(([name, count]) => (name.length + count.length) * CHARACTER);
  const least = texts.map(([name, count]) => (Math.min(name.length, FEWEST_CHARACTERS) + count.length) * CHARACTER);
  for (const [size, gap] of SIZES) {
    const step = size + gap;
    const most = Math.floor((height - LABEL_HEIGHT + gap) / step);
    for (let rows = 1; rows <= most; rows++) {
      const slots = slotsOf(
        groups.map((group) => Math.ceil(group.pods.length / rows) * step - gap),
        wanted,
        width - GROUP_GAP * (groups.length - 1),
      );
      if (slots?.every((slot, i) => slot + 1 >= (least[i] ?? 0))) return place(groups, { size, step, rows, slots });
    }
  }
  return undefined;
}

/** A name, followed by the version and number of the pods, which are never shortened. */
function textOf({ owner, old, pods }: Group): readonly [string, string] {
  if (owner === undefined) return ['', `${pods.length} others`];
  return [owner, `${old === true ? ' old' : ''}${pods.length < COUNTED ? '' : ` ×${pods.length}`}`];
}

/** Each group gets the width of its squares; labels that need more share what is left, the shortest first. */
function slotsOf(squares: readonly number[], wanted: readonly number[], width: number): number[] | undefined {
  let spare = width - squares.reduce((sum, each) => sum + each, 0);
  if (spare < 0) return undefined;
  const slots = [...squares];
  const short = squares.map((_, i) => i).filter((i) => (wanted[i] ?? 0) > (squares[i] ?? 0));
  short.sort((a, b) => missing(a) - missing(b));
  short.forEach((i, done) => {
    const share = Math.min(missing(i), spare / (short.length - done));
    slots[i] = (squares[i] ?? 0) + share;
    spare -= share;
  });
  return slots;

  function missing(i: number): number {
    return (wanted[i] ?? 0) - (squares[i] ?? 0);
  }
}

interface Measures {
  readonly size: number;
  readonly step: number;
  readonly rows: number;
  readonly slots: readonly number[];
}

function place(groups: readonly Group[], { size, step, rows, slots }: Measures): PodGrid {
  const squares: PodSquare[] = [];
  const labels: PodLabel[] = [];
  let x = 0;
  groups.forEach((group, i) => {
    const { owner, pods } = group;
    pods.forEach((pod, at) => squares.push({ pod, x: x + Math.floor(at / rows) * step, y: (at % rows) * step }));
    const slot = slots[i] ?? 0;
    const [name, count] = textOf(group);
    const text = shorten(name, Math.floor((slot + 1) / CHARACTER) - count.length) + count;
    labels.push({ text, x, y: rows * step + LABEL_HEIGHT - 4, pods, ...(owner === undefined ? {} : { owner }) });
    x += slot + GROUP_GAP;
  });
  return { size, squares, labels, more: 0 };
}

/** Names differ at their ends, so the middle is shortened first. */
export function shorten(text: string, most: number): string {
  if (text.length <= most) return text;
  const kept = Math.max(2, most - 1);
  const head = Math.ceil(kept / 2);
  return `${text.slice(0, head)}…${text.slice(text.length - (kept - head))}`;
}

/** One line: the squares, and behind them the name if there is room. */
function line(groups: readonly Group[], width: number, height: number): PodGrid {
  const grid = flow(groups, width, height);
  const last = grid.squares.at(-1);
  if (last === undefined || grid.more > 0) return grid;
  const x = last.x + grid.size + 4;
  const room = Math.floor((width - x) / CHARACTER);
  const pods = groups.flatMap((group) => group.pods);
  const owner = groups.length === 1 ? groups[0]?.owner : undefined;
  const text = owner === undefined ? `${pods.length} pods` : shorten(owner, room);
  if (text.length > room || room < FEWEST_CHARACTERS - 1) return grid;
  const label = { text, x, y: (grid.size + LABEL_HEIGHT - 6) / 2, pods, ...(owner === undefined ? {} : { owner }) };
  return { ...grid, labels: [label] };
}

/** The form without names: row by row, with wider gaps between owners. */
function flow(groups: readonly Group[], width: number, height: number): PodGrid {
  let last: PodGrid = { size: 0, squares: [], labels: [], more: 0 };
  for (const [size, gap] of SIZES) {
    last = rowByRow(groups, width, height, size, gap);
    if (last.more === 0) break;
  }
  return last;
}

function rowByRow(groups: readonly Group[], width: number, height: number, size: number, gap: number): PodGrid {
  const squares: PodSquare[] = [];
  let x = 0;
  let y = 0;
  let more = 0;
  for (const group of groups) {
    for (const pod of group.pods) {
      if (x + size > width) {
        x = 0;
        y += size + gap;
      }
      if (y + size > height) more++;
      else squares.push({ pod, x, y });
      x += size + gap;
    }
    x += gap;
  }
  return { size, squares, labels: [], more };
}
