// Leader elections among the pods of an application.
import { PREFIX, readAs } from '../../observe/store/stored.ts';
import type { World } from '../../observe/model/world.ts';
import { storedUnder } from '../../observe/selectors/stored-under.ts';
import type { AppPod, Note } from './model.ts';

export interface HeldLease {
  readonly key: string;
  readonly name: string;
  readonly namespace: string;
  /** Programs name the holder `POD` or `POD_ID`. */
  readonly pod: string;
}

/** The Leases outside of the cluster's own namespaces that name a holder. */
export function heldLeases(world: World): HeldLease[] {
  return storedUnder(world, PREFIX.leases).flatMap((stored) => {
    if (stored.key.startsWith(`${PREFIX.leases}kube-`)) return [];
    const { metadata, spec } = readAs('leases', stored);
    const [pod = ''] = (spec?.holderIdentity ?? '').split('_');
    return pod === '' ? [] : { key: stored.key, name: metadata?.name ?? '', namespace: metadata?.namespace ?? '', pod };
  });
}

const holds = (pod: AppPod, lease: HeldLease): boolean => lease.pod === pod.name && lease.namespace === pod.namespace;

export function withLeaders(pods: readonly AppPod[], leases: readonly HeldLease[]): AppPod[] {
  return pods.map((pod) => {
    if (!leases.some((lease) => holds(pod, lease))) return pod;
    return { ...pod, word: pod.word === '' ? 'leader' : `${pod.word}, holds the Lease` };
  });
}

export function leaseNotes(pods: readonly AppPod[], leases: readonly HeldLease[]): Note[] {
  return leases.flatMap((lease) => {
    const holder = pods.find((pod) => holds(pod, lease));
    if (holder === undefined) return [];
    const plain = `Lease ${lease.name}: held by ${holder.short}`;
    const bad = holder.shape === 'unknown' || holder.shape === 'crash';
    return { key: lease.key, text: bad ? `${plain}, which cannot renew it` : plain, bad, plain };
  });
}
