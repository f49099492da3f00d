import { statusParts, statusSummary, statusText, type ShownPod } from '../selectors/pod-status.ts';
import type { Box } from '../stores/map-layout.ts';
import { CHARACTER, CORE_DNS, groupsOf, isMinor, widthOf, type Group } from './pod-groups.ts';
import { REAL_MARKS, STAND_IN, type PodMarks } from '../../observe/selectors/pod-marks.ts';
import { abbreviated } from '../selectors/pod-name.ts';
import { hasSign, SIGN } from './pod-parts.ts';

export interface PodSquare extends Box {
  readonly pod: ShownPod;
  /** A pointer hits it this far outside, too. */
  readonly margin: number;
  /** Inside a large mark: the pod's name, and the word for its state or else "Pod". */
  readonly lines: readonly PodText[];
}

/** Centred text, from the corner of its mark. */
export interface PodText {
  readonly text: string;
  readonly x: number;
  readonly y: number;
  readonly size: number;
  readonly mono: boolean;
}

export interface PodLabel {
  readonly text: string;
  readonly x: number;
  readonly y: number;
  /** The pods that it names. */
  readonly pods: readonly ShownPod[];
  /** The pods' workload. Undefined: there are several. */
  readonly owner?: string | undefined;
}

export interface PodGrid {
  readonly squares: readonly PodSquare[];
  readonly labels: readonly PodLabel[];
  /** Number of pods without room. */
  readonly more: number;
  /** A card of this width still has the same grid. */
  readonly width: number;
}

interface Size {
  readonly width: number;
  readonly height: number;
  readonly gap: number;
}

const square = (side: number, gap: number): Size => ({ width: side, height: side, gap });
const SQUARES = [square(22, 3), square(14, 3), square(11, 2), square(9, 2), square(7, 1), square(5, 1), square(4, 1)];
/** Largest first. The first three have room for text. */
const SIZES = [...[104, 65, 48].map((width) => ({ width, height: 32, gap: 3 })), ...SQUARES];
const GROUP_GAP = 8;
const LABEL_HEIGHT = 12;
/** A shorter label would say nothing. */
const FEWEST_CHARACTERS = 7;
/** More names do not fit beside each other. */
const MOST_NAMES = 8;
/** From this size on, a group's label contains its number of pods. */
const COUNTED = 7;

/**
 * Pods by owner and revision, with the largest marks that fit. Names are shortened in the middle; where there are too many owners, the
 * smaller ones share a label. The word for a state is in a large mark, or in the label of small ones.
 */
export function podGrid(pods: readonly ShownPod[], width: number, height: number, marks = REAL_MARKS): PodGrid {
  const groups = groupsOf(pods);
  for (let named = Math.min(groups.length, MOST_NAMES); named > 0; named--) {
    const grid = labelled(largest(groups, named), width, height, marks);
    if (grid !== undefined) return grid;
  }
  return summarized(groups, width, height, marks);
}

/** CoreDNS and the largest groups, and one group with all others. */
function largest(groups: readonly Group[], count: number): readonly Group[] {
  if (groups.length <= count) return groups;
  const weight = (group: Group): number => (group.owner === CORE_DNS ? 1e6 : isMinor(group) ? 0 : group.pods.length);
  const named = new Set(groups.toSorted((a, b) => weight(b) - weight(a)).slice(0, count));
  const others = groups.filter((group) => !named.has(group)).flatMap((group) => group.pods);
  return [...groups.filter((group) => named.has(group)), { pods: others }];
}

/** In as few rows as possible: pods fill one column after the other, so that a new one moves none. */
function labelled(groups: readonly Group[], width: number, height: number, marks: PodMarks): PodGrid | undefined {
  const worded = groups.map((group) => textOf(group, statusSummary(group.pods, marks)));
  for (const size of SIZES) {
    const texts = size.width === size.height ? worded : groups.map((group) => textOf(group, standInWord(group)));
    const most = Math.floor((height - LABEL_HEIGHT + size.gap) / (size.height + size.gap));
    for (let rows = 1; rows <= most; rows++) {
      const slots = slotsOf(
        groups.map((group) => Math.ceil(group.pods.length / rows) * (size.width + size.gap) - size.gap),
        texts,
        width - GROUP_GAP * (groups.length - 1),
      );
      if (slots !== undefined) return place(groups, { size, rows, slots, texts, marks });
    }
  }
  return undefined;
}

/** A large mark has room for one word. If that names a state, the label says that the pod is a stand-in. */
function standInWord({ pods }: Group): string {
  return pods.some(({ standIn, shape }) => standIn && shape !== 'running') ? STAND_IN : '';
}

interface Text {
  readonly name: string;
  /** The version, number and states of the pods. They are never shortened. */
  readonly rest: string;
  readonly wanted: number;
  readonly least: number;
}

function textOf(group: Group, words: string): Text {
  const { owner, old, pods } = group;
  const count = `${old === true ? ' old' : ''}${pods.length < COUNTED ? '' : ` ×${pods.length}`}`;
  const rest = `${owner === undefined ? `${pods.length} others` : count}${words === '' ? '' : `: ${words}`}`;
  const name = owner ?? '';
  const least = isMinor(group) && words === '' ? 0 : widthOf(name.slice(0, FEWEST_CHARACTERS) + rest);
  return { name, rest, wanted: widthOf(name + rest), least };
}

/** Each group gets the width that its marks and its shortest label need; longer labels share what is left, the shortest first. */
function slotsOf(squares: readonly number[], texts: readonly Text[], width: number): number[] | undefined {
  const slots = squares.map((each, i) => Math.max(each, texts[i]?.least ?? 0));
  let spare = width - slots.reduce((sum, each) => sum + each, 0);
  if (spare < 0) return undefined;
  const short = slots
    .map((slot, i) => ({ i, slot, missing: (texts[i]?.wanted ?? 0) - slot }))
    .filter(({ missing }) => missing > 0)
    .sort((a, b) => a.missing - b.missing);
  short.forEach(({ i, slot, missing }, done) => {
    const share = Math.min(missing, spare / (short.length - done));
    slots[i] = slot + share;
    spare -= share;
  });
  return slots;
}

interface Measures {
  readonly size: Size;
  readonly rows: number;
  readonly slots: readonly number[];
  readonly texts: readonly Text[];
  readonly marks: PodMarks;
}

function place(groups: readonly Group[], { size, rows, slots, texts, marks }: Measures): PodGrid {
  const { width, height, gap } = size;
  const squares: PodSquare[] = [];
  const labels: PodLabel[] = [];
  let x = 0;
  groups.forEach(({ owner, pods }, i) => {
    pods.forEach((pod, at) => {
      const spot = { x: x + Math.floor(at / rows) * (width + gap), y: (at % rows) * (height + gap) };
      squares.push({ pod, ...spot, width, height, margin: gap / 2, lines: linesOf(pod, size, marks) });
    });
    const slot = slots[i] ?? 0;
    const { name = '', rest = '' } = texts[i] ?? {};
    const room = Math.floor((slot + 1) / CHARACTER) - rest.length;
    const y = Math.min(rows, pods.length) * (height + gap) - gap + LABEL_HEIGHT - 1;
    const inMark = rest === '' && squares.at(-1)?.lines[0]?.text === name;
    if (!inMark && room >= Math.min(name.length, FEWEST_CHARACTERS))
      labels.push({ text: shorten(name, room) + rest, x, y, pods, owner });
    x += slot + GROUP_GAP;
  });
  return { squares, labels, more: 0, width: x - GROUP_GAP };
}

/** Names differ at their ends, so the middle is shortened first. */
export function shorten(text: string, most: number): string {
  if (text.length <= most) return text;
  const kept = Math.max(2, most - 1);
  const head = Math.ceil(kept / 2);
  return `${text.slice(0, head)}…${text.slice(text.length - (kept - head))}`;
}

/** Width of a character of the mono font, as a share of its size. */
const MONO = 0.6;
/** The same for a status such as CrashLoopBackOff, in the text font. */
const CAMEL_CASE = 0.56;
const SMALLEST_FONT = 7.5;

/** Drops words from the end until the status is legible in a tile: `CrashLoop…`. The tooltip has all of it. */
function fitStatus(status: string, width: number): string {
  const room = (width - 4) / (SMALLEST_FONT * CAMEL_CASE);
  const parts = statusParts(status);
  let text = status;
  while (text.length > room && parts.length > 1) {
    parts.pop();
    text = `${parts.join('')}…`;
  }
  return text;
}

function linesOf(pod: ShownPod, { width, height }: Size, marks: PodMarks): PodText[] {
  if (width === height) return [];
  const word = pod.shape !== 'running' ? fitStatus(statusText(pod, marks), width) : pod.standIn ? STAND_IN : '';
  const size = width > 60 ? 13 : 11;
  const left = hasSign(pod.shape) ? SIGN : 0;
  const room = Math.floor((width - left - 5) / (size * MONO));
  const name = { text: abbreviated(pod.name, room), x: (width + left) / 2, size, mono: true };
  if (word === '')
    return [
      { ...name, y: 26 },
      { text: 'Pod', x: width / 2, y: 12, size: 10, mono: false },
    ];
  const small = Math.min(11, (width - 4) / (word.length * (statusParts(word).length > 1 ? CAMEL_CASE : 0.5)));
  return [
    { ...name, y: 14.5 },
    { text: word, x: width / 2, y: 26, size: small, mono: false },
  ];
}

/** The form without names: row by row, and one label with the most important words. */
function summarized(groups: readonly Group[], width: number, height: number, marks: PodMarks): PodGrid {
  const pods = groups.flatMap((group) => group.pods);
  const dns = groups.some(({ owner }) => owner === CORE_DNS) ? [CORE_DNS] : [];
  // The legend has the words for the states, too, so they are dropped if there is no room.
  const states = statusSummary(pods, marks).split(', ');
  const standIn = states.at(-1)?.endsWith(STAND_IN) === true ? states.splice(-1) : [];
  const words = [...dns, ...standIn, ...states].filter((word) => word !== '');
  while (words.length > 1 && widthOf(words.join(', ')) > width) words.pop();
  const grid = flow(groups, width, words.length === 0 ? height : height - LABEL_HEIGHT);
  if (words.length === 0) return grid;
  const y = Math.max(...grid.squares.map((each) => each.y + each.height)) + LABEL_HEIGHT - 1;
  return { ...grid, labels: [{ text: shorten(words.join(', '), Math.ceil(width / CHARACTER)), x: 0, y, pods }] };
}

/** Squares row by row, with wider gaps between owners. */
export function flow(groups: readonly Group[], width: number, height: number): PodGrid {
  let last: PodGrid = { squares: [], labels: [], more: 0, width };
  for (const size of SQUARES) {
    last = rowByRow(groups, width, height, size);
    if (last.more === 0) break;
  }
  return last;
}

function rowByRow(groups: readonly Group[], width: number, height: number, { width: side, gap }: Size): PodGrid {
  const squares: PodSquare[] = [];
  let x = 0;
  let y = 0;
  let more = 0;
  for (const group of groups) {
    for (const pod of group.pods) {
      if (x + side > width) {
        x = 0;
        y += side + gap;
      }
      if (y + side > height) more++;
      else squares.push({ pod, x, y, width: side, height: side, margin: gap / 2, lines: [] });
      x += side + gap;
    }
    x += gap;
  }
  return { squares, labels: [], more, width };
}
