import type { Lease, ObjectMeta } from '../../api/types.gen.ts';
import { logError } from '../../client/klog.ts';
import { Leases } from '../../client/resources.ts';
import { formatMicroTime } from '../../lib/time.ts';
import { MILLISECOND, SECOND, type Micros } from '../../sim/env.ts';
import type { NodeAgent } from './context.ts';
import { apiReason, isApiFailure } from './format.ts';

const LEASE_SECONDS = 40;
const LEASE_RENEW: Micros = 10 * SECOND;
const MAX_LEASE_BACKOFF: Micros = 7 * SECOND;
const LEASE_NAMESPACE = 'kube-node-lease';

/** The node's heartbeat. Models component-helpers/apimachinery/lease. */
export class NodeLease {
  readonly #kubelet: NodeAgent;
  #lease: Lease | undefined;
  #loggedAt: Micros = -MAX_LEASE_BACKOFF;

  constructor(kubelet: NodeAgent) {
    this.#kubelet = kubelet;
  }

  async keep(): Promise<void> {
    const { env } = this.#kubelet;
    const jitter = env.choices.random(`node lease ${env.host}`);
    for (;;) {
      const done = await this.#renew();
      await env.sleep(
        done
          ? LEASE_RENEW + jitter.below(Math.floor((LEASE_RENEW * 4) / 100))
          : 200 * MILLISECOND * (1 + jitter.below(10)),
      );
    }
  }

  /** Logs as often as upstream retries, finally every seven seconds. */
  #failed(error: unknown): void {
    const { env } = this.#kubelet;
    if (this.#lease !== undefined) logError(env, 'controller.go:195', 'Failed to update lease', error);
    else if (env.uptime() - this.#loggedAt >= MAX_LEASE_BACKOFF)
      logError(env, 'controller.go:201', 'Failed to ensure lease exists, will retry', error);
    else return;
    this.#lease = undefined;
    this.#loggedAt = env.uptime();
  }

  #owner(): Partial<Pick<ObjectMeta, 'ownerReferences'>> {
    const name = this.#kubelet.config.nodeName;
    const uid = this.#kubelet.node.get(name)?.metadata.uid;
    return uid === undefined ? {} : { ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name, uid }] };
  }

  async #renew(): Promise<boolean> {
    const { heartbeat: client, config, env } = this.#kubelet;
    const name = config.nodeName;
    const renewTime = formatMicroTime(env.now());
    try {
      if (this.#lease === undefined) {
        try {
          this.#lease = await client.get(Leases, name, LEASE_NAMESPACE);
        } catch (error) {
          if (apiReason(error) !== 'NotFound') throw error;
          const lease: Lease = {
            apiVersion: 'coordination.k8s.io/v1',
            kind: 'Lease',
            metadata: { name, namespace: LEASE_NAMESPACE, ...this.#owner() },
            spec: { holderIdentity: name, leaseDurationSeconds: LEASE_SECONDS, renewTime },
          };
          this.#lease = await client.create(Leases, lease);
          return true;
        }
      }
      this.#lease = await client.update(Leases, {
        ...this.#lease,
        // The first lease may be older than the Node.
        metadata: { ...this.#owner(), ...this.#lease.metadata },
        spec: { ...this.#lease.spec, holderIdentity: name, leaseDurationSeconds: LEASE_SECONDS, renewTime },
      });
      return true;
    } catch (error) {
      if (!isApiFailure(error)) throw error;
      this.#failed(error);
      return false;
    }
  }
}
