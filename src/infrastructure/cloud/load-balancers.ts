import type { LoadBalancer } from '../../api/protocols/cloud.ts';
import type { JsonObject } from '../../lib/json.ts';
import { SECOND, type Child, type Env, type Micros, type Rule } from '../../sim/env.ts';
import { Refusal, type Collection } from './api-server.ts';
import { Records } from './records.ts';

/** The cloud needs this time for a new load balancer, and to remove one. */
const CREATION: Micros = 5 * SECOND;

const RESTART: Micros = SECOND;

/** Public addresses of load balancers: 203.0.113.100 to 203.0.113.254. */
const NETWORK = '203.0.113.';
const FIRST = 100;
const LAST = 254;

/** Each load balancer is a process with an address of its own. It continues when the API does not work. */
export class LoadBalancers implements Collection {
  readonly #env: Env;
  readonly #records: Records<LoadBalancer>;
  readonly #processes = new Map<string, Child>();

  constructor(env: Env) {
    this.#env = env;
    this.#records = new Records(env, '/load-balancers/');
    for (const child of env.adopted) this.#keep(child);
    for (const balancer of this.list()) if (!this.#processes.has(processOf(balancer.name))) this.#start(balancer);
    if (this.list().length > 0) this.#protect();
  }

  list(): readonly LoadBalancer[] {
    return this.#records.list();
  }

  get(name: string): LoadBalancer | undefined {
    return this.#records.get(name);
  }

  async put(name: string, body: JsonObject): Promise<JsonObject> {
    if (this.get(name) === undefined) await this.#env.sleep(CREATION);
    const before = this.get(name);
    // The contract says what the body contains.
    const wanted = body as LoadBalancer;
    const balancer = { ...wanted, name, ip: this.#addressFor(before, wanted.ip) };
    await this.#records.put(name, balancer);
    if (before !== undefined && before.ip !== balancer.ip) this.#stop(before);
    if (before?.ip !== balancer.ip) this.#start(balancer);
    else this.#processes.get(processOf(name))?.input(JSON.stringify(balancer));
    this.#protect();
    return balancer;
  }

  async remove(name: string): Promise<void> {
    const balancer = this.get(name);
    if (balancer === undefined) return;
    await this.#env.sleep(CREATION);
    this.#stop(balancer);
    await this.#records.remove(name);
    this.#protect();
  }

  #stop({ name, ip }: LoadBalancer): void {
    this.#processes.get(processOf(name))?.kill('SIGKILL');
    this.#processes.delete(processOf(name));
    this.#env.net.releaseAddress(ip);
  }

  #start(balancer: LoadBalancer): void {
    const { name, ip } = balancer;
    this.#env.net.addAddress(ip);
    this.#keep(this.#env.exec({ program: 'cloud-load-balancer', name: processOf(name), args: { balancer }, ip }));
  }

  /** Starts it again if it ends although the load balancer exists. */
  #keep(child: Child): void {
    this.#processes.set(child.name, child);
    child.on({
      exit: () =>
        this.#env.after(RESTART, () => {
          const balancer = this.list().find(({ name }) => processOf(name) === child.name);
          if (balancer !== undefined && this.#processes.get(child.name) === child) this.#start(balancer);
        }),
    });
  }

  /** `wanted`: the address that the request contains. */
  #addressFor(before: LoadBalancer | undefined, wanted: string): string {
    if (before !== undefined && (wanted === '' || wanted === before.ip)) return before.ip;
    const all = Array.from({ length: LAST - FIRST + 1 }, (_, at) => `${NETWORK}${FIRST + at}`);
    const taken = new Set(this.list().map(({ ip }) => ip));
    const free = all.find((ip) => !taken.has(ip) && (wanted === '' || ip === wanted));
    if (free !== undefined) return free;
    throw new Refusal(
      409,
      wanted === '' ? 'no address is free' : `requested ip "${wanted}" is neither static nor assigned to the LB`,
    );
  }

  /** The cloud's firewall drops packets of clients that may not use a load balancer. */
  #protect(): void {
    const restricted = this.list().filter(({ sourceRanges }) => sourceRanges.length > 0);
    const rules = restricted.flatMap(({ ip, sourceRanges }): readonly Rule[] => [
      ...sourceRanges.map((source): Rule => ({ match: { destination: ip, source }, target: { kind: 'accept' } })),
      { match: { destination: ip }, target: { kind: 'drop' } },
    ]);
    this.#env.net.restore({ filter: { FORWARD: { policy: 'ACCEPT', rules } } });
  }
}

function processOf(name: string): string {
  return `load-balancer-${name}`;
}
