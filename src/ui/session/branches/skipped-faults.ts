import type { History } from '../../../observe/model/history.ts';
import { shownNames } from '../../../observe/model/shown-names.ts';
import { duration } from '../../../observe/selectors/time-text.ts';
import { listed } from '../../../observe/selectors/words.ts';
import { LOOKAHEAD, type Micros } from '../../../sim/env.ts';
import type { BranchId, Input } from '../../../sim/session.ts';

/** Names the faults among a branch's inputs that did not happen. Such a fault uses its number, but leaves no record. Empty: there are none. */
export function skippedFaults(id: BranchId, inputs: readonly Input[], { faults }: History, now: Micros): string {
  const recorded = new Set(faults.items.map((fault) => fault.id));
  const from = faults.dropped === 0 ? 0 : (faults.items[0]?.at ?? 0) + 1;
  const skipped = inputs
    .flatMap((input) => (input.kind === 'fault' && !/^\s*(heal|resize)\b/.test(input.command) ? input : []))
    .filter(({ at }, i) => at >= from && at + LOOKAHEAD < now && !recorded.has(String(i + 1)))
    .map(({ at, command }) => `“${shownNames(command)}” at ${duration(at)}`);
  if (skipped.length === 0) return '';
  return `${id} skipped ${listed(skipped, 3)}: the target does not exist there or is in a different state.`;
}
