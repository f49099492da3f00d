// What the control plane knows about a node that has stopped sending heartbeats, and how long it will still wait.
import type { Pod } from '../../api/types.gen.ts';
import { renewedAt } from '../../observe/diagnosis/reach.ts';
import { readyIn } from '../../observe/diagnosis/service.ts';
import { nodeReady, ownerName } from '../../observe/model/pods.ts';
import type { Observed } from '../../observe/model/writes.ts';
import { storedUnder } from '../../observe/selectors/stored-under.ts';
import { PREFIX, readAs } from '../../observe/store/stored.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { evictingTaints, gracePeriodOf, toleratedSince, tolerationOf } from '../../observe/diagnosis/node-loss.ts';

/** The kubelet renews its Lease this often. */
export const HEARTBEAT_INTERVAL = 10 * SECOND;

export interface LostNode {
  readonly isReady: boolean;
  /** The times of the Lease's renewals that are still on record. */
  readonly heartbeats: readonly Micros[];
  readonly silence: Micros;
  readonly gracePeriod: Micros;
  readonly taint: { readonly key: string; readonly age: Micros; readonly tolerated: Micros } | undefined;
  /** The workload's Pods, those of this node first. `isNew`: it was created after the last heartbeat. */
  readonly pods: readonly (Partial<Pod> & Readonly<Record<'isLost' | 'isNew' | 'isEndpoint', boolean>>)[];
}

export function lostNode(run: Observed & { readonly epoch: Micros }, node: string, workload: string): LostNode {
  const { world, history } = run;
  const endpoints = readyIn(
    storedUnder(world, PREFIX.endpointslices).map((stored) => readAs('endpointslices', stored)),
  );
  const pods = [...world.pods.values()]
    .sort((a, b) => a.createdAt - b.createdAt)
    .map((stored) => ({ ...readAs('pods', stored), isNew: stored.createdAt > renewedAt(world, node) }))
    .filter((pod) => ownerName(pod) === workload)
    .map((pod) => ({
      ...pod,
      isLost: pod.spec?.nodeName === node,
      isEndpoint: endpoints.some(({ targetRef }) => targetRef?.uid === pod.metadata?.uid),
    }))
    .sort((a, b) => Number(b.isLost) - Number(a.isLost));
  const taints = evictingTaints(world, node);
  return {
    isReady: nodeReady(world, node) === 'True',
    heartbeats: history.byKey.get(`${PREFIX.leases}kube-node-lease/${node}`)?.map(({ at }) => at) ?? [],
    silence: world.now - renewedAt(world, node),
    gracePeriod: gracePeriodOf(world),
    taint: taints[0] && {
      key: taints[0].key,
      age: world.now - toleratedSince(run, node),
      tolerated: tolerationOf(pods[0] ?? {}, taints),
    },
    pods,
  };
}
