import type { Lease, LeaseSpec } from '../api/types.gen.ts';
import { formatMicroTime } from '../lib/time.ts';
import { choose } from '../sim/choices.ts';
import { SECOND } from '../sim/env.ts';
import type { Cancel, Env, Micros } from '../sim/env.ts';
import { RpcFailure } from '../sim/net/http.ts';
import { ApiError } from './client.ts';
import type { Client } from './client.ts';
import type { LeaderElectionOptions, RunLeaderElection } from './contract.ts';
import { logError, logInfo } from './klog.ts';
import { Leases } from './resources.ts';

/** Waits between attempts to acquire vary up to 1 + this many tenths of the retry period. */
const JITTER_TENTHS = 12;
/** A candidate lets a recorded holder go first for this time, which is longer than a wait between two attempts. */
const YIELD_TIME = 5 * SECOND;

/** Models client-go/tools/leaderelection with a Lease lock. */
export const runLeaderElection: RunLeaderElection = (env, client, options) => {
  const retryPeriod = options.retryPeriod ?? 2 * SECOND;
  const renewDeadline = options.renewDeadline ?? 10 * SECOND;
  const lock = createLock(env, client, options);
  const name = `${options.namespace}/${options.lease}`;
  const jitter = env.choices.random(`lease jitter ${name} ${env.host}`);

  env.spawn(async () => {
    logInfo(env, 'leaderelection.go:258', 'Attempting to acquire leader lease...', { lock: name });
    while (!(await lock.tryAcquireOrRenew())) {
      await env.sleep(retryPeriod + jitter.below(Math.floor((retryPeriod * JITTER_TENTHS) / 10)));
    }
    env.trace({ type: 'lease', lease: name, holder: options.identity, state: 'acquired' });
    record(options, lock.observed(), 'became leader');
    logInfo(env, 'leaderelection.go:272', 'Successfully acquired lease', { lock: name });
    options.onStartedLeading();
    await holdOn();
    const err = 'context deadline exceeded';
    logInfo(env, 'leaderelection.go:299', 'Failed to renew lease', { lock: name, err });
    env.trace({ type: 'lease', lease: name, holder: options.identity, state: 'lost' });
    record(options, lock.observed(), 'stopped leading');
    options.onStoppedLeading();
  });

  /** Resolves when no renewal has succeeded within the deadline. */
  async function holdOn(): Promise<void> {
    for (;;) {
      await env.sleep(retryPeriod);
      if (!(await renewWithin(renewDeadline))) return;
    }
  }

  function renewWithin(deadline: Micros): Promise<boolean> {
    const done = env.deferred<boolean>();
    let over = false;
    const cancel: Cancel = env.after(deadline, () => finish(false));
    function finish(renewed: boolean): void {
      if (over) return;
      over = true;
      cancel();
      done.resolve(renewed);
    }
    env.spawn(async () => {
      while (!over) {
        if (await lock.tryAcquireOrRenew()) return finish(true);
        await env.sleep(retryPeriod);
      }
    });
    return done.promise;
  }
};

interface Lock {
  /** False when another holds the lease or the API could not be asked. */
  tryAcquireOrRenew(): Promise<boolean>;
  observed(): Lease | undefined;
}

const FAILURES = {
  RENEW: ['leaderelection.go:445', 'Failed to update lease optimistically, falling back to slow path'],
  READ: ['leaderelection.go:452', 'Error retrieving lease lock'],
  CREATE: ['leaderelection.go:456', 'Error initially creating lease lock'],
  UPDATE: ['leaderelection.go:488', 'Failed to update lease'],
} as const;
type Step = keyof typeof FAILURES;

function createLock(env: Env, client: Client, options: LeaderElectionOptions): Lock {
  const { lease: name, namespace, identity } = options;
  const duration = options.leaseDuration ?? 15 * SECOND;
  let observed: Lease | undefined;
  /** By this host's monotonic clock: the holder's own times are never compared with ours. */
  let observedAt: Micros = 0;
  let reported = '';
  let yielding: { readonly subject: string; readonly until: Micros } | undefined;

  const holder = (): string => observed?.spec.holderIdentity ?? '';
  const stillHeld = (): boolean =>
    holder() !== '' && observedAt + (observed?.spec.leaseDurationSeconds ?? 0) * SECOND > env.uptime();

  function observe(lease: Lease): void {
    const changed = observed === undefined || JSON.stringify(observed.spec) !== JSON.stringify(lease.spec);
    observed = lease;
    if (changed) observedAt = env.uptime();
    if (holder() === reported) return;
    reported = holder();
    options.onNewLeader?.(reported);
  }

  function specAt(now: string, previous: LeaseSpec | undefined): LeaseSpec {
    const mine = previous?.holderIdentity === identity;
    return {
      ...previous,
      holderIdentity: identity,
      leaseDurationSeconds: Math.floor(duration / SECOND),
      acquireTime: (mine ? previous.acquireTime : undefined) ?? now,
      renewTime: now,
      leaseTransitions: previous === undefined ? 0 : (previous.leaseTransitions ?? 0) + (mine ? 0 : 1),
    };
  }

  /** Whether a recording gives the free lease to another machine. Only the control plane has a candidate on each of its machines. */
  function yields(free: Lease | undefined): boolean {
    const last = free?.spec.holderIdentity ?? '';
    if (namespace !== 'kube-system' || last === identity) return false;
    const subject = `lease ${name} ${free === undefined ? 0 : (free.spec.leaseTransitions ?? 0) + 1}`;
    if (yielding?.subject !== subject) yielding = { subject, until: env.uptime() + YIELD_TIME };
    const first = choose(env.choices, subject, env.host, (host) => !last.startsWith(`${host}_`));
    return first !== env.host && env.uptime() < yielding.until;
  }

  async function create(): Promise<void> {
    const spec = specAt(formatMicroTime(env.now()), undefined);
    observe(
      await client.create(Leases, {
        apiVersion: 'coordination.k8s.io/v1',
        kind: 'Lease',
        metadata: { name, namespace },
        spec,
      }),
    );
  }

  async function update(lease: Lease): Promise<void> {
    observe(await client.update(Leases, { ...lease, spec: specAt(formatMicroTime(env.now()), lease.spec) }));
  }

  /** A leader whose view is current renews without reading first. */
  async function renewFast(): Promise<boolean> {
    if (observed === undefined || holder() !== identity || !stillHeld()) return false;
    try {
      await update(observed);
      return true;
    } catch (error) {
      return failed('RENEW', error);
    }
  }

  async function readThenWrite(): Promise<boolean> {
    let step: Step = 'READ';
    try {
      const found = await read();
      if (found === undefined) {
        if (yields(undefined)) return false;
        step = 'CREATE';
        await create();
        return true;
      }
      observe(found);
      if (stillHeld() && holder() !== identity) return false;
      if (yields(found)) return false;
      step = 'UPDATE';
      await update(found);
      return true;
    } catch (error) {
      return failed(step, error);
    }
  }

  function failed(step: Step, error: unknown): false {
    if (!(error instanceof ApiError) && !(error instanceof RpcFailure)) throw error;
    const [source, message] = FAILURES[step];
    logError(env, source, message, error, { lock: `${namespace}/${name}` });
    return false;
  }

  async function read(): Promise<Lease | undefined> {
    try {
      return await client.get(Leases, name, namespace);
    } catch (error) {
      if (error instanceof ApiError && error.reason === 'NotFound') return undefined;
      throw error;
    }
  }

  return {
    tryAcquireOrRenew: async () => (await renewFast()) || (await readThenWrite()),
    observed: () => observed,
  };
}

function record(options: LeaderElectionOptions, lease: Lease | undefined, what: string): void {
  if (lease !== undefined) options.recorder?.event(lease, 'Normal', 'LeaderElection', `${options.identity} ${what}`);
}
