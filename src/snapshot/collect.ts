// Takes the objects from the files. This is the only step that sees fields which aren't allowed, and it copies none of their values.
import { OTHER_SCHEDULER } from '../contracts/snapshot.ts';
import { Cloud } from '../api/protocols/cloud.ts';
import { DEFAULT_CLASS, NO_PROVISIONER } from '../api/storage.ts';
import { at, list, record, str, strings } from '../cli/kubectl/object.ts';
import type { JsonObject } from '../lib/json.ts';
import { sortedKeys } from '../lib/order.ts';
import { thousands } from '../observe/selectors/time-text.ts';
import { documentsOf, objectsOf } from './documents.ts';
import { MAX_NODES, MAX_PODS, SnapshotError, snapshotPaths, type SnapshotFiles } from './input.ts';
import { Inventory, loadedKind, pathOf, type Item, type KindName } from './inventory.ts';

export const REVISION = 'deployment.kubernetes.io/revision';
export const MIRROR = 'kubernetes.io/config.mirror';
const DISKS = 'csi awsElasticBlockStore gcePersistentDisk azureDisk cinder vsphereVolume rbd iscsi fc'.split(' ');
const UNLOADED_KINDS: ReadonlyMap<string, string> = new Map([
  ['CronJob', 'CronJobs start no new Jobs'],
  ['HorizontalPodAutoscaler', "HorizontalPodAutoscalers don't run, so the number of replicas stays as it was"],
  ['ResourceQuota', "ResourceQuotas aren't enforced"],
]);

export interface Collected {
  readonly inventory: Inventory;
  /** A List without PodDisruptionBudgets looks the same whether or not kubectl was asked for them, so only this is proof. */
  readonly showsBudgets: boolean;
  /** The highest minor version of the kubelets, or 0. */
  readonly minor: number;
}

export function collect(files: SnapshotFiles, onProgress: (share: number) => void): Collected {
  const inventory = new Inventory();
  const paths = snapshotPaths(sortedKeys(files));
  const documents = paths.flatMap((path) => {
    try {
      return documentsOf(path, files[path] ?? '');
    } catch (error) {
      if (!(error instanceof SnapshotError) || paths.length === 1) throw error;
      inventory.notes.add('skipped', "Files that aren't valid JSON or YAML", path);
      return [];
    }
  });
  const objects = documents.flatMap(objectsOf);
  const nodes = objects.filter((object) => object['kind'] === 'Node');
  checkCounts(objects, nodes.length);
  for (const [index, object] of objects.entries()) {
    if (index % 200 === 0) onProgress(index / objects.length);
    take(inventory, object);
  }
  const minors = nodes.map((node) => /^v1\.(\d\d?)\b/.exec(str(node, 'status', 'nodeInfo', 'kubeletVersion'))?.[1]);
  const hasBudgetList = documents.some((document) => str(document, 'kind') === 'PodDisruptionBudgetList');
  return {
    inventory,
    showsBudgets: hasBudgetList || inventory.list('PodDisruptionBudget').length > 0,
    minor: Math.max(...minors.map((minor) => Number(minor ?? 0))),
  };
}

function checkCounts(objects: readonly JsonObject[], nodes: number): void {
  if (!objects.some((object) => str(object, 'kind') !== ''))
    throw new SnapshotError("This isn't a snapshot: it has no Kubernetes objects. Run kubectl get with -o json.");
  if (nodes === 0) throw new SnapshotError("This isn't a snapshot: it has no Nodes. Add nodes to the kubectl command.");
  if (nodes > MAX_NODES)
    throw new SnapshotError(`A snapshot may have at most ${MAX_NODES} Nodes, and this one has ${nodes}.`);
  const pods = objects.filter((object) => object['kind'] === 'Pod' && !hasFinished(object)).length;
  if (pods > MAX_PODS)
    throw new SnapshotError(
      `A snapshot may have at most ${thousands(MAX_PODS)} Pods, and this one has ${thousands(pods)}.`,
    );
}

const hasFinished = (pod: JsonObject): boolean => ['Succeeded', 'Failed'].includes(str(pod, 'status', 'phase'));

function take(inventory: Inventory, raw: JsonObject): void {
  const { notes } = inventory;
  const kind = loadedKind(str(raw, 'apiVersion'), str(raw, 'kind'))?.kind as KindName | undefined;
  const path = [str(raw, 'metadata', 'namespace'), str(raw, 'metadata', 'name')].filter(Boolean).join('/');
  if (kind === undefined) {
    const effect = UNLOADED_KINDS.get(str(raw, 'kind'));
    if (effect !== undefined) notes.add('not-simulated', effect, path);
    else notes.add('skipped', "Kinds that aren't loaded", str(raw, 'kind') || '(no kind)');
    return;
  }
  if (kind === 'Pod' && hasFinished(raw)) return notes.add('skipped', 'Pods that had finished', path);
  // Nodes and storage stay in use until their finalizers are gone.
  const isInUse = /^(?:Node|Namespace|PersistentVolume)/.test(kind);
  if (str(raw, 'metadata', 'deletionTimestamp') !== '' && !isInUse)
    return notes.add('skipped', 'Objects that were being deleted', `${kind} ${path}`);
  const item = inventory.add(kind, raw, kind === 'PersistentVolume' ? standInSource(raw) : undefined);
  if (item !== undefined) translate(inventory, item, raw);
}

/** A volume's source has addresses and handles. All that matters here is whether it must be detached before another node can use it. */
function standInSource(volume: JsonObject): object {
  const isDisk = DISKS.some((source) => at(volume, 'spec', source) !== undefined);
  const isShared = strings(volume, 'spec', 'accessModes').some((mode) => mode.endsWith('Many'));
  return isDisk && !isShared
    ? { csi: { driver: Cloud.driver, volumeHandle: str(volume, 'metadata', 'name') } }
    : { hostPath: { path: '/not-simulated' } };
}

/** Carries over the few facts that are stored in fields which aren't allowed. */
function translate({ notes }: Inventory, item: Item, raw: JsonObject): void {
  const annotation = (key: string): string => str(raw, 'metadata', 'annotations', key);
  switch (item.kind) {
    case 'Pod':
      if (annotation(MIRROR) !== '' && item.spec.nodeName !== undefined)
        item.metadata.annotations = { [MIRROR]: 'true' };
      if (!['', 'default-scheduler'].includes(str(raw, 'spec', 'schedulerName'))) {
        notes.add('not-simulated', 'The default scheduler stands in for the scheduler of these Pods', pathOf(item));
        item.metadata.annotations = { ...item.metadata.annotations, [OTHER_SCHEDULER]: 'true' };
      }
      if (list(raw, 'spec', 'resourceClaims').length > 0)
        notes.add('not-simulated', "The ResourceClaims of these Pods don't limit where they can run", pathOf(item));
      break;
    case 'ReplicaSet':
      if (/^\d{1,9}$/.test(annotation(REVISION))) item.metadata.annotations = { [REVISION]: annotation(REVISION) };
      break;
    case 'PodDisruptionBudget':
      // In policy/v1beta1, an empty selector matched no Pods. Now it matches all of them.
      if (raw['apiVersion'] !== 'policy/v1' && sortedKeys(record(item, 'spec', 'selector')).length === 0)
        delete item.spec.selector;
      break;
    case 'StorageClass':
      if (annotation(DEFAULT_CLASS) === 'true') item.metadata.annotations = { [DEFAULT_CLASS]: 'true' };
      if (item.provisioner !== NO_PROVISIONER) item.provisioner = Cloud.driver;
      break;
    default:
  }
}
