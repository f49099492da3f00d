import type { ReactNode } from 'react';
import type { Explanation } from '../../graph/explanations/questions/index.ts';

/** The place under the steps of every answer. */
export function ProofSlot(_: { readonly explanation: Explanation }): ReactNode {
  return null;
}
