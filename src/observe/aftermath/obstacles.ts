// Why a Pod that isn't serving stays that way, or what it is still waiting for.
import { ZONE_LABEL } from '../../api/kubelet-labels.ts';
import { matchesTerm } from '../../api/node-affinity.ts';
import { podCondition } from '../../api/pods.ts';
import { claimsOfPod, uniqueVolumeName } from '../../api/storage.ts';
import type { Node, PersistentVolume, Pod } from '../../api/types.gen.ts';
import { groupBy } from '../../lib/group-by.ts';
import { secondsOf } from '../../lib/json-int64.ts';
import { MINUTE, SECOND, type Micros } from '../../sim/env.ts';
import {
  evictingTaints,
  evictsFrom,
  fateOf,
  notReadyAt,
  toleratedSince,
  tolerationOf,
} from '../diagnosis/node-loss.ts';
import { nodeReady } from '../model/pods.ts';
import type { Schedule } from '../model/world.ts';
import type { Observed } from '../model/writes.ts';
import { storedUnder } from '../selectors/stored-under.ts';
import { PREFIX, readAs } from '../store/stored.ts';
import type { PodLife } from './pod-lives.ts';
import type { Disruption, Misfit, Reason, Wait } from './types.ts';

/** `epoch`: the wall clock at the start of the run. */
export type Run = Observed & { readonly epoch: Micros };

export interface Scene extends Run {
  readonly start: Micros;
  /** The last time that a disruption began or ended. */
  readonly changedAt: Micros;
  readonly nodes: ReadonlyMap<string, Node>;
  /** The next step for each node that has no power or is cut off. A Pod's toleration is still to be added to the time of `eviction`. */
  readonly lost: ReadonlyMap<string, Obstacle>;
  /** The nodes of all disruptions, also of those that have ended. */
  readonly hit: ReadonlySet<string>;
  /** The nodes that are neither lost nor drained. */
  readonly left: ReadonlySet<string>;
}

/** With `wait`, it will pass by itself. */
export interface Obstacle {
  readonly reasons: readonly Reason[];
  readonly wait?: Omit<Wait, 'count'>;
}

const waitFor = (kind: Wait['kind'], at?: Micros): Obstacle => ({
  reasons: [],
  wait: { kind, ...(at !== undefined && { at }) },
});

export function sceneOf(run: Run, disruptions: readonly Disruption[]): Scene {
  const { world, history, epoch } = run;
  const all = storedUnder(world, PREFIX.nodes).map((stored) => readAs('nodes', stored) as Node);
  const nodes = new Map(all.map((node) => [node.metadata.name, node]));
  const active = disruptions.filter(({ until }) => until === undefined);
  const lost = new Set(active.flatMap((one) => (one.kind === 'drain' ? [] : one.nodes)));
  const affected = new Set(active.flatMap((one) => one.nodes));
  const ready = [...nodes.keys()].filter((node) => !lost.has(node) && nodeReady(world, node) === 'True');
  // This searches all machines, and the answer is the same for every node.
  const isManaged = notReadyAt(run, '') !== undefined;
  const nextStep = (node: string): Obstacle => {
    if (!isManaged) return { reasons: [{ kind: 'control-plane-down' }] };
    if (nodeReady(world, node) === 'True') return waitFor('not-ready', notReadyAt(run, node));
    if (evictingTaints(world, node).some(({ key }) => key.startsWith('node.kubernetes.io/')))
      return waitFor('eviction', toleratedSince(run, node));
    return evictsFrom(world, node, ready) ? waitFor('taint') : { reasons: [{ kind: 'evictions-paused' }] };
  };
  return {
    ...{ world, history, epoch, nodes },
    start: disruptions[0]?.at ?? 0,
    changedAt: Math.max(...disruptions.map(({ at, until = at }) => until)),
    lost: new Map([...lost].filter((node) => nodes.has(node)).map((node) => [node, nextStep(node)])),
    hit: new Set(disruptions.flatMap((one) => one.nodes)),
    left: new Set([...nodes.keys()].filter((node) => !affected.has(node))),
  };
}

/** For a Pod that exists and hasn't ended, and that is down or on a lost node. */
export function obstacleOf(scene: Scene, life: PodLife): Obstacle {
  const { pod, node, isLost, movedAt } = life;
  if (isLost) return onLostNode(scene, life);
  const waited = scene.world.now - Math.max(movedAt, scene.changedAt);
  const notReady: Obstacle = { reasons: [{ kind: 'not-ready', pod: pod.metadata.name }] };
  if (pod.metadata.deletionTimestamp !== undefined) {
    const grace = secondsOf(pod.metadata.deletionGracePeriodSeconds ?? 0) * SECOND;
    return waited < grace + MINUTE ? waitFor('termination') : notReady;
  }
  if (node === '') {
    const isRejected = podCondition(pod, 'PodScheduled')?.status === 'False' && !pod.status?.nominatedNodeName;
    if (isRejected) return { reasons: pinnedVolume(scene, pod) ?? [noRoom(scene, pod)] };
    return waited < MAX_START ? waitFor('scheduling') : notReady;
  }
  const held = attachedElsewhere(scene, pod);
  if (held !== undefined) return held;
  const probes = pod.spec.containers.flatMap(({ readinessProbe, startupProbe }) => [readinessProbe, startupProbe]);
  const delay = probes.reduce((sum, probe) => sum + (probe?.initialDelaySeconds ?? 0) * SECOND, 0);
  const attachedAt = Math.max(
    0,
    ...volumesOf(scene, pod).map(() => scene.world.objects.get(PREFIX.nodes + node)?.at ?? 0),
  );
  return waited < MAX_START + delay || scene.world.now - attachedAt < MINUTE ? waitFor('start') : notReady;
}

/** A Pod that isn't Ready after this time, plus its probes' initial delays, has a problem of its own. */
const MAX_START = 3 * MINUTE;

function onLostNode(scene: Scene, { pod, node }: PodLife): Obstacle {
  const { world } = scene;
  const pinned = pinnedVolume(scene, pod) ?? [];
  const fate = fateOf(world, pod);
  const own: Reason[] = [...pinned];
  if (fate === 'held') own.push({ kind: 'not-replaced', pod: pod.metadata.name });
  if (pod.metadata.deletionTimestamp !== undefined) return { reasons: own };
  const step = scene.lost.get(node) ?? waitFor('termination');
  const isTainted = step.wait?.kind === 'eviction';
  const tolerated = tolerationOf(pod, isTainted ? evictingTaints(world, node) : undefined);
  if (tolerated === Infinity && step.wait?.kind !== 'not-ready') return { reasons: [...pinned, { kind: 'tolerates' }] };
  if (isTainted) return { ...waitFor('eviction', (step.wait?.at ?? 0) + tolerated), reasons: own };
  return { ...step, reasons: [...step.reasons, ...own] };
}

function volumesOf({ world: { objects } }: Scene, pod: Pod): Partial<PersistentVolume>[] {
  return claimsOfPod(pod).map((name) => {
    const claim = objects.get(`${PREFIX.persistentvolumeclaims}${pod.metadata.namespace}/${name}`);
    const volume = readAs('persistentvolumeclaims', claim).spec?.volumeName;
    return readAs('persistentvolumes', objects.get(`${PREFIX.persistentvolumes}${volume}`));
  });
}

function pinnedVolume(scene: Scene, pod: Pod): Reason[] | undefined {
  for (const { spec } of volumesOf(scene, pod)) {
    const terms = spec?.nodeAffinity?.required?.nodeSelectorTerms;
    if (terms === undefined) continue;
    const homes = [...scene.nodes].flatMap(([name, node]) =>
      terms.some((term) => matchesTerm(term, node)) ? name : [],
    );
    if (homes.length === 0 || homes.some((name) => scene.left.has(name))) continue;
    const isZonal = terms.some(({ matchExpressions = [] }) => matchExpressions.some(({ key }) => key.endsWith('zone')));
    const zone = isZonal ? zoneOf(scene, homes[0] ?? '') : undefined;
    return [{ kind: 'volume-pinned', place: zone ?? homes.join(', '), isZonal: zone !== undefined }];
  }
  return undefined;
}

export const zoneOf = ({ nodes }: Scene, node: string): string | undefined =>
  nodes.get(node)?.metadata.labels?.[ZONE_LABEL];

/** The forced detach only begins to count once no Pod on the lost node uses the volume, and a Terminating one still does. */
function attachedElsewhere(scene: Scene, pod: Pod): Obstacle | undefined {
  const { world, nodes, lost } = scene;
  for (const volume of volumesOf(scene, pod)) {
    if (volume.spec === undefined || volume.spec.accessModes?.some((mode) => mode.endsWith('Many'))) continue;
    const id = uniqueVolumeName(volume as PersistentVolume);
    const node = [...lost.keys()].find((one) =>
      nodes.get(one)?.status?.volumesAttached?.some(({ name }) => name === id),
    );
    if (node === undefined) continue;
    const isInUse = [...world.pods.values()].some((stored) => {
      const other = readAs('pods', stored) as Pod;
      const isThere = other.spec?.nodeName === node && other.metadata.namespace === pod.metadata.namespace;
      return isThere && claimsOfPod(other).includes(volume.spec?.claimRef?.name ?? '');
    });
    return { ...(!isInUse && waitFor('detach')), reasons: [{ kind: 'volume-attached', node }] };
  }
  return undefined;
}

/** In the order in which the scheduler runs them, so a later one means that the node passed the earlier ones. */
const FILTERS = [
  'NodeUnschedulable',
  'TaintToleration',
  'NodeAffinity',
  'NodePorts',
  'NodeResourcesFit',
  'VolumeRestrictions',
  'NodeVolumeLimits',
  'VolumeBinding',
  'VolumeZone',
  'PodTopologySpread',
  'InterPodAffinity',
];

const knownMisfits = new WeakMap<Schedule, { readonly left: number; readonly misfits: Misfit[] }>();

function noRoom({ history, left }: Scene, pod: Pod): Reason {
  const schedule = history.schedules.get(pod.metadata.uid ?? '')?.at(-1);
  if (schedule === undefined) return { kind: 'no-room', misfits: [], nodesLeft: left.size };
  let known = knownMisfits.get(schedule);
  if (known?.left !== left.size)
    knownMisfits.set(schedule, (known = { left: left.size, misfits: misfitsOf(schedule, left) }));
  return { kind: 'no-room', misfits: known.misfits, nodesLeft: left.size };
}

function misfitsOf({ verdicts, resources = [] }: Schedule, left: ReadonlySet<string>): Misfit[] {
  const lacksOn = (node: string) => (resource: (typeof resources)[number]) => {
    const { requested = 0, allocatable = 0 } = resource.nodes[node] ?? {};
    return resource.request > 0 && requested + resource.request > allocatable;
  };
  const rejections = verdicts.flatMap(({ node, rejectedBy }) => {
    if (rejectedBy === undefined || !left.has(node)) return [];
    // A missing GPU says more than missing CPU.
    const lacking = rejectedBy.plugin === 'NodeResourcesFit' ? resources.filter(lacksOn(node)) : [];
    const resource = lacking.find(({ name }) => name.includes('/')) ?? lacking[0];
    return {
      plugin: rejectedBy.plugin,
      ...(resource && { resource: { name: resource.name, request: resource.request } }),
    };
  });
  return [...groupBy(rejections, ({ plugin, resource }) => `${plugin} ${resource?.name}`).values()]
    .map((same) => ({ ...same[0], nodes: same.length }))
    .sort((a, b) => FILTERS.indexOf(b.plugin) - FILTERS.indexOf(a.plugin) || b.nodes - a.nodes);
}
