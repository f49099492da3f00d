import { statusSummary, type ShownPod } from '../selectors/pod-status.ts';
import { CARD, LOW_CARD, RING_LEFT, type Box } from '../stores/map-layout.ts';
import { flow, podGrid, type PodGrid, type PodLabel, type PodSquare } from './pod-grid.ts';
import { CORE_DNS, groupsOf, isMinor, isSystem, widthOf, type Group } from './pod-groups.ts';
import type { PodMarks } from '../../observe/selectors/pod-marks.ts';

/** `ringless`: a control plane whose etcd has its own machine. `waiting`: the area of pods without a machine. */
export type CardKind = 'worker' | 'small' | 'control' | 'ringless' | 'waiting';

const LEFT = 8;
/** Packets that cross a worker use its right margin. */
export const RIGHT = 16;
/** The bottom line of a large card. */
const LINE = 23;
const SIDE = 14;
/** In a low card, the width of the chips before the pods of a control plane, and of a worker's own pods. */
const LOW_CHIPS = 160;
const LOW_SYSTEM = 102;
/** Low cards get less zoom beside the inspector, so their squares keep more distance. */
const LOW_STEP = 25;

/**
 * Places a machine's pods, from the inner corner of its card. Applications stand in the middle of a worker. The cluster's own pods, and all
 * pods of a control plane, stand in the bottom line. In a low card, they stand at its right end.
 */
export function cardPods(
  pods: readonly ShownPod[],
  kind: CardKind,
  { width, height }: Pick<Box, 'width' | 'height'>,
  marks: PodMarks,
): PodGrid {
  if (kind === 'waiting') return podGrid(pods, width, height, marks);
  if (kind === 'small') return moved(podGrid(pods, width - LEFT - RIGHT, 27, marks), LEFT, 19, RIGHT);
  const isLow = height === LOW_CARD.worker.height;
  const left = (kind === 'control' ? RING_LEFT * 2 : LEFT) + (isLow ? LOW_CHIPS : 0);
  const top = height - LINE + (isLow ? -2 : 2);
  if (kind !== 'worker') return moved(line(pods, width - left - 6, marks, isLow ? LOW_STEP : LINE), left, top, 6);
  const [system, applications] = [pods.filter(isSystem), pods.filter((pod) => !isSystem(pod))];
  const right = RIGHT + (isLow ? LOW_SYSTEM : 0);
  const own = isLow
    ? moved(line(system, LOW_SYSTEM, marks, LOW_STEP), width - right + 4, top, RIGHT)
    : moved(line(system, CARD.worker.width - LEFT - RIGHT, marks), LEFT, top, RIGHT);
  const grid = moved(podGrid(applications, width - LEFT - right, 44, marks), LEFT, isLow ? 22 : 44, right);
  return {
    squares: [...grid.squares, ...own.squares],
    labels: [...grid.labels, ...own.labels],
    more: grid.more + own.more,
    width: grid.width,
  };
}

function moved(grid: PodGrid, dx: number, dy: number, right: number): PodGrid {
  const move = <T extends { readonly x: number; readonly y: number }>(each: T): T => ({
    ...each,
    x: each.x + dx,
    y: each.y + dy,
  });
  return { ...grid, squares: grid.squares.map(move), labels: grid.labels.map(move), width: dx + grid.width + right };
}

const GAP = 5;

/** Each group has its text behind its squares. CoreDNS and applications get theirs first. */
function line(pods: readonly ShownPod[], width: number, marks: PodMarks, wanted = LINE): PodGrid {
  const rank = (group: Group): number => (group.owner === CORE_DNS ? 0 : isMinor(group) ? 2 : 1);
  const groups = groupsOf(pods).sort((a, b) => rank(a) - rank(b));
  const dns = groups[0]?.owner === CORE_DNS ? CORE_DNS : '';
  const step = [wanted, SIDE + 2].find((each) => pods.length * each + widthOf(dns) + GAP <= width);
  if (step === undefined) return packed(groups, width, dns);
  const texts = textsOf(groups, width - pods.length * step, marks);
  const squares: PodSquare[] = [];
  const labels: PodLabel[] = [];
  let x = 0;
  groups.forEach(({ owner, pods: members }, i) => {
    for (const pod of members) {
      squares.push({ pod, x, y: 0, width: SIDE, height: SIDE, margin: (step - SIDE) / 2, lines: [] });
      x += step;
    }
    const text = texts[i] ?? '';
    if (text === '') return;
    labels.push({ text, x: x - Math.max(0, step - SIDE - 5), y: 11, pods: members, owner });
    x += widthOf(text) + GAP;
  });
  return { squares, labels, more: 0, width };
}

/** The name of CoreDNS has room first, then the words for states, then other names. */
function textsOf(groups: readonly Group[], room: number, marks: PodMarks): string[] {
  const texts = groups.map(() => '');
  const offer = (i: number, text: string): void => {
    const needed = texts.with(i, text).reduce((sum, each) => sum + (each === '' ? 0 : widthOf(each) + GAP), 0);
    if (needed <= room) texts[i] = text;
  };
  const words = groups.map(({ pods }) => statusSummary(pods, marks));
  const whole = groups.map(({ owner = '' }, i) => (words[i] === '' ? owner : `${owner}: ${words[i]}`));
  groups.forEach(({ owner }, i) => owner === CORE_DNS && offer(i, owner));
  groups.forEach(({ owner }, i) => offer(i, (owner === CORE_DNS ? whole[i] : words[i]) ?? ''));
  // A word without a name would seem to tell of the machine.
  groups.forEach(({ owner = '' }, i) => words[i] !== '' && offer(i, `${owner.split('-')[0]}: ${words[i]}`));
  whole.forEach((text, i) => offer(i, text));
  return texts;
}

/** Too many pods for one line: small squares behind the name of CoreDNS. */
function packed(groups: readonly Group[], width: number, dns: string): PodGrid {
  const left = dns === '' ? 0 : widthOf(dns) + GAP;
  const grid = moved(flow(groups, width - left, SIDE + 2), left, 0, 0);
  return dns === '' ? grid : { ...grid, labels: [{ text: dns, x: 0, y: 11, pods: groups[0]?.pods ?? [], owner: dns }] };
}
