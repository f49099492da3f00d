// Reserves an address by creating its IPAddress object. Models pkg/registry/core/service/ipallocator/cidrallocator.go.
import type { Env } from '../../../sim/env.ts';
import type { EtcdApi } from '../storage/etcd-client.ts';
import type { Cidr } from '../../../lib/ipv4.ts';
import { must } from '../../../lib/assert.ts';
import { formatTime } from '../../../lib/time.ts';
import { choose } from '../../../sim/choices.ts';
import { uidFrom } from '../uid.ts';
import { contains, formatIpv4, parseCidr, parseIpv4 } from '../../../lib/ipv4.ts';

const PREFIX = '/registry/ipaddresses/';
/** After this many random attempts, the range counts as full. */
const MAX_TRIES = 64;

export class AllocationError extends Error {
  override readonly name = 'AllocationError';
}

export interface Owner {
  readonly namespace: string;
  readonly name: string;
  /** Tells this Service from earlier ones with its name. */
  readonly subject: string;
}

export class IpAllocator {
  readonly #env: Env;
  readonly #etcd: EtcdApi;
  readonly #range: Cidr;
  readonly #moreRanges: () => readonly string[];

  /** `moreRanges`: those of ServiceCIDR objects. */
  constructor(env: Env, etcd: EtcdApi, cidr: string, moreRanges: () => readonly string[] = () => []) {
    this.#moreRanges = moreRanges;
    this.#env = env;
    this.#etcd = etcd;
    this.#range = must(parseCidr(cidr), `service-cluster-ip-range: ${cidr}`);
  }

  /** The address of the `kubernetes` Service. */
  get first(): string {
    return formatIpv4(this.#range.base + 1);
  }

  /** Reserves a given address. Throws AllocationError. */
  async take(ip: string, owner: Owner, dryRun: boolean): Promise<void> {
    const address = parseIpv4(ip);
    const range = address === undefined ? undefined : this.#ranges().find((each) => contains(each, address));
    if (range === undefined) throw new AllocationError('the provided network does not match the current range');
    if (address === range.base || address === range.base + range.size - 1) {
      throw new AllocationError('the provided IP is not in the valid range');
    }
    if (dryRun ? await this.#isTaken(ip) : !(await this.#claim(ip, owner))) {
      throw new AllocationError('provided IP is already allocated');
    }
  }

  /** Reserves a free address. It prefers the upper part, so that the lower one stays free for explicit requests. */
  async takeNext(owner: Owner, dryRun: boolean): Promise<string> {
    for (const range of this.#ranges()) {
      const ip = await this.#takeIn(range, owner, dryRun);
      if (ip !== undefined) return ip;
    }
    throw new AllocationError('range is full');
  }

  /** The range of the server's flag comes first. */
  #ranges(): readonly Cidr[] {
    const more = this.#moreRanges().flatMap((cidr) => parseCidr(cidr) ?? []);
    return [this.#range, ...more.filter(({ base }) => base !== this.#range.base)];
  }

  async #takeIn(range: Cidr, owner: Owner, dryRun: boolean): Promise<string | undefined> {
    const reserved = range.size < 32 ? 0 : Math.min(256, Math.max(16, Math.floor(range.size / 16)));
    const free = range.size - 2 - reserved;
    const { choices } = this.#env;
    const subject = `address ${owner.subject}`;
    const random = choices.random(subject);
    const tried = new Set<string>();
    const isValid = (ip: string): boolean => !tried.has(ip) && contains(range, parseIpv4(ip) ?? 0);
    for (let i = 0; i < MAX_TRIES && free > 0; i++) {
      const own = formatIpv4(range.base + 1 + reserved + random.below(free));
      if (dryRun) return own;
      const ip = choose(choices, subject, own, isValid);
      if (await this.#claim(ip, owner)) return ip;
      tried.add(ip);
    }
    return undefined;
  }

  async release(ip: string): Promise<void> {
    await this.#etcd.txn({ compare: [], success: [{ deleteRange: { key: PREFIX + ip } }], failure: [] });
  }

  async #isTaken(ip: string): Promise<boolean> {
    return (await this.#etcd.range({ key: PREFIX + ip, countOnly: true })).count > 0;
  }

  async #claim(ip: string, { namespace, name, subject }: Owner): Promise<boolean> {
    const key = PREFIX + ip;
    const object = {
      kind: 'IPAddress',
      apiVersion: 'networking.k8s.io/v1',
      metadata: {
        name: ip,
        uid: uidFrom(this.#env.choices.random(`uid ${ip} ${subject}`)),
        creationTimestamp: formatTime(this.#env.now()),
        labels: {
          'ipaddress.kubernetes.io/ip-family': 'IPv4',
          'ipaddress.kubernetes.io/managed-by': 'ipallocator.k8s.io',
        },
      },
      spec: { parentRef: { group: '', resource: 'services', namespace, name } },
    };
    const response = await this.#etcd.txn({
      compare: [{ key, target: 'MOD', result: 'EQUAL', value: 0 }],
      success: [{ put: { key, value: JSON.stringify(object) } }],
      failure: [],
    });
    return response.succeeded;
  }
}
