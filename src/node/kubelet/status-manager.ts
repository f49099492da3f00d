import type { Pod, PodCondition, PodStatus } from '../../api/types.gen.ts';
import type { Client } from '../../client/client.ts';
import { Pods } from '../../client/resources.ts';
import { deepEqual } from '../../lib/json.ts';
import { sameData } from './same.ts';
import { sortBy } from '../../lib/order.ts';
import { SECOND, type Env } from '../../sim/env.ts';
import { apiReason, isStatic, uidOf } from './format.ts';
import { KUBELET_CONDITIONS } from './pod-conditions.ts';
import type { PodStore } from './pod-store.ts';

interface Versioned {
  readonly pod: Pod;
  readonly status: PodStatus;
  readonly version: number;
  /** All containers have ended and the volumes are gone, so the object can be deleted. */
  readonly finished: boolean;
  readonly cause: string | undefined;
}

/** Interval for retries of failed reports. */
const SYNC_PERIOD = 10 * SECOND;

/** Stores the pods' statuses and reports them. Models pkg/kubelet/status. */
export class StatusManager {
  readonly #env: Env;
  readonly #client: Client;
  readonly #pods: PodStore;
  readonly #statuses = new Map<string, Versioned>();
  readonly #reported = new Map<string, number>();
  /** The statuses that API objects have, so that each version is compared once. */
  readonly #shown = new WeakMap<Pod, PodStatus>();
  readonly #queue = new Set<string>();
  #working = false;

  constructor(env: Env, client: Client, pods: PodStore) {
    this.#env = env;
    this.#client = client;
    this.#pods = pods;
  }

  start(): void {
    this.#env.spawn(async () => {
      for (;;) {
        await this.#env.sleep(SYNC_PERIOD);
        for (const [uid, known] of this.#statuses) if (this.#isStale(uid, known)) this.retry(uid);
        this.#work();
      }
    });
  }

  /** The status was not reported, or another component has changed it, for example because the node seemed lost. */
  #isStale(uid: string, { pod, status, version }: Versioned): boolean {
    if (this.#reported.get(uid) !== version) return true;
    const seen = isStatic(pod) ? this.#pods.mirrorOf(pod) : this.#pods.byUid(uid);
    if (seen === undefined || this.#shown.get(seen) === status) return false;
    if (statusPatch(seen.status ?? {}, status) !== undefined) return true;
    this.#shown.set(seen, status);
    return false;
  }

  get(uid: string): PodStatus | undefined {
    return this.#statuses.get(uid)?.status;
  }

  /** As long as containers may still run, the pod's phase does not end. Models mergePodStatus. */
  set(pod: Pod, wanted: PodStatus, stopped = false): void {
    const uid = uidOf(pod);
    const before = this.#statuses.get(uid);
    const { phase = 'Pending', reason, message } = before?.status ?? pod.status ?? {};
    const { reason: _, message: __, ...rest } = wanted;
    const why = { ...(reason === undefined ? {} : { reason }), ...(message === undefined ? {} : { message }) };
    const status = !stopped && hasEnded(wanted.phase) && !hasEnded(phase) ? { ...rest, phase, ...why } : wanted;
    if (
      before !== undefined &&
      deepEqual(before.status, status) &&
      before.pod.metadata.deletionTimestamp === pod.metadata.deletionTimestamp
    )
      return;
    this.#store(pod, status, before?.finished ?? false);
  }

  /** The pod has ended on this node. */
  finish(pod: Pod, status: PodStatus): void {
    this.#store(pod, status, true);
  }

  isFinished(uid: string): boolean {
    return this.#statuses.get(uid)?.finished ?? false;
  }

  /** Checks the status again after a change of the API object. */
  refresh(pod: Pod): void {
    const known = this.#statuses.get(uidOf(pod));
    if (known === undefined) return;
    if (known.finished && pod.metadata.deletionTimestamp !== undefined) this.#store(pod, known.status, true);
    else this.#statuses.set(uidOf(pod), { ...known, pod });
  }

  /** Retries a report after its obstacle has gone. */
  retry(uid: string): void {
    if (!this.#statuses.has(uid)) return;
    this.#reported.delete(uid);
    this.#queue.add(uid);
    this.#work();
  }

  forget(uid: string): void {
    this.#statuses.delete(uid);
    this.#reported.delete(uid);
    this.#queue.delete(uid);
  }

  #store(pod: Pod, status: PodStatus, finished: boolean): void {
    const uid = uidOf(pod);
    const version = (this.#statuses.get(uid)?.version ?? 0) + 1;
    this.#statuses.set(uid, { pod, status, version, finished, cause: this.#env.cause() });
    this.#queue.add(uid);
    this.#work();
  }

  #work(): void {
    if (this.#working) return;
    this.#working = true;
    this.#env.spawn(async () => {
      for (const uid of this.#queue) {
        this.#queue.delete(uid);
        await this.#sync(uid);
      }
      this.#working = false;
    });
  }

  async #sync(uid: string): Promise<void> {
    const known = this.#statuses.get(uid);
    if (known === undefined || this.#reported.get(uid) === known.version) return;
    const { pod, version, finished, cause } = known;
    const target = isStatic(pod) ? this.#pods.mirrorOf(pod) : pod;
    // A static pod's mirror may not exist yet.
    if (target === undefined) return;
    try {
      await this.#env.because(cause, () => this.#report(target, known));
      this.#reported.set(uid, version);
      const latest = isStatic(pod) ? target : (this.#pods.byUid(uid) ?? pod);
      if (finished && !isStatic(pod) && latest.metadata.deletionTimestamp !== undefined)
        await this.#deleteObject(latest);
    } catch (error) {
      // The next period retries. A deleted pod needs no status.
      if (apiReason(error) === 'NotFound' || apiReason(error) === 'Conflict') this.#reported.set(uid, version);
      else this.#reported.delete(uid);
    }
  }

  async #report(target: Pod, { status }: Versioned): Promise<void> {
    const { name, namespace, uid } = target.metadata;
    const current = await this.#client.get(Pods, name, namespace);
    if (current.metadata.uid !== uid) return;
    const patch = statusPatch(current.status ?? {}, status);
    if (patch === undefined) return;
    await this.#client.patch(
      Pods,
      name,
      namespace,
      'application/strategic-merge-patch+json',
      { metadata: { uid }, status: patch },
      { subresource: 'status' },
    );
  }

  async #deleteObject(pod: Pod): Promise<void> {
    const { name, namespace } = pod.metadata;
    await this.#client.delete(Pods, name, namespace, { gracePeriodSeconds: 0, uid: uidOf(pod) });
  }
}

function hasEnded(phase: string | undefined): boolean {
  return phase === 'Succeeded' || phase === 'Failed';
}

/** The strategic merge patch between two statuses, or undefined if they are equal. It keeps other components' conditions. */
export function statusPatch(current: PodStatus, wanted: PodStatus): Readonly<Record<string, unknown>> | undefined {
  const patch: Record<string, unknown> = {};
  const before: Readonly<Record<string, unknown>> = { ...current };
  const after: Readonly<Record<string, unknown>> = { ...wanted };
  for (const key of OWNED) {
    if (sameData(before[key], after[key])) continue;
    if (key === 'podIPs' || key === 'hostIPs') patch[key] = addressPatch(current[key] ?? [], wanted[key] ?? []);
    else patch[key] = after[key] ?? null;
  }
  const conditions = (wanted.conditions ?? []).filter((condition) => {
    if (!isOwn(condition)) return false;
    return !sameData(
      condition,
      current.conditions?.find(({ type }) => type === condition.type),
    );
  });
  const gone = (current.conditions ?? []).filter(
    (old) => isOwn(old) && wanted.conditions?.some(({ type }) => type === old.type) !== true,
  );
  if (gone.length + conditions.length > 0)
    patch['conditions'] = [
      ...gone.map(({ type }) => ({ type, $patch: 'delete' })),
      ...conditions.map((condition) => {
        const old = current.conditions?.find(({ type }) => type === condition.type);
        const removed = (['reason', 'message'] as const).filter(
          (key) => old?.[key] !== undefined && condition[key] === undefined,
        );
        return { ...condition, ...Object.fromEntries(removed.map((key) => [key, null])) };
      }),
    ];
  if (conditions.length > 0) {
    const left = (current.conditions ?? []).filter((condition) => !gone.includes(condition));
    patch['$setElementOrder/conditions'] = sortBy(
      [...new Set([...(wanted.conditions ?? []), ...left].map(({ type }) => type))],
      (type) => (wanted.conditions ?? []).findIndex((condition) => condition.type === type) + 1 || 100,
    ).map((type) => ({ type }));
  }
  return Object.keys(patch).length === 0 ? undefined : patch;
}

/** Other components may set DisruptionTarget, too. */
function isOwn({ type, reason }: PodCondition): boolean {
  return KUBELET_CONDITIONS.includes(type) || type === 'PodResizePending' || reason === 'TerminationByKubelet';
}

function addressPatch(before: readonly { readonly ip: string }[], after: readonly { readonly ip: string }[]): unknown {
  const gone = before.filter(({ ip }) => !after.some((address) => address.ip === ip));
  return [...after, ...gone.map(({ ip }) => ({ ip, $patch: 'delete' }))];
}

const OWNED = [
  'observedGeneration',
  'phase',
  'reason',
  'message',
  'hostIP',
  'hostIPs',
  'podIP',
  'podIPs',
  'startTime',
  'initContainerStatuses',
  'containerStatuses',
  'ephemeralContainerStatuses',
  'qosClass',
  'allocatedResources',
  'resources',
] as const;
