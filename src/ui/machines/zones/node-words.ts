// What a node says in the picture for many machines.
import { TAINT_NOT_READY, TAINT_UNREACHABLE } from '../../../api/taints.ts';
import type { Note } from '../card-notes.ts';
import type { MachineView } from '../map-view.ts';
import type { NodeView } from '../node-status.ts';

export interface Request {
  readonly name: string;
  /** Of the allocatable amount. */
  readonly share: number;
  /** `1.5 of 2` */
  readonly amounts: string;
}

const RESOURCES = [
  { key: 'cpu', name: 'CPU', unit: 1_000, suffix: '' },
  { key: 'memory', name: 'Memory', unit: 2 ** 30, suffix: ' Gi' },
  { key: 'gpu', name: 'GPU', unit: 1, suffix: '' },
] as const;

export function requestsOn(node: NodeView | undefined): Request[] {
  return RESOURCES.flatMap(({ key, name, unit, suffix }) => {
    const { amount = 0, allocatable = 0 } = node?.requested[key] ?? {};
    const amounts = [amount, allocatable].map((value) => Number((value / unit).toFixed(2))).join(' of ');
    return allocatable === 0 ? [] : { name, share: amount / allocatable, amounts: amounts + suffix };
  });
}

export const percent = (share: number): string => `${Math.round(100 * share)}%`;

/** The status already tells these. */
const isOfOutage = (taint: string): boolean =>
  [TAINT_NOT_READY, TAINT_UNREACHABLE].some((key) => key.endsWith(`/${taint.split(':')[0]}`));

export const isTainted = (node: NodeView | undefined): boolean => node?.taints.every(isOfOutage) === false;

/** What keeps a machine from working. */
export function newsOf({ state, trouble, node, isSilent, isBare, outdated }: MachineView): string | undefined {
  if (state === 'off' || state === 'paused') return state;
  if (trouble !== undefined) return trouble.toLowerCase();
  if (outdated !== undefined) return 'outdated';
  if (node?.isFailing === true && !isBare) return 'NotReady';
  return isSilent ? 'no heartbeat' : undefined;
}

/** The most important first, because a narrow node drops the last ones. */
export function nodeNotes(view: MachineView): Note[] {
  const { node, state, isBare, parts } = view;
  const news = newsOf(view);
  const requests = requestsOn(node);
  const gpu = requests.find(({ name }) => name === 'GPU');
  const [fullest, other] = requests.filter((request) => request !== gpu).sort((a, b) => b.share - a.share);
  const version = parts['kubelet']?.version;
  return [
    news !== undefined && { texts: [news], isBad: state !== 'off' },
    news === undefined && (node === undefined || isBare) && { texts: ['not joined'] },
    node?.isCordoned && { texts: ['cordoned'], isBad: true },
    version && { texts: [version.short] },
    gpu && { texts: ['GPU'] },
    isTainted(node) && { texts: ['tainted'] },
    ...(state === 'on' ? [fullest, other] : []).map(
      (request, i) =>
        request &&
        (i === 0 || request.share > 0.5) && {
          texts: [`${request.name} ${percent(request.share)}`, ...(i === 0 ? [percent(request.share)] : [])],
        },
    ),
  ].filter((note) => typeof note === 'object');
}

/** Shorter and shorter: without its domain, and then without its first words, because the end tells nodes apart. */
export function shortNames(name: string): string[] {
  const host = /^[\d.]+$/.test(name) ? name : (name.split('.')[0] ?? name);
  const words = host.split('-');
  return [host, ...words.slice(1).map((_, i) => `…${words.slice(i + 1).join('-')}`)];
}
