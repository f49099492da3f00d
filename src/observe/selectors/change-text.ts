import type { Deployment, Node, Pod } from '../../api/types.gen.ts';
import { isObject } from '../../lib/json.ts';
import { memoizeWeakly } from '../../lib/memoize.ts';
import { isCustomKey, parseObject, partsOfKey, type ApiObject } from '../store/stored.ts';
import type { Revision } from '../model/world.ts';
import { conditionsIn, fieldOf, scalarText } from './custom-resources.ts';

/** Describes a write's important changes. Bookkeeping has no text. */
export const changeText = memoizeWeakly((revision: Revision): string | undefined => {
  if (revision.value === undefined) return 'its object was deleted';
  const after = parseObject(revision.value, revision.key);
  if (revision.before === undefined) return 'its object was created';
  const before = parseObject(revision.before, revision.key);
  const { key } = revision;
  const own = isCustomKey(key) ? ofCustom(before, after) : ofKind(partsOfKey(key).resource, before, after);
  const texts = [...general(before, after), ...own];
  return texts.length === 0 ? undefined : texts.join(', ');
});

function general(before: ApiObject, after: ApiObject): string[] {
  return before.metadata?.deletionTimestamp === undefined && after.metadata?.deletionTimestamp !== undefined
    ? ['marked for deletion']
    : [];
}

function ofKind(resource: string, before: object, after: object): string[] {
  switch (resource) {
    case 'pods':
      return ofPod(before as Partial<Pod>, after as Partial<Pod>);
    case 'nodes':
      return ofNode(before as Partial<Node>, after as Partial<Node>);
    case 'deployments':
    case 'replicasets':
      return ofWorkload(before as Partial<Deployment>, after as Partial<Deployment>);
    default:
      return [];
  }
}

const MAX_CUSTOM_CHANGES = 3;

/** The plain fields of `spec` and `status`, and the conditions. */
function ofCustom(before: object, after: object): string[] {
  const fields = ['spec', 'status'].flatMap((part) => {
    const [old, now] = [fieldOf(before, part), fieldOf(after, part)];
    return Object.entries(isObject(now) ? now : {}).flatMap(([name, value]) => {
      const [from, to] = [scalarText(fieldOf(old, name)), scalarText(value)];
      if (to === undefined || from === to || name === 'observedGeneration') return [];
      return `${name} ${from === undefined ? '' : `${from} → `}${to}`;
    });
  });
  const said = (object: object): string[] =>
    conditionsIn(fieldOf(object, 'status')).map(({ type, status }) => `${type} is ${status}`);
  const known = new Set(said(before));
  return [...said(after).filter((text) => !known.has(text)), ...fields].slice(0, MAX_CUSTOM_CHANGES);
}

function ofPod(before: Partial<Pod>, after: Partial<Pod>): string[] {
  const texts: string[] = [];
  const ready = (pod: Partial<Pod>): string =>
    pod.status?.conditions?.find((condition) => condition.type === 'Ready')?.status ?? 'False';
  const restarts = (pod: Partial<Pod>): number =>
    (pod.status?.containerStatuses ?? []).reduce((sum, status) => sum + status.restartCount, 0);
  const waits = (pod: Partial<Pod>): string =>
    pod.status?.containerStatuses
      ?.map((status) => status.state?.waiting?.reason ?? '')
      .find((reason) => reason !== '') ?? '';
  if (before.status?.phase !== after.status?.phase && after.status?.phase !== undefined) texts.push(after.status.phase);
  if (ready(before) !== ready(after)) texts.push(ready(after) === 'True' ? 'Ready' : 'no longer Ready');
  if (restarts(after) > restarts(before)) texts.push(`restart ${restarts(after)}`);
  if (waits(after) !== waits(before) && waits(after) !== '') texts.push(waits(after));
  return texts;
}

function ofNode(before: Partial<Node>, after: Partial<Node>): string[] {
  const texts: string[] = [];
  const ready = (node: Partial<Node>): string =>
    node.status?.conditions?.find((condition) => condition.type === 'Ready')?.status ?? '';
  const taints = (node: Partial<Node>): string[] =>
    (node.spec?.taints ?? []).map((taint) => `${taint.key}:${taint.effect}`);
  if (ready(before) !== ready(after)) texts.push(`Ready is ${ready(after)}`);
  for (const taint of taints(after)) if (!taints(before).includes(taint)) texts.push(`tainted ${taint}`);
  for (const taint of taints(before)) if (!taints(after).includes(taint)) texts.push(`no longer tainted ${taint}`);
  if (before.spec?.unschedulable !== after.spec?.unschedulable)
    texts.push(after.spec?.unschedulable === true ? 'cordoned' : 'uncordoned');
  return texts;
}

function ofWorkload(before: Partial<Deployment>, after: Partial<Deployment>): string[] {
  const texts: string[] = [];
  const images = (workload: Partial<Deployment>): string =>
    (workload.spec?.template?.spec?.containers ?? []).map((container) => container.image).join(', ');
  if (before.spec?.replicas !== after.spec?.replicas)
    texts.push(`replicas ${before.spec?.replicas ?? 1} → ${after.spec?.replicas ?? 1}`);
  if (images(before) !== images(after)) texts.push(`image ${images(after)}`);
  const available = (workload: Partial<Deployment>): number => workload.status?.availableReplicas ?? 0;
  if (available(before) !== available(after)) texts.push(`${available(after)} available`);
  return texts;
}
