// The state from which the call graph is read. `fold-calls.ts` keeps it up to date.
import { SECOND, type Micros, type ProcessId } from '../../sim/env.ts';
import type { Trouble } from './call-graph.ts';

/** Entries are replaced and never changed, as in the rest of the world. */
export interface Traffic {
  /** By the call's id, in the order of their first request. */
  readonly tallies: Map<string, Tally>;
  /** The connections that are open or opening, by id. */
  readonly links: Map<string, Link>;
  /** Requests from outside by their cause. Load balancers and tunnels pass them on, so only a later connection tells where they go. */
  readonly entries: Map<string, Entry>;
  /** The requests that the proxies of Ingresses and Gateways are handling, by `process cause`. */
  readonly proxied: Map<string, Entry>;
  /** The name on the internet that each process has looked up last. */
  readonly hosts: Map<ProcessId, string>;
  sweptAt: Micros;
}

export type Failure = Pick<Trouble, 'kind' | 'status' | 'noEndpoints'>;

/** Where a request goes, as far as that is known. */
export interface Way {
  /** A party's id. Undefined: the request has not been routed to a Pod. */
  readonly to?: string | undefined;
  readonly service?: string | undefined;
  /** What has stopped it. Its caller may go on waiting. */
  readonly failure?: Failure | undefined;
}

export interface Entry extends Way {
  readonly at: Micros;
  /** Only known for visitors and the browser. */
  readonly url?: string | undefined;
  /** A load balancer passes a response on without its label. */
  readonly status?: number | undefined;
  /** The proxy has called a backend for it. */
  readonly isForwarded?: boolean;
}

export interface Link extends Way {
  readonly client: ProcessId;
  /** Undefined until the connection opens. */
  readonly server: ProcessId | undefined;
  /** A party's id. Undefined: the client only passes on a request from outside. */
  readonly from: string | undefined;
  /** The server is the proxy of `to` itself, rather than a load balancer before it. */
  readonly isAtProxy: boolean;
  readonly began: Micros;
  readonly cause: string | undefined;
  /** How long it took to open. The first request counts this time as its own, and clears it. */
  readonly handshake: Micros | undefined;
  /** The number of the last packet in each direction, because stalled packets are recorded again. */
  readonly sent: number;
  readonly received: number;
  readonly pending: readonly Pending[];
}

export interface Pending {
  readonly began: Micros;
  readonly cause: string | undefined;
  /** The client has sent plain data, which may not need a response. */
  readonly isRaw?: boolean;
  /** A delayed response is on its way, and the caller may still give up before it arrives. */
  readonly response?: { readonly arrives: Micros; readonly status: number | undefined };
}

/** One request of a call, after it has ended. */
export interface Outcome {
  readonly from: string;
  readonly to: string;
  readonly service: string | undefined;
  readonly began: Micros;
  readonly ended: Micros;
  readonly failure: Failure | undefined;
  /** The id for the target `request`. */
  readonly request: string | undefined;
}

export interface Tally extends Pick<Outcome, 'from' | 'to' | 'service'> {
  readonly hasResponded: boolean;
  /** The newest seconds in which its ended requests began, and those in which they ended. Oldest first. */
  readonly starts: readonly Starts[];
  readonly results: readonly Results[];
}

export interface Starts {
  readonly count: number;
  /** The last start within this second. */
  readonly at: Micros;
}

export interface Results {
  /** The last end within this second. */
  readonly at: Micros;
  readonly count: number;
  readonly responses: number;
  /** The sum of the responses' latencies. */
  readonly took: Micros;
  readonly troubles: readonly TroubleCount[];
}

export interface TroubleCount extends Failure {
  readonly count: number;
  /** The sum of their times. */
  readonly took: Micros;
  readonly request: string | undefined;
}

const KEPT_SECONDS = 32;

export const callId = (from: string, to: string): string => `${from} ${to}`;

const isSameFailure = (a: Failure, b: Failure): boolean =>
  a.kind === b.kind && a.status === b.status && a.noEndpoints === b.noEndpoints;

const secondOf = (at: Micros): number => Math.floor(at / SECOND);

export function createTraffic(): Traffic {
  return { tallies: new Map(), links: new Map(), entries: new Map(), proxied: new Map(), hosts: new Map(), sweptAt: 0 };
}

export function copyTraffic({ tallies, links, entries, proxied, hosts, sweptAt }: Traffic): Traffic {
  return {
    tallies: new Map(tallies),
    links: new Map(links),
    entries: new Map(entries),
    proxied: new Map(proxied),
    hosts: new Map(hosts),
    sweptAt,
  };
}

export function withStart(starts: readonly Starts[], at: Micros): Starts[] {
  return withSecond(starts, at, (before) => ({ count: (before?.count ?? 0) + 1, at: Math.max(at, before?.at ?? 0) }));
}

export function withOutcome(tally: Tally | undefined, outcome: Outcome): Tally {
  const { from, to, service = tally?.service, began, ended, failure, request } = outcome;
  const took = ended - began;
  const hasResponse = failure === undefined || failure.kind === 'status' || failure.kind === 'slow';
  const results = withSecond(tally?.results ?? [], ended, (before) => ({
    at: Math.max(ended, before?.at ?? 0),
    count: (before?.count ?? 0) + 1,
    responses: (before?.responses ?? 0) + Number(hasResponse),
    took: (before?.took ?? 0) + (hasResponse ? took : 0),
    troubles: withTrouble(before?.troubles ?? [], failure && { ...failure, count: 1, took, request }),
  }));
  const hasResponded = hasResponse || tally?.hasResponded === true;
  return { from, to, service, hasResponded, starts: withStart(tally?.starts ?? [], began), results };
}

/** Adds a count to the one of the same failure, which then names the newer request. */
export function withTrouble(counts: readonly TroubleCount[], more: TroubleCount | undefined): readonly TroubleCount[] {
  if (more === undefined) return counts;
  const same = counts.find((other) => isSameFailure(other, more));
  if (same === undefined) return [...counts, more];
  const sum = { ...more, count: same.count + more.count, took: same.took + more.took };
  return counts.map((other) => (other === same ? sum : other));
}

function withSecond<T extends { readonly at: Micros }>(
  seconds: readonly T[],
  at: Micros,
  update: (before: T | undefined) => T,
): T[] {
  const copy = [...seconds];
  const index = copy.findLastIndex((second) => secondOf(second.at) <= secondOf(at));
  const found = copy[index];
  if (found !== undefined && secondOf(found.at) === secondOf(at)) copy[index] = update(found);
  else copy.splice(index + 1, 0, update(undefined));
  if (copy.length > KEPT_SECONDS) copy.shift();
  return copy;
}
