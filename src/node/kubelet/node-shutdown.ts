// Ends the pods before the machine's power goes. Models pkg/kubelet/nodeshutdown.
import { DELAY_FILE } from '../../api/protocols/logind.ts';
import { isPodTerminal } from '../../api/pods.ts';
import type { Pod, PodStatus } from '../../api/types.gen.ts';
import { logInfo } from '../../client/klog.ts';
import { secondsOf } from '../../lib/json-int64.ts';
import { SECOND, type Env, type Micros } from '../../sim/env.ts';
import type { Rejection } from './admission.ts';
import type { KubeletConfig } from './config.ts';
import { nodeRefOf, type Kubelet, type Shutdown } from './context.ts';
import { disrupted } from './disruption.ts';
import { uidOf } from './format.ts';
import type { PodWorkers } from './pod-workers.ts';

const SYSTEM_CRITICAL = 2_000_000_000;
const MESSAGE = 'Pod was terminated in response to imminent node shutdown.';

export const SHUTDOWN_REJECTION = { reason: 'NodeShutdown', message: 'Pod was rejected as the node is shutting down.' };
export const endedByShutdown = (status: PodStatus, now: Micros): PodStatus =>
  disrupted(status, 'Terminated', MESSAGE, now);

export class NodeShutdown implements Shutdown {
  readonly #env: Env;
  /** Uids of the pods that it ends. */
  readonly #ended = new Set<string>();
  #active = false;

  constructor(env: Env, { shutdownGracePeriod }: KubeletConfig) {
    this.#env = env;
    const delay = Math.ceil(shutdownGracePeriod / SECOND);
    if (delay > 0) env.disk.write(DELAY_FILE, `# Kubelet logind override\n[Login]\nInhibitDelayMaxSec=${delay}\n`);
  }

  get active(): boolean {
    return this.#active;
  }

  admit(): Rejection | undefined {
    return this.#active ? SHUTDOWN_REJECTION : undefined;
  }

  /** `report`: tells the API that the node is not ready any more. */
  begin(kubelet: Kubelet, workers: PodWorkers, report: () => Promise<void>): void {
    if (this.#active) return;
    const env = this.#env;
    const { shutdownGracePeriod: whole, shutdownGracePeriodCriticalPods: last } = kubelet.config;
    // The machine does not wait for pods.
    if (whole === 0) return env.exit(0);
    this.#active = true;
    logInfo(env, 'nodeshutdown_manager_linux.go:275', 'Shutdown manager detected new shutdown event', {
      event: 'shutdown',
    });
    const message = 'Shutdown manager detected shutdown event';
    kubelet.recorder.event(nodeRefOf(kubelet), 'Normal', 'Shutdown', message);
    env.spawn(report);
    env.spawn(async () => {
      const isCritical = ({ spec }: Pod): boolean => (spec.priority ?? 0) >= SYSTEM_CRITICAL;
      const pods = kubelet.pods.list().filter((pod) => !isPodTerminal(pod));
      await this.#end(
        workers,
        pods.filter((pod) => !isCritical(pod)),
        whole - last,
      );
      await this.#end(workers, pods.filter(isCritical), last);
      logInfo(env, 'nodeshutdown_manager_linux.go:356', 'Shutdown manager completed processing shutdown event');
      // systemd stops the kubelet a moment later. Until then, the kubelet reports the last pods.
      await env.sleep(SECOND);
      env.exit(0);
    });
  }

  /** Returns when the pods have ended, or after `limit`. */
  async #end(workers: PodWorkers, pods: readonly Pod[], limit: Micros): Promise<void> {
    const until = this.#env.uptime() + limit;
    for (const pod of pods) {
      this.#ended.add(uidOf(pod));
      workers.kill(uidOf(pod), Math.min(limit / SECOND, secondsOf(pod.spec.terminationGracePeriodSeconds ?? 30)));
    }
    const runs = (pod: Pod): boolean => workers.couldHaveRunningContainers(uidOf(pod));
    while (pods.some(runs) && this.#env.uptime() < until) await this.#env.sleep(SECOND);
  }

  /** Adds the reason to a pod's last status. */
  conclude(pod: Pod, status: PodStatus): PodStatus {
    if (!this.#ended.has(uidOf(pod))) return status;
    return endedByShutdown(status, this.#env.now());
  }
}
