// Leader election with a Lease. It runs in the program's own event loop, so a program that hangs loses its Lease.
// Models client-go/tools/leaderelection with ReleaseOnCancel.
import { console } from '../console.ts';
import { process } from '../process.ts';
import { setTimeout } from '../timers.ts';
import { create, get, host, KubernetesError, update, type KubeObject } from './requests.ts';

const RETRY_PERIOD = 2000;
const MIN_LEASE_SECONDS = 5;
const MAX_LEASE_SECONDS = 3600;

interface LeadOptions {
  readonly namespace?: string;
  readonly leaseSeconds?: number;
}

const locks: Lock[] = [];
let isStopping = false;

const sleep = (time: number): Promise<void> => new Promise((resolve) => setTimeout(() => resolve(), time));

/** Resolves when this pod holds the Lease. The process ends if it cannot renew it, because another pod may lead then. */
export async function lead(name: string, options: LeadOptions = {}): Promise<void> {
  const { namespace = host.kubeIdentity().namespace, leaseSeconds = 15 } = options;
  if (!Number.isInteger(leaseSeconds) || leaseSeconds < MIN_LEASE_SECONDS || leaseSeconds > MAX_LEASE_SECONDS)
    throw new RangeError(`leaseSeconds must be a whole number from ${MIN_LEASE_SECONDS} to ${MAX_LEASE_SECONDS}`);
  const lock = new Lock(name, namespace, leaseSeconds);
  if (locks.push(lock) === 1) process.prependListener('SIGTERM', stepDown);
  while (isStopping || !(await lock.tryToHold())) await sleep(RETRY_PERIOD);
  console.error(`This pod leads now: it holds the Lease ${name}.`);

  const giveUp = (): void => {
    console.error(`This pod could not renew the Lease ${name}, so it ends.`);
    process.exit(1);
  };
  // The others wait for the whole duration, so this pod has ended before one of them leads.
  const deadline = setTimeout(giveUp, (leaseSeconds * 2000) / 3);
  void (async () => {
    for (await sleep(RETRY_PERIOD); !isStopping; await sleep(RETRY_PERIOD))
      if (await lock.tryToHold()) deadline.refresh();
      else if (lock.isHeldByOther()) giveUp();
  })();
}

/** A program with a listener of its own may go on working, so it keeps its Leases. */
function stepDown(): void {
  if (process.listenerCount('SIGTERM') > 1) return;
  isStopping = true;
  void Promise.all(locks.map((lock) => lock.release())).finally(() => process.exit(0));
}

class Lock {
  readonly #name: string;
  readonly #namespace: string;
  readonly #seconds: number;
  readonly #identity = host.kubeIdentity().pod;
  #lease: KubeObject | undefined;
  /** By this pod's monotonic clock. The holder's clock may differ. */
  #changedAt = 0;
  #lastLine = '';

  constructor(name: string, namespace: string, seconds: number) {
    this.#name = name;
    this.#namespace = namespace;
    this.#seconds = seconds;
  }

  isHeldByOther(): boolean {
    const seconds = Number(this.#lease?.spec?.['leaseDurationSeconds'] ?? 0);
    return ![this.#identity, ''].includes(this.#holder()) && process.uptime() < this.#changedAt + seconds;
  }

  /** Acquires or renews the Lease. Its resource version lets only one of several writers succeed. */
  async tryToHold(): Promise<boolean> {
    try {
      const lease = await get('Lease', this.#name, { namespace: this.#namespace });
      this.#observe(lease);
      if (this.isHeldByOther()) return this.#say(`This pod waits: ${this.#holder()} holds the Lease ${this.#name}.`);
      const metadata = { name: this.#name, namespace: this.#namespace };
      const next = { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata, ...lease, spec: this.#spec() };
      this.#observe(await (lease === undefined ? create(next) : update(next)));
      this.#lastLine = '';
      return true;
    } catch (error) {
      if (!(error instanceof KubernetesError)) throw error;
      return error.code === 409 ? false : this.#say(`The Lease ${this.#name} is out of reach: ${error.message}`);
    }
  }

  /** Another pod need not wait for the end of the duration then. */
  async release(): Promise<void> {
    if (this.#holder() !== this.#identity) return;
    const lease = await get('Lease', this.#name, { namespace: this.#namespace }).catch(() => undefined);
    if (lease?.spec?.['holderIdentity'] !== this.#identity) return;
    await update({ ...lease, spec: { ...lease.spec, holderIdentity: '' } }).catch(() => undefined);
  }

  #holder(): string {
    const holder = this.#lease?.spec?.['holderIdentity'];
    return typeof holder === 'string' ? holder : '';
  }

  #observe(lease: KubeObject | undefined): void {
    if (JSON.stringify(lease?.spec) !== JSON.stringify(this.#lease?.spec)) this.#changedAt = process.uptime();
    this.#lease = lease;
  }

  #spec(): Record<string, unknown> {
    const now = new Date().toISOString().replace('Z', '000Z');
    const old = this.#lease?.spec;
    const leaseTransitions = old === undefined ? 0 : Number(old['leaseTransitions'] ?? 0) + 1;
    const start = this.#holder() === this.#identity ? {} : { acquireTime: now, leaseTransitions };
    return { ...old, ...start, holderIdentity: this.#identity, leaseDurationSeconds: this.#seconds, renewTime: now };
  }

  /** Logs a line once. */
  #say(line: string): false {
    if (line !== this.#lastLine) console.error('%s', line);
    this.#lastLine = line;
    return false;
  }
}
