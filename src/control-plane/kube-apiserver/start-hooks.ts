import type { Env } from '../../sim/env.ts';
import { MINUTE } from '../../lib/time.ts';

/** Tasks that run once after the start, in the order of the readiness report. */
export const START_HOOKS = [
  'start-apiserver-admission-initializer',
  'generic-apiserver-start-informers',
  'priority-and-fairness-config-consumer',
  'priority-and-fairness-filter',
  'storage-object-count-tracker-hook',
  'start-apiextensions-informers',
  'start-apiextensions-controllers',
  'crd-informer-synced',
  'start-system-namespaces-controller',
  'start-cluster-authentication-info-controller',
  'start-kube-apiserver-identity-lease-controller',
  'start-kube-apiserver-identity-lease-garbage-collector',
  'start-legacy-token-tracking-controller',
  'start-service-ip-repair-controllers',
  'rbac/bootstrap-roles',
  'scheduling/bootstrap-system-priority-classes',
  'priority-and-fairness-config-producer',
  'bootstrap-controller',
  'start-kubernetes-service-cidr-controller',
  'aggregator-reload-proxy-client-cert',
  'start-kube-aggregator-informers',
  'apiservice-status-local-available-controller',
  'apiservice-status-remote-available-controller',
  'apiservice-registration-controller',
  'apiservice-wait-for-first-sync',
  'apiservice-discovery-controller',
  'kube-apiserver-autoregistration',
  'apiservice-openapi-controller',
  'apiservice-openapiv3-controller',
] as const;

export type StartHook = (typeof START_HOOKS)[number];

/** Longer than any request waits. */
const PATIENCE = MINUTE;

export class StartHooks {
  readonly #env: Env;
  readonly #pending = new Set<StartHook>(START_HOOKS);
  readonly #waiting = new Map<StartHook, Set<() => void>>();

  constructor(env: Env) {
    this.#env = env;
  }

  isPending(hook: StartHook): boolean {
    return this.#pending.has(hook);
  }

  done(hook: StartHook): void {
    if (!this.#pending.delete(hook)) return;
    const waiting = this.#waiting.get(hook) ?? [];
    this.#waiting.delete(hook);
    for (const go of waiting) go();
  }

  /** Resolves after the hook is done, or after a time-out. */
  async wait(hook: StartHook): Promise<void> {
    if (!this.isPending(hook)) return;
    const { promise, resolve } = this.#env.deferred<undefined>();
    const go = (): void => {
      cancel();
      this.#waiting.get(hook)?.delete(go);
      resolve(undefined);
    };
    const cancel = this.#env.after(PATIENCE, go);
    const waiting = this.#waiting.get(hook) ?? new Set();
    waiting.add(go);
    this.#waiting.set(hook, waiting);
    await promise;
  }
}
