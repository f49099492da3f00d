// Who calls whom, as the traffic of a run shows it.
import type { Micros } from '../../sim/env.ts';

/** The id of the party that stands for the visitors, and for the laptop's browser and curl. */
export const VISITORS = 'visitors';
/** The id of a host on the internet is this prefix and its name. */
export const INTERNET = 'internet/';

export interface CallGraph {
  /** The two ends of every call, in the order of their first call. */
  readonly parties: readonly Party[];
  readonly calls: readonly Call[];
}

/**
 * One end of a call. A `service` stands for a Service without a workload behind it, and `internet` for a host outside
 * the cluster. An `ingress` or `gateway` includes the proxy that implements it.
 */
export interface Party {
  /** The etcd key of its object: a workload's top owner, or the Pod if it has none. Other parties have a name here. */
  readonly id: string;
  readonly kind: 'visitors' | 'ingress' | 'gateway' | 'workload' | 'service' | 'internet';
  readonly name: string;
  readonly namespace?: string;
  /** A caller uses the name of a Service that doesn't exist. */
  readonly isMissing?: true;
}

/** The traffic from one party to another. Its figures describe the last few seconds. */
export interface Call {
  readonly id: string;
  readonly from: string;
  readonly to: string;
  /** The etcd key of the Service that the caller addresses, if any. */
  readonly service?: string;
  /** Requests per second, or 0 once the traffic has stopped. */
  readonly rate: number;
  /** The typical time until the response. */
  readonly latency?: Micros;
  readonly trouble?: Trouble;
}

/** The most common way in which a call's requests go wrong. */
export interface Trouble {
  readonly kind: 'status' | 'timeout' | 'waiting' | 'refused' | 'reset' | 'blocked' | 'lookup' | 'slow';
  /** The share of the requests, from 0 to 1. */
  readonly share: number;
  /** 4xx or 5xx. */
  readonly status?: number;
  /** It was refused because the Service has no ready endpoints. */
  readonly noEndpoints?: true;
  /** How long the caller waited. */
  readonly after?: Micros;
  /** The id of one such request, for the target `request`. */
  readonly request?: string;
}

/** One request's use of a call. */
export interface PassedCall {
  /** The id of a `Call`. A request can pass a call several times. */
  readonly id: string;
  readonly began: Micros;
  /** Undefined: the caller is still waiting. */
  readonly ended: Micros | undefined;
  readonly failed: boolean;
}
