// The CPU and the memory of requests. docs/design/simulation.md has the sources of the costs.
import { MILLISECOND, SECOND, type Env, type Micros } from '../../sim/env.ts';
import { CORES } from '../../sim/hardware.ts';
import { computeRequest, type RequestCost } from '../../sim/request-cost.ts';
import type { RequestContext } from './context.ts';

const READ: Micros = 1_000;
const WRITE: Micros = 4_500;
const PER_SENT_OBJECT: Micros = 50;
const PER_DECODED_OBJECT: Micros = 90;
const PER_SENT_BYTE = { json: 0.009, yaml: 0.25 };
const PER_RECEIVED_BYTE = 0.055;
const REQUEST_MEMORY = 400 * 1024;

/** Clients may be this much work ahead of the cores before answers wait. */
const BURST: Micros = 100 * MILLISECOND;
/** The cluster's own components limit their rates. Their bursts, such as a boot, do not count. */
const COMPONENT = /^system:(?:kube-|cloud-|node:|bootstrap:|serviceaccount:kube-system:)/;
/** The image's idle use includes the routine of a quiet cluster: this share of a core, in bursts of this size. */
const ROUTINE = { cores: 0.04, burst: 2 * SECOND };
/** One thread catches up with further work in pieces. Work above `most` takes all cores. */
const DEBT = { piece: 100 * MILLISECOND, most: 5 * SECOND };

/** A server with spare CPU answers at once and computes afterwards. A busy one computes first, while the request has its seats. */
export class Work {
  readonly #env: Env;
  #at: Micros = 0;
  #ahead: Micros = 0;
  /** Work for earlier answers. */
  #debt: Micros = 0;
  #isPaying = false;
  #waiting = 0;

  constructor(env: Env) {
    this.#env = env;
  }

  answer(ctx: RequestContext, bytes: number, send: () => void): void {
    const cost = costOf(ctx, bytes);
    this.#passTime();
    const ahead = this.#ahead + (COMPONENT.test(ctx.user.name) ? 0 : cost.cpu);
    if (this.#waiting === 0 && ahead <= BURST && !this.#env.resources.isShort()) {
      this.#ahead = ahead;
      this.#owe(cost.cpu);
      return send();
    }
    this.#waiting++;
    computeRequest(this.#env, cost, () => {
      this.#passTime();
      this.#waiting--;
      send();
    });
  }

  /** The events of a watch never wait, but they take CPU from requests. */
  event(bytes: number): void {
    this.#owe(PER_SENT_OBJECT + bytes * PER_SENT_BYTE.json);
  }

  #passTime(): void {
    const time = this.#env.uptime() - this.#at;
    this.#at += time;
    this.#debt = Math.max(0, this.#debt - time * ROUTINE.cores);
    if (this.#waiting === 0) this.#ahead = Math.max(0, this.#ahead - time * CORES);
  }

  #owe(cpu: Micros): void {
    const { resources } = this.#env;
    if (this.#debt >= DEBT.most) resources.spend(Math.round(cpu));
    else this.#debt += cpu;
    if (this.#isPaying || this.#debt < ROUTINE.burst + DEBT.piece) return;
    this.#isPaying = true;
    this.#debt -= DEBT.piece;
    resources.compute(DEBT.piece, undefined, () => {
      this.#isPaying = false;
      this.#owe(0);
    });
  }
}

function costOf({ exchange: { request }, accepted, listed }: RequestContext, bytes: number): RequestCost {
  const { sent = 0, decoded = 0, decodedBytes = 0 } = listed ?? {};
  const cpu =
    (request.method === 'GET' ? READ : WRITE) +
    request.body.length * PER_RECEIVED_BYTE +
    sent * PER_SENT_OBJECT +
    decoded * PER_DECODED_OBJECT +
    bytes * PER_SENT_BYTE[accepted.encoding];
  // Models StreamingCollectionEncodingToJSON: the server encodes one item at a time. Tables have no items.
  const isStreamed =
    listed !== undefined && accepted.encoding === 'json' && !accepted.pretty && accepted.form !== 'table';
  const memory = REQUEST_MEMORY + request.body.length + decodedBytes + (isStreamed ? 0 : bytes);
  return { cpu: Math.round(cpu), memory, threads: CORES };
}
