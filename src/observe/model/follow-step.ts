import type { Micros } from '../../sim/env.ts';
import type { PassedCall } from './call-graph.ts';
import type { Write } from './command-chains.ts';
import type { Inside } from './cutaways.ts';
import { kindText, parseObject, partsOfKey } from '../store/stored.ts';

export type Part =
  | 'laptop'
  | 'kubectl'
  | 'API server'
  | 'etcd'
  | 'controller'
  | 'scheduler'
  | 'kubelet'
  | 'runtime'
  | 'proxy'
  | 'DNS'
  | 'connection'
  | 'iptables'
  | 'result';

/** Something on the map: a Pod by its uid, a component, or else the whole machine. */
export interface Actor {
  readonly host: string;
  readonly program?: string;
  readonly pod?: string;
}

export interface Arrow {
  readonly from: Actor;
  readonly to: Actor;
  readonly label?: string;
  readonly failed?: boolean;
}

/** What the map highlights. */
export interface Highlight {
  readonly actors: readonly Actor[];
  /** Messages from one actor straight to another. */
  readonly arrows?: readonly Arrow[];
  /** Without arrows: the machines that messages cross, drawn along the links. */
  readonly lines?: readonly (readonly string[])[];
  /** The uid of the Pod that it concerns. */
  readonly pod?: string;
  readonly part?: Part;
  readonly bad?: boolean;
}

export const apiServerOn = (host: string): Actor => ({ host, program: 'kube-apiserver' });

/** One hop in the chain of a command or a request. */
export interface FollowStep extends Highlight {
  /** It stays the same while later records add steps. */
  readonly key: string;
  readonly at: Micros;
  readonly part: Part;
  readonly says: string;
  /** A few words for the map's trail, such as `chose worker-1`. Steps without them stay off the trail. */
  readonly did?: string | undefined;
  /** The same step in its component's cutaway. */
  readonly inside?: Inside | undefined;
  /** In Calls: the calls that the request has passed so far, and a name for this one. */
  readonly calls?: readonly PassedCall[];
  readonly label?: string;
  /** The API server has refused the request, so nothing has changed for certain. */
  readonly isRefused?: boolean;
}

/** `Deployment web` */
export function objectText({ key, value, before }: Write): string {
  return `${kindText(key, parseObject(value ?? before, key))} ${partsOfKey(key).name}`;
}
