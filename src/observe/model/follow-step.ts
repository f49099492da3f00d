import type { Micros } from '../../sim/env.ts';
import type { Write } from './command-chains.ts';
import { kindText, parseObject, partsOfKey } from '../store/stored.ts';

export type Part =
  'laptop' | 'kubectl' | 'API server' | 'etcd' | 'controller' | 'scheduler' | 'kubelet' | 'runtime' | 'proxy';

/** One hop in the chain of a command. */
export interface FollowStep {
  /** It stays the same while later records add steps. */
  readonly key: string;
  readonly at: Micros;
  readonly part: Part;
  readonly says: string;
  /** The programs that act. Without a program, the whole machine. */
  readonly actors: readonly { readonly host: string; readonly program?: string }[];
  /** The machines that its messages cross. */
  readonly lines: readonly (readonly string[])[];
  /** The uid of the pod that it concerns. */
  readonly pod?: string;
  readonly bad?: boolean;
  /** The API server has refused the request, so nothing has changed for certain. */
  readonly isRefused?: boolean;
}

/** `Deployment web` */
export function objectText({ key, value, before }: Write): string {
  return `${kindText(key, parseObject(value ?? before, key))} ${partsOfKey(key).name}`;
}
