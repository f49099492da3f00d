import { must } from '../../lib/assert.ts';
import type { RegisterOperation } from './register-history.ts';

/** Replaces the last read of a register with an early result. */
export function withStaleRead(operations: readonly RegisterOperation[]): RegisterOperation[] {
  const reads = operations.filter(({ key, input, output }) => key === 0 && input.op === 'read' && output !== undefined);
  reads.sort((a, b) => a.called - b.called);
  const late = must(reads.at(-1));
  const early = must(reads.find(({ output }) => output !== '' && output !== late.output));
  return operations.map((operation) => (operation === late ? { ...operation, output: early.output } : operation));
}
