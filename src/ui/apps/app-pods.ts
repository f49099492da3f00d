import type { Pod } from '../../api/types.gen.ts';
import { MINUTE, SECOND, type Micros } from '../../sim/env.ts';
import { colourOf } from '../../observe/model/colours.ts';
import type { PodShape, PodView } from '../../observe/model/pods.ts';
import type { World } from '../../observe/model/world.ts';
import type { PodMarkText } from '../../observe/selectors/pod-marks.ts';
import { otherScheduler } from '../../observe/selectors/other-scheduler.ts';
import { statusFor, statusText } from '../selectors/pod-status.ts';
import type { AppPod } from './model.ts';
import { type Entry, type Objects } from './objects.ts';
import { groupBy } from '../../lib/group-by.ts';

export interface PodSources {
  readonly world: World;
  readonly objects: Objects;
  readonly words: Readonly<Record<PodShape, PodMarkText>>;
  /** Machines that cannot answer, whatever their pods do. */
  readonly silent: ReadonlySet<string>;
}

/** Adds to each pod what the Apps view says about it. */
export function appPodsOf(views: readonly PodView[], { world, objects, words, silent }: PodSources): AppPod[] {
  const entries = new Map(objects('pods').map((entry) => [entry.uid, entry]));
  const claims = new Map(objects('persistentvolumeclaims').map((claim) => [`${claim.namespace}/${claim.name}`, claim]));
  const endpoints = readyEndpoints(objects('endpointslices'));
  const fresh = newPods(views, entries, world.now);
  return views.map((view) => {
    const entry = entries.get(view.uid);
    const pod = entry?.object ?? {};
    const answers = !silent.has(view.node) && !CANNOT_ANSWER.has(view.shape);
    return {
      ...view,
      // A deleted pod runs on during its preStop hook, but it is on its way out.
      shape: isLeaving(view, pod) ? 'terminating' : view.shape,
      short: shortName(view, pod),
      colour: colourOf(world, view.revision),
      word: wordOf(view, pod, words),
      isNew: fresh.has(view.uid),
      waits: isStuck(view, pod) ? waitText(view, entry) : undefined,
      endpoint: endpoints.has(view.uid) ? (answers ? 'live' : 'dead') : undefined,
      disks: disksOf(view, pod, claims),
      labels: pod.metadata?.labels ?? {},
      stale: entry?.stale === true,
    };
  });
}

/** A pod is new for this long. */
export const NEW_FOR = MINUTE;
/** Pods that came within this time came together. */
const TOGETHER = 5 * SECOND;

function newPods(views: readonly PodView[], entries: ReadonlyMap<string, Entry<'pods'>>, now: Micros): Set<string> {
  const metadataOf = ({ uid }: PodView) => entries.get(uid)?.object.metadata;
  const deletedAt = (view: PodView): number => {
    const { deletionTimestamp = '', deletionGracePeriodSeconds = 0 } = metadataOf(view) ?? {};
    return Date.parse(deletionTimestamp) - Number(deletionGracePeriodSeconds) * 1_000 || Infinity;
  };
  // A Job makes new pods all the time.
  const lasting = views.filter(({ uid }) => entries.get(uid)?.owner?.kind !== 'Job');
  const families = groupBy(lasting, ({ controller }) => controller);
  families.delete('');
  return new Set(
    [...families.values()].flatMap((family) => {
      const first = family.reduce((least, { createdAt }) => Math.min(least, createdAt), Infinity);
      const lostAt = family.reduce(
        (least, one) => (one.shape === 'unknown' ? Math.min(least, deletedAt(one)) : least),
        Infinity,
      );
      const isNew = (view: PodView): boolean =>
        (view.createdAt > first + TOGETHER && now - view.createdAt < NEW_FOR) ||
        Date.parse(metadataOf(view)?.creationTimestamp ?? '') >= lostAt;
      return family.flatMap((view) => (isNew(view) && deletedAt(view) === Infinity ? view.uid : []));
    }),
  );
}

/** Only its kubelet removes a deleted pod from the API, and that one is silent. */
function isStuck({ shape }: PodView, { metadata }: Partial<Pod>): boolean {
  return shape === 'unknown' && metadata?.deletionTimestamp !== undefined;
}

/** A StatefulSet's next pod would have the same name. */
function waitText({ node }: PodView, entry: Entry<'pods'> | undefined): string {
  return `waiting for ${node} to confirm it stopped${entry?.owner?.kind === 'StatefulSet' ? ', which blocks its replacement' : ''}`;
}

function isLeaving({ shape }: PodView, { metadata }: Partial<Pod>): boolean {
  return metadata?.deletionTimestamp !== undefined && (shape === 'running' || shape === 'unready');
}

const CANNOT_ANSWER: ReadonlySet<PodShape> = new Set(['unknown', 'crash', 'done', 'pending', 'pull']);

/** Uids of the pods to which kube-proxy sends traffic. */
export function readyEndpoints(slices: readonly Entry<'endpointslices'>[]): Set<string> {
  const all = slices.flatMap(({ object }) => object.endpoints ?? []);
  return new Set(
    all.flatMap(({ conditions, targetRef }) => (conditions?.ready === false ? [] : (targetRef?.uid ?? []))),
  );
}

const MAX_NAME = 12;
const GENERATED_SUFFIX = /^[b-df-hj-np-tv-xz2-9]{5}$/;

function shortName({ name }: PodView, { metadata }: Partial<Pod>): string {
  const prefix = metadata?.generateName ?? '';
  const isNumbered = metadata?.labels?.['apps.kubernetes.io/pod-index'] !== undefined;
  if (metadata === undefined || (prefix !== '' && !isNumbered)) return `…${name.slice(-5)}`;
  return shortened(name, MAX_NAME);
}

/** Leaves out whole words, and keeps the last one, because it tells Pods apart. Only a word that doesn't fit by itself is cut. */
export function shortened(name: string, room: number): string {
  const words = name.split('-').filter((word) => word !== '…');
  const last = words.pop()?.replace('…', '') ?? '';
  const end = GENERATED_SUFFIX.test(last) ? `…${last}` : `…-${last}`;
  const starts = words.map((_, i) => words.slice(0, words.length - i).join('-'));
  const choices = [name, ...starts.map((start) => `${start}-${end}`), end, last];
  return choices.find(({ length }) => length <= room) ?? `…${last.slice(-Math.max(1, room - 1))}`;
}

function wordOf(view: PodView, pod: Partial<Pod>, words: PodSources['words']): string {
  const { shape, node } = view;
  if (node === '' && shape === 'pending') return waitsFor(pod);
  if (isLeaving(view, pod) || isStuck(view, pod)) return 'Terminating';
  if (shape === 'running') return '';
  return statusText({ shape, status: statusFor(shape, pod) }, words);
}

/** The scheduler's reasons in few words. The taint of control planes comes last, because every cluster has it. */
const REASONS: readonly (readonly [RegExp, string])[] = [
  [/Insufficient cpu/, 'Insufficient cpu'],
  [/Insufficient memory/, 'Insufficient memory'],
  [/Insufficient/, 'Insufficient resources'],
  [/Too many pods/, 'Too many pods'],
  [/PersistentVolume|persistentvolumeclaim|volume/, 'waiting for volume'],
  [/free ports/, 'port in use'],
  [/anti-affinity/, 'anti-affinity'],
  [/topology spread/, 'topology spread'],
  [/node affinity\/selector/, 'no node matches'],
  [/affinity/, 'Pod affinity'],
  [/were unschedulable/, 'nodes cordoned'],
  [/taint/, 'nodes tainted'],
  [/scheduling gates/, 'SchedulingGated'],
];

function waitsFor({ spec, status }: Partial<Pod>): string {
  const message = status?.conditions?.find(({ type }) => type === 'PodScheduled')?.message;
  const other = otherScheduler(spec);
  if (message === undefined) return other === undefined ? 'Pending' : `for ${other}`;
  const [verdict = ''] = message.split(' preemption:');
  return REASONS.find(([pattern]) => pattern.test(verdict))?.[1] ?? 'no node fits';
}

function disksOf(
  { namespace }: PodView,
  { spec }: Partial<Pod>,
  claims: ReadonlyMap<string, Entry<'persistentvolumeclaims'>>,
): string[] {
  return (spec?.volumes ?? []).flatMap(({ persistentVolumeClaim }) => {
    if (persistentVolumeClaim === undefined) return [];
    const { claimName } = persistentVolumeClaim;
    const claim = claims.get(`${namespace}/${claimName}`)?.object;
    return `${claimName} · ${claim === undefined ? 'missing' : (claim.status?.capacity?.['storage'] ?? 'not bound')}`;
  });
}
