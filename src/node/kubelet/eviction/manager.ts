import { qosClass } from '../../../api/pods.ts';
import type { Pod, PodStatus } from '../../../api/types.gen.ts';
import { TAINT_MEMORY_PRESSURE, tolerates } from '../../../api/taints.ts';
import { SECOND, type Env, type Micros } from '../../../sim/env.ts';
import type { Rejection } from '../admission.ts';
import type { KubeletConfig } from '../config.ts';
import { nodeRefOf, type Kubelet, type Evictions } from '../context.ts';
import { disrupted } from '../disruption.ts';
import { isMirror, isStatic, podRef, uidOf } from '../format.ts';
import type { PodWorkers } from '../pod-workers.ts';
import { exceededLimit, limitsFiles } from './local-storage.ts';
import { evictionMessage } from './message.ts';
import { rank } from './ranking.ts';
import { shortages, type Pressure, type Shortage, type Signal } from './thresholds.ts';
import { candidatesOf } from './usage.ts';

/** Interval of the checks: evictionMonitoringPeriod. */
const PERIOD: Micros = 10 * SECOND;
/** The next check waits this long for the end of an evicted pod: podCleanupTimeout. */
const CLEANUP_TIMEOUT: Micros = 30 * SECOND;
const IMMEDIATE_GRACE = 1;
const SYSTEM_CRITICAL = 2_000_000_000;
const PRESSURES: readonly Pressure[] = ['MemoryPressure', 'DiskPressure', 'PIDPressure'];

interface Eviction {
  readonly message: string;
  /** The node was short of something. Otherwise the pod exceeded its own limit. */
  readonly disruption: boolean;
}

/** Evicts pods one at a time until the node has enough memory, disk space and process ids. Models pkg/kubelet/eviction. */
export class EvictionManager implements Evictions {
  readonly #env: Env;
  /** Evicted pods by uid. */
  readonly #evicted = new Map<string, Eviction>();
  readonly #metAt = new Map<Pressure, Micros>();
  /** Since when the node has been below a soft threshold. */
  readonly #softSince = new Map<Signal, Micros>();
  /** A condition stays for this long after its cause has ended. */
  readonly #transition: Micros;

  constructor(env: Env, { transition }: KubeletConfig['eviction']) {
    this.#env = env;
    this.#transition = transition;
  }

  start(kubelet: Kubelet, workers: PodWorkers): void {
    this.#env.spawn(async () => {
      for (;;) {
        const evicted = await this.#synchronize(kubelet, workers);
        if (evicted.length === 0) await this.#env.sleep(PERIOD);
        else await this.#untilGone(workers, evicted);
      }
    });
  }

  /** The node's conditions that are true now. */
  get pressures(): readonly Pressure[] {
    return PRESSURES.filter((pressure) => {
      const metAt = this.#metAt.get(pressure);
      return metAt !== undefined && this.#env.uptime() - metAt < this.#transition;
    });
  }

  /** A node under pressure accepts only critical pods, and those with requests if it lacks only memory. */
  admit(pod: Pod): Rejection | undefined {
    const { pressures } = this;
    if (pressures.length === 0 || isCritical(pod)) return undefined;
    if (pressures.join() === 'MemoryPressure') {
      const taint = { key: TAINT_MEMORY_PRESSURE, effect: 'NoSchedule' } as const;
      if (qosClass(pod.spec) !== 'BestEffort' || pod.spec.tolerations?.some((each) => tolerates(each, taint)) === true)
        return undefined;
    }
    return { reason: 'Evicted', message: `The node had condition: [${pressures.join(' ')}]. ` };
  }

  /** Adds the eviction to a pod's last status. */
  conclude(pod: Pod, status: PodStatus): PodStatus {
    const eviction = this.#evicted.get(uidOf(pod));
    if (eviction === undefined) return status;
    const { message, disruption } = eviction;
    if (disruption) return disrupted(status, 'Evicted', message, this.#env.now());
    return { ...status, phase: 'Failed', reason: 'Evicted', message };
  }

  forget(uid: string): void {
    this.#evicted.delete(uid);
  }

  /** Returns the uids of evicted pods. */
  async #synchronize(kubelet: Kubelet, workers: PodWorkers): Promise<readonly string[]> {
    const { hard, soft, maxPodGrace } = kubelet.config.eviction;
    const [hardly, softly] = [shortages(this.#env, hard), shortages(this.#env, soft)];
    for (const { pressure } of [...hardly, ...softly]) this.#metAt.set(pressure, this.#env.uptime());
    const missing = [...hardly, ...this.#lasting(softly, kubelet.config.eviction.softGrace)];
    const active = kubelet.pods.list().filter((pod) => workers.get(uidOf(pod))?.stage === 'sync' && !isEnded(pod));
    const limited = active.filter((pod) => limitsFiles(pod) && !isCritical(pod));
    const exceeding = limited.length === 0 ? [] : this.#evictExceeding(kubelet, workers, limited);
    const [shortage] = missing;
    if (exceeding.length > 0 || shortage === undefined) return exceeding;
    const { resource } = shortage;
    kubelet.recorder.event(nodeRefOf(kubelet), 'Warning', 'EvictionThresholdMet', `Attempting to reclaim ${resource}`);
    if (resource === 'ephemeral-storage') {
      await kubelet.imageCollector.deleteUnused();
      if (shortages(this.#env, hardly.includes(shortage) ? hard : soft).length === 0) return [];
    }
    return this.#evictOne(
      kubelet,
      workers,
      active,
      shortage,
      hardly.includes(shortage) ? IMMEDIATE_GRACE : maxPodGrace,
    );
  }

  /** The soft thresholds whose grace period has ended. Models thresholdsMetGracePeriod. */
  #lasting(met: readonly Shortage[], grace: Readonly<Record<string, Micros>>): readonly Shortage[] {
    const now = this.#env.uptime();
    for (const signal of this.#softSince.keys())
      if (!met.some((each) => each.signal === signal)) this.#softSince.delete(signal);
    return met.filter(({ signal }) => {
      const since = this.#softSince.get(signal) ?? now;
      this.#softSince.set(signal, since);
      return now - since >= (grace[signal] ?? 0);
    });
  }

  #evictExceeding(kubelet: Kubelet, workers: PodWorkers, pods: readonly Pod[]): readonly string[] {
    return candidatesOf(kubelet, pods).flatMap((candidate) => {
      const message = exceededLimit(candidate);
      if (message === undefined) return [];
      return this.#evict(kubelet, workers, candidate.pod, { message, disruption: false }, IMMEDIATE_GRACE);
    });
  }

  #evictOne(
    kubelet: Kubelet,
    workers: PodWorkers,
    active: readonly Pod[],
    shortage: Shortage,
    maxGrace: number,
  ): readonly string[] {
    const [victim] = rank(
      candidatesOf(
        kubelet,
        active.filter((pod) => !isCritical(pod)),
      ),
      shortage.resource,
    );
    if (victim === undefined) return [];
    const { pod } = victim;
    const grace = Math.min(maxGrace, Number(pod.spec.terminationGracePeriodSeconds ?? maxGrace));
    return this.#evict(kubelet, workers, pod, { message: evictionMessage(shortage, victim), disruption: true }, grace);
  }

  #evict(kubelet: Kubelet, workers: PodWorkers, pod: Pod, eviction: Eviction, grace: number): readonly string[] {
    const uid = uidOf(pod);
    this.#evicted.set(uid, eviction);
    kubelet.recorder.event(podRef(pod), 'Warning', 'Evicted', eviction.message);
    workers.kill(uid, grace);
    return [uid];
  }

  async #untilGone(workers: PodWorkers, uids: readonly string[]): Promise<void> {
    const until = this.#env.uptime() + CLEANUP_TIMEOUT;
    const stops = (uid: string): boolean => workers.get(uid)?.stage === 'terminating';
    while (uids.some(stops) && this.#env.uptime() < until) await this.#env.sleep(SECOND);
  }
}

function isEnded(pod: Pod): boolean {
  return pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed';
}

/** Models types.IsCriticalPod. */
function isCritical(pod: Pod): boolean {
  return isStatic(pod) || isMirror(pod) || (pod.spec.priority ?? 0) >= SYSTEM_CRITICAL;
}
