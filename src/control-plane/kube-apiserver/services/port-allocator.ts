// Stores all reserved node ports in one bitmap and changes it by compare and swap. Models pkg/registry/core/service/portallocator and its
// storage.
import type { Env, Random } from '../../../sim/env.ts';
import type { KeyValue } from '../../../api/protocols/etcd.ts';
import type { EtcdApi } from '../storage/etcd-client.ts';
import { decodeBase64, encodeBase64 } from '../../../lib/base64.ts';
import { isObject } from '../../../lib/json.ts';
import { choose } from '../../../sim/choices.ts';
import { AllocationError, type Owner } from './ip-allocator.ts';

const KEY = '/registry/ranges/servicenodeports';

export class PortAllocator {
  readonly #env: Env;
  readonly #etcd: EtcdApi;
  readonly #from: number;
  readonly #size: number;

  constructor(env: Env, etcd: EtcdApi, range: { readonly from: number; readonly to: number }) {
    this.#env = env;
    this.#etcd = etcd;
    this.#from = range.from;
    this.#size = range.to - range.from + 1;
  }

  async take(port: number, dryRun: boolean): Promise<void> {
    if (port < this.#from || port >= this.#from + this.#size) {
      // Upstream's dry run only checks that the port isn't taken.
      if (dryRun) return;
      throw new AllocationError(
        `provided port is not in the valid range. The range of valid ports is ${this.#from}-${this.#from + this.#size - 1}`,
      );
    }
    await this.#change((bits) => {
      if (has(bits, port - this.#from)) throw new AllocationError('provided port is already allocated');
      if (dryRun) return false;
      set(bits, port - this.#from, true);
      return true;
    });
  }

  /** Reserves a free port. It prefers the upper part, so that the lower one stays free for explicit requests. */
  async takeNext(owner: Owner, field: string): Promise<number> {
    const { choices } = this.#env;
    const subject = `port ${owner.subject} ${field}`;
    let taken = 0;
    await this.#change((bits) => {
      const reserved = Math.min(128, this.#size, Math.max(16, Math.floor(this.#size / 32)));
      const random = choices.random(subject);
      const offset = freeFrom(bits, reserved, this.#size, random) ?? freeFrom(bits, 0, reserved, random);
      if (offset === undefined) throw new AllocationError('range is full');
      taken = this.#from + offset;
      const isFree = (port: string): boolean => {
        const index = Number(port) - this.#from;
        return Number.isInteger(index) && index >= 0 && index < this.#size && !has(bits, index);
      };
      taken = Number(choose(choices, subject, String(taken), isFree));
      set(bits, taken - this.#from, true);
      return true;
    });
    return taken;
  }

  async release(port: number): Promise<void> {
    await this.#change((bits) => {
      if (!has(bits, port - this.#from)) return false;
      set(bits, port - this.#from, false);
      return true;
    });
  }

  /** Makes the bitmap match the Services at start, because a crash between the two writes may have left a difference. */
  async repair(used: () => Promise<readonly number[]>): Promise<void> {
    const ports = await used();
    await this.#change((bits) => {
      const before = encodeBase64(bits);
      for (const port of ports)
        if (port >= this.#from && port < this.#from + this.#size) set(bits, port - this.#from, true);
      return encodeBase64(bits) !== before;
    });
  }

  /** `change` edits the bitmap and returns whether to write it. Retries after a conflict with another API server. */
  async #change(change: (bits: Uint8Array) => boolean): Promise<void> {
    for (;;) {
      const { kvs } = await this.#etcd.range({ key: KEY });
      const current = kvs[0];
      const bits = this.#bitsOf(current);
      if (!change(bits)) return;
      const response = await this.#etcd.txn({
        compare: [{ key: KEY, target: 'MOD', result: 'EQUAL', value: current?.modRevision ?? 0 }],
        success: [{ put: { key: KEY, value: this.#encode(bits) } }],
        failure: [],
      });
      if (response.succeeded) return;
    }
  }

  #bitsOf(kv: KeyValue | undefined): Uint8Array {
    const bits = new Uint8Array(Math.ceil(this.#size / 8));
    const value: unknown = kv === undefined ? undefined : JSON.parse(kv.value);
    const data = isObject(value) ? value['data'] : undefined;
    if (typeof data === 'string') bits.set(decodeBase64(data).subarray(0, bits.length));
    return bits;
  }

  #encode(bits: Uint8Array): string {
    return JSON.stringify({
      kind: 'RangeAllocation',
      apiVersion: 'v1',
      metadata: {},
      range: `${this.#from}-${this.#from + this.#size - 1}`,
      data: encodeBase64(bits),
    });
  }
}

function has(bits: Uint8Array, index: number): boolean {
  return (((bits[index >> 3] ?? 0) >> (index & 7)) & 1) === 1;
}

function set(bits: Uint8Array, index: number, on: boolean): void {
  const mask = 1 << (index & 7);
  const byte = bits[index >> 3] ?? 0;
  bits[index >> 3] = on ? byte | mask : byte & ~mask;
}

/** The first free place in [from, to) after a random start. */
function freeFrom(bits: Uint8Array, from: number, to: number, random: Random): number | undefined {
  const size = to - from;
  const start = random.below(size);
  for (let i = 0; i < size; i++) {
    const index = from + ((start + i) % size);
    if (!has(bits, index)) return index;
  }
  return undefined;
}
