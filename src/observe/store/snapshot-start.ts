// The start of a run whose etcd was restored from a snapshot of a real cluster.
import { isConditionTrue } from '../../api/conditions.ts';
import { FIRST_REVISION } from '../../api/protocols/etcd.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import type { Store, StoredObject } from './store.ts';
import { PREFIX, readAs } from './stored.ts';

type Objects = Pick<Store, 'objects'>;

/** The scheduler has been elected, and the controller manager has read the cluster and published its CA. */
const SIGNS_OF_LIFE = [`${PREFIX.leases}kube-system/kube-scheduler`, `${PREFIX.configmaps}default/kube-root-ca.crt`];

/** A backup that a user restores has a later revision, because the API server has written to it. */
export const isSnapshotRun = ({ restore }: Pick<Store, 'restore'>): boolean => restore?.revision === FIRST_REVISION;

export const isSnapshotRestore = (event: TraceEvent): boolean =>
  event.kind === 'note' && event.note.type === 'etcd.restored' && event.note.revision === FIRST_REVISION;

/** Nobody has created the object in this run. */
export const isFromSnapshot = (store: Pick<Store, 'restore'>, stored: StoredObject | undefined): boolean =>
  isSnapshotRun(store) && stored?.createRevision === FIRST_REVISION;

export const hasControlPlaneStarted = ({ objects }: Objects): boolean => SIGNS_OF_LIFE.every((key) => objects.has(key));

/** A restored Node is Ready before its machine has started, so its Lease decides. One that fails first never renews it. */
export function hasMachineStarted({ objects }: Objects, name: string): boolean {
  const node = objects.get(PREFIX.nodes + name);
  if (node === undefined) return false;
  const isReady = (): boolean => isConditionTrue(readAs('nodes', node).status?.conditions, 'Ready');
  if (node.createRevision > FIRST_REVISION) return isReady();
  return objects.get(`${PREFIX.leases}kube-node-lease/${name}`)?.version !== 1 || !isReady();
}

export const hasSnapshotStarted = (store: Objects, machines: readonly { readonly name: string }[]): boolean =>
  hasControlPlaneStarted(store) &&
  machines.every(({ name }) => hasMachineStarted(store, name)) &&
  areBudgetsCounted(store);

/** A PodDisruptionBudget refuses every eviction until its controller has seen it. If that can't count its Pods, it only sets a condition. */
function areBudgetsCounted({ objects }: Objects): boolean {
  for (const [key, stored] of objects) {
    if (!key.startsWith(PREFIX.poddisruptionbudgets)) continue;
    const { observedGeneration, conditions } = readAs('poddisruptionbudgets', stored).status ?? {};
    if (observedGeneration === undefined && conditions === undefined) return false;
  }
  return true;
}
