import { spanOf } from '../../../observe/selectors/shared-inputs.ts';
import { inputsWithout } from '../../../proof/actions.ts';
import { withNeededFormat } from '../../../recording/format.ts';
import type { Micros } from '../../../sim/env.ts';
import type { BranchId, Input, Recording } from '../../../sim/session.ts';

/** A wish for a new branch. */
export interface Wish {
  /** Everything before this time is as in the parent. Default: the first change, or else the moment that the page shows. */
  readonly at?: Micros;
  /** Default: the shown branch. */
  readonly from?: BranchId;
  /** The branch keeps the parent's later inputs, except those at these positions. Heals get the new numbers of their faults. */
  readonly without?: readonly number[];
  /** More inputs. */
  readonly inputs?: readonly Input[];
  /** The branch runs on at full speed until this time. Default: the parent's present if `without` is given. */
  readonly until?: Micros;
  readonly name?: string;
  /** The branch goes on when it has arrived. */
  readonly running?: boolean;
  /** The whole branch, which has already run in a comparison. */
  readonly recording?: Recording;
}

export interface Plan {
  readonly at: Micros;
  readonly recording: Recording;
}

/** The inputs of a new branch. `shown`: the moment of the parent that the page shows. */
export function planOf(parent: Recording, wish: Wish, shown: Micros): Plan {
  const { without, inputs: added = [], recording } = wish;
  if (recording !== undefined) return { at: spanOf(parent, recording).from, recording };
  const changes = [...(without ?? []).flatMap((i) => parent.inputs[i] ?? []), ...added].map(({ at }) => at);
  const at = Math.max(0, Math.min(parent.until, wish.at ?? (changes.length > 0 ? Infinity : shown), ...changes));
  const kept =
    without === undefined ? parent.inputs.filter((input) => input.at < at) : inputsWithout(parent.inputs, without);
  const inputs = [...kept, ...added].sort((a, b) => a.at - b.at);
  const end = wish.until ?? (without === undefined ? at : parent.until);
  const until = Math.max(at, end, ...added.map((input) => input.at + 1));
  const { story: _story, ...rest } = parent;
  return { at, recording: withNeededFormat({ ...rest, inputs, until, hash: '' }) };
}
