import { MINUTE, SECOND, type Micros } from '../../sim/env.ts';
import { holderOf, type Cluster } from '../../cluster/cluster.ts';
import type { RunWatch } from './run-watch.ts';

const MANAGER = 'kube-controller-manager';
/** A settled cluster must not write anything during this time. */
const WATCHED: Micros = 15 * SECOND;
/** The next leader waits for the end of the lease, or the only one for the end of its back-off. */
const NEXT_LEADER: Micros = 6 * MINUTE;

/**
 * Describes the remaining work of a settled cluster, or returns ''. First the cluster must write nothing. Then the leading controller
 * manager is killed. Its successor lists everything, reconciles every key without any memory, and must not request a single write, not even
 * one without effect.
 */
export async function rest(cluster: Cluster, watch: RunWatch, wrong: () => boolean): Promise<string> {
  const began = cluster.now;
  await cluster.runUntil(wrong, WATCHED);
  const quiet = written(watch, began, undefined);
  if (quiet !== '' || wrong()) return quiet;
  const killed = holderOf(cluster.view, MANAGER) ?? '';
  const at = cluster.now;
  cluster.fault(`kill ${killed}/${MANAGER}`);
  const leads = () => wrong() || watch.acquiredSince(`kube-system/${MANAGER}`, at);
  if (!(await cluster.runUntil(leads, NEXT_LEADER))) return `nobody leads since the ${MANAGER} of ${killed} was killed`;
  await cluster.runUntil(wrong, WATCHED);
  return written(watch, began, killed);
}

/** Writes and requests since that time, except the mirror pod of the killed controller manager. */
function written(watch: RunWatch, since: Micros, killed: string | undefined): string {
  const requests = watch.requestedSince(since);
  if (requests.length > 0) return `controllers have plans though nothing was asked: ${requests.join(', ')}`;
  const mirror = `/registry/pods/kube-system/${MANAGER}-${killed ?? ''}`;
  const keys = watch.writtenSince(since).filter((key) => key !== mirror);
  return keys.length === 0 ? '' : `written though nothing was asked: ${keys.join(' ')}`;
}
