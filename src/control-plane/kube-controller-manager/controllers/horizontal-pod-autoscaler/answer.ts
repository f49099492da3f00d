import { formatQuantity } from '../../../../api/quantity.ts';
import type { CrossVersionObjectReference, MetricStatus, Pod } from '../../../../api/types.gen.ts';
import type { Client } from '../../../../client/client.ts';
import type { Micros } from '../../../../sim/env.ts';
import type { Calculation, Settings } from './calculator.ts';

export interface Target {
  readonly client: Client;
  readonly pods: readonly Pod[];
  readonly selector: string;
  readonly current: number;
  readonly now: Micros;
  readonly settings: Settings;
  /** The resource of a kind, with its group: `ingresses.networking.k8s.io`. */
  resourceOf(reference: CrossVersionObjectReference): Promise<string>;
}

/** A metric without a result: the reason and message of its event and condition, and the error of the whole. */
export interface Failure {
  readonly reason: string;
  readonly message: string;
  readonly error: string;
}

export interface MetricProposal extends Calculation {
  readonly metric: string;
  readonly status: MetricStatus;
}

export function milliText(value: number, format: 'binary' | 'decimal' = 'decimal'): string {
  return formatQuantity({ nanos: BigInt(value) * 1_000_000n, format });
}
