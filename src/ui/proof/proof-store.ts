import { create } from 'zustand';
import type { Named } from '../../proof/actions.ts';
import type { Effect } from '../../proof/effect.ts';
import type { Progress, Proof } from '../../proof/proof.ts';
import type { Step } from '../../explain/why.ts';
import type { Run } from '../session/run.ts';
import type { Target } from '../../observe/model/target.ts';

export interface ProofRequest {
  readonly run: Run;
  readonly effect: Effect;
  /** The one action to try. Default: all actions. */
  readonly only?: Named | undefined;
  /** The recorded chain for the report. Default: that of the answer about `target`. */
  readonly steps?: readonly Step[] | undefined;
  readonly target?: Target | undefined;
}

export type ProofStatus =
  | { readonly kind: 'running'; readonly progress?: Progress }
  | { readonly kind: 'done'; readonly proof: Proof; readonly steps: readonly Step[] }
  | { readonly kind: 'cancelled' }
  | { readonly kind: 'failed'; readonly error: string };

/** The page has one proof at a time. It outlasts a change of the selection and of the branch. */
export interface ProofState {
  readonly request?: ProofRequest | undefined;
  readonly status: ProofStatus;
  /** The card shows only its first line. */
  readonly isFolded: boolean;
}

export const useProof = create<ProofState>()(() => ({ status: { kind: 'running' }, isFolded: false }));

/** The card starts the worker. */
export function openProof(request: ProofRequest): void {
  useProof.setState({ request, status: { kind: 'running' }, isFolded: false });
}
