import { conditionOf, isConditionTrue } from '../../api/conditions.ts';
import type { PodSpec, PodTemplateSpec } from '../../api/types.gen.ts';
import { colourOf, NO_COLOUR } from '../../observe/model/colours.ts';
import type { World } from '../../observe/model/world.ts';
import { counted } from '../../observe/selectors/words.ts';
import type { AppPod, Line, Row } from './model.ts';
import { byCreation, type Entry, type Objects } from './objects.ts';
import { groupBy } from '../../lib/group-by.ts';

interface Sources {
  readonly world: World;
  readonly objects: Objects;
  /** Returns the pods of an owner, and marks them as placed. */
  readonly take: (uid: string) => readonly AppPod[];
}

/** One row for each owner of pods, oldest first. `isShown`: selects namespaces. */
export function rowsOf(
  world: World,
  objects: Objects,
  pods: readonly AppPod[],
  isShown: (namespace: string) => boolean,
): Row[] {
  const entries = new Map(objects('pods').map((entry) => [entry.uid, entry]));
  const byOwner = groupBy(pods, ({ uid }) => entries.get(uid)?.owner?.uid ?? '');
  const take = (uid: string): readonly AppPod[] => {
    const own = byOwner.get(uid) ?? [];
    byOwner.delete(uid);
    return own;
  };
  const shown: Objects = (kind) => objects(kind).filter(({ namespace }) => isShown(namespace));
  const sources = { world, objects: shown, take };
  const parents = new Set([...objects('deployments'), ...objects('cronjobs')].map(({ uid }) => uid));
  const isFree = ({ owner }: Entry): boolean => !parents.has(owner?.uid ?? '');
  const rows = [
    ...shown('deployments').map((entry) => deploymentRow(sources, entry)),
    ...shown('statefulsets').map((entry) => statefulSetRow(sources, entry)),
    ...shown('daemonsets').map((entry) => daemonSetRow(sources, entry)),
    ...shown('cronjobs').map((entry) => cronJobRow(sources, entry)),
    ...shown('jobs')
      .filter(isFree)
      .map((entry) => jobRow(sources, entry)),
    ...[...shown('replicasets').filter(isFree), ...shown('controllers')].map((entry) => replicasRow(sources, entry)),
  ];
  const rest = [...byOwner.values()].flat();
  return [...rows, ...otherRows(rest, entries)].sort((a, b) => byCreation({ ...a, key: a.id }, { ...b, key: b.id }));
}

function rowOf(entry: Entry, kind: string, template: PodTemplateSpec | undefined) {
  const { uid: id, key, name, namespace, createdAt, stale, owner } = entry;
  const pods = { labels: template?.metadata?.labels ?? {}, spec: template?.spec };
  return { id, key, kind, name, namespace, createdAt, stale, owner, template: pods, notes: [], bad: false };
}

/** `nginx:1.27` of `docker.io/library/nginx:1.27`, and the number of further containers. */
function imageOf(spec: PodSpec | undefined): string {
  const [first, ...more] = spec?.containers ?? [];
  const image = (first?.image ?? '').replace(/@.*/, '').replace(/^.*\//, '');
  return more.length === 0 ? image : `${image} +${more.length}`;
}

const readyText = (ready: number | undefined, wanted: number): string => `${ready ?? 0} of ${wanted} Ready`;

/** The API counts the pods of a dead machine as Ready until it notices the failure. */
function sizeText(ready: number | undefined, wanted: number, lines: readonly Line[]): string {
  if (wanted === 0) return 'scaled to 0';
  const isOutdated = lines.some(({ pods }) =>
    pods.some(({ shape, endpoint }) => shape === 'unknown' && endpoint === 'dead'),
  );
  return `${isOutdated ? 'the API says ' : ''}${readyText(ready, wanted)}`;
}

function deploymentRow({ world, objects, take }: Sources, entry: Entry<'deployments'>): Row {
  const { spec, status } = entry.object;
  const wanted = spec?.replicas ?? 1;
  const revisionOf = ({ object }: Entry<'replicasets'>): number =>
    Number(object.metadata?.annotations?.['deployment.kubernetes.io/revision'] ?? 0);
  const sets = objects('replicasets').filter(({ owner }) => owner?.uid === entry.uid);
  // The last two revisions stay without pods too, so that a rollout and its undo move pods between lines that stand still.
  const newest = sets.toSorted((a, b) => revisionOf(b) - revisionOf(a)).slice(0, 2);
  const lines = sets.flatMap((set): Line[] => {
    const pods = take(set.uid);
    const replicas = set.object.spec?.replicas ?? 0;
    if (pods.length === 0 && replicas === 0 && !newest.includes(set)) return [];
    const detail = readyText(set.object.status?.readyReplicas, replicas);
    const title = imageOf(set.object.spec?.template?.spec);
    const [revision, colour] = [revisionOf(set), colourOf(world, set.uid)];
    return [{ id: set.uid, key: set.key, kind: 'ReplicaSet', title, revision, detail, colour, pods }];
  });
  const isUpdating = (status?.updatedReplicas ?? 0) < (status?.replicas ?? 0);
  const isBroken = (lines.find(({ id }) => id === newest[0]?.uid)?.pods ?? []).some(isFailing);
  const isStuck = isUpdating && (isBroken || conditionOf(status?.conditions, 'Progressing')?.status === 'False');
  const refused = isConditionTrue(status?.conditions, 'ReplicaFailure');
  const update = spec?.paused === true ? 'rollout paused' : isStuck ? 'rollout stuck' : 'updating';
  const state = refused ? 'cannot create Pods' : isUpdating ? update : sizeText(status?.readyReplicas, wanted, lines);
  const aged = lines.map((line): Line => ({ ...line, age: line.id === newest[0]?.uid ? 'new' : 'old' }));
  const row = rowOf(entry, 'Deployment', spec?.template);
  return { ...row, wanted, state, bad: isStuck || refused, lines: isUpdating ? aged : lines };
}

const isFailing = ({ shape }: AppPod): boolean => shape === 'pull' || shape === 'crash';

function statefulSetRow(sources: Sources, entry: Entry<'statefulsets'>): Row {
  const { spec, status } = entry.object;
  const wanted = spec?.replicas ?? 1;
  const lines = revisionLines(sources, entry, spec?.template?.spec);
  const state = lines.length > 1 ? 'updating' : sizeText(status?.readyReplicas, wanted, lines);
  return { ...rowOf(entry, 'StatefulSet', spec?.template), wanted, state, lines };
}

function daemonSetRow(sources: Sources, entry: Entry<'daemonsets'>): Row {
  const { spec, status } = entry.object;
  const lines = revisionLines(sources, entry, spec?.template?.spec);
  const state = lines.length > 1 ? 'updating' : readyText(status?.numberReady, status?.desiredNumberScheduled ?? 0);
  return { ...rowOf(entry, 'DaemonSet', spec?.template), state, lines };
}

/** A line for each ControllerRevision that has pods. */
function revisionLines({ objects, take }: Sources, owner: Entry, template: PodSpec | undefined): Line[] {
  const groups = groupBy(take(owner.uid), ({ labels }) => labels['controller-revision-hash'] ?? '');
  if (groups.size === 0) return [{ id: owner.uid, title: imageOf(template), detail: '', colour: NO_COLOUR, pods: [] }];
  const revisions = objects('controllerrevisions').filter((revision) => revision.owner?.uid === owner.uid);
  const lines = [...groups].map(([hash, pods]) => {
    const revision = Number(revisions.find(({ name }) => name.endsWith(hash))?.object.revision ?? 0);
    const spec = objects('pods').find(({ uid }) => uid === pods[0]?.uid)?.object.spec;
    const detail = counted(pods.length, 'Pod');
    return { revision, id: hash, title: imageOf(spec ?? template), detail, colour: pods[0]?.colour ?? NO_COLOUR, pods };
  });
  return lines.sort((a, b) => a.revision - b.revision);
}

function replicasRow({ world, take }: Sources, entry: Entry<'replicasets' | 'controllers'>): Row {
  const { spec, status } = entry.object;
  const wanted = spec?.replicas ?? 1;
  const title = imageOf(spec?.template?.spec);
  const line = { id: entry.uid, title, detail: '', colour: colourOf(world, entry.uid), pods: take(entry.uid) };
  const kind = entry.kind === 'replicasets' ? 'ReplicaSet' : 'ReplicationController';
  return {
    ...rowOf(entry, kind, spec?.template),
    wanted,
    state: readyText(status?.readyReplicas, wanted),
    lines: [line],
  };
}

function jobState({ object: { spec, status } }: Entry<'jobs'>): string {
  if (isConditionTrue(status?.conditions, 'Failed')) return 'failed';
  if (isConditionTrue(status?.conditions, 'Complete')) return 'complete';
  return spec?.suspend === true ? 'suspended' : `${status?.active ?? 0} running`;
}

function jobLine({ world, take }: Sources, { uid, key, object: { spec, status } }: Entry<'jobs'>): Line {
  const [done, wanted, failed] = [status?.succeeded ?? 0, spec?.completions ?? 1, status?.failed ?? 0];
  return {
    id: uid,
    key,
    title: imageOf(spec?.template?.spec),
    detail: `${done} of ${wanted} done${failed > 0 ? `, ${failed} failed` : ''}`,
    colour: colourOf(world, uid),
    progress: Math.min(1, done / Math.max(1, wanted)),
    pods: take(uid),
  };
}

function jobRow(sources: Sources, entry: Entry<'jobs'>): Row {
  const state = jobState(entry);
  const lines = [jobLine(sources, entry)];
  return { ...rowOf(entry, 'Job', entry.object.spec?.template), state, bad: state === 'failed', lines };
}

function cronJobRow(sources: Sources, entry: Entry<'cronjobs'>): Row {
  const { spec } = entry.object;
  const jobs = sources.objects('jobs').filter(({ owner }) => owner?.uid === entry.uid);
  const lines = jobs.map((job) => ({
    ...jobLine(sources, job),
    title: `Job …${job.name.slice(-4)}, ${jobState(job)}`,
  }));
  const row = { ...rowOf(entry, 'CronJob', spec?.jobTemplate?.spec?.template), lines };
  return spec?.suspend === true ? { ...row, state: 'suspended' } : { ...row, state: '', schedule: entry.stored };
}

/** Pods without an owner, static pods, and pods whose owner is of another kind or is gone. */
function otherRows(pods: readonly AppPod[], entries: ReadonlyMap<string, Entry<'pods'>>): Row[] {
  const idOf = ({ uid, namespace, owner: name }: AppPod): string => {
    const entry = entries.get(uid);
    if (entry === undefined) return `forgotten ${namespace}`;
    return entry.owner === undefined ? `bare ${namespace}` : `${entry.owner.kind} ${namespace}/${name}`;
  };
  return [...groupBy(pods, idOf)].flatMap(([id, own]) => {
    const [first] = own;
    if (first === undefined) return [];
    const entry = entries.get(first.uid);
    const line = { id, title: '', detail: '', colour: first.colour, pods: own };
    const template = { labels: {}, spec: undefined };
    const { namespace, createdAt } = first;
    const row = {
      id,
      key: undefined,
      namespace,
      createdAt,
      template,
      lines: [line],
      notes: [],
      bad: false,
      stale: false,
    };
    if (entry === undefined) return { ...row, kind: 'Pods', name: 'deleted', state: 'still on their machines' };
    const kind = entry.owner?.kind;
    if (kind === undefined) return { ...row, kind: 'Pods', name: 'no owner', state: 'nothing replaces them' };
    const state = WORKLOADS.has(kind) ? 'deleted' : counted(own.length, 'Pod');
    return { ...row, kind: kind === 'Node' ? 'Static Pod' : kind, name: first.owner, state, owner: entry.owner };
  });
}

const WORKLOADS = new Set(['ReplicaSet', 'ReplicationController', 'StatefulSet', 'DaemonSet', 'Job']);
