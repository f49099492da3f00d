// The result of the search inside the user's objects. It is plain data.
import type { FieldEdit } from '../../api/field-edit.ts';
import type { Json } from '../../lib/json.ts';
import { MINUTE, type Micros } from '../../sim/env.ts';
import type { Input } from '../../sim/session.ts';
import type { ProvedRun } from '../replay.ts';
import type { Goal } from './goal.ts';
import type { Safeguard } from './safeguards.ts';
import type { SourceLine } from './source-line.ts';

export interface ObjectName {
  readonly kind: string;
  readonly name: string;
  readonly namespace?: string | undefined;
}

export interface FieldChange {
  readonly action: 'remove' | 'restore' | 'replace';
  readonly object: ObjectName;
  readonly edit: FieldEdit;
  /** The user's value. Undefined: the user had dropped the field. */
  readonly before: Json | undefined;
  /** The command that wrote it. */
  readonly command: string;
  readonly at: Micros;
  readonly source: SourceLine | undefined;
  readonly safeguard: Safeguard | undefined;
}

export interface FieldSearch {
  readonly goal: Goal;
  /** The object of the goal, if it has one. */
  readonly subject: ObjectName | undefined;
  /** `recovers`: the unchanged run meets the goal soon afterwards. `limit`: the budget ended the search. */
  readonly outcome: 'found' | 'none' | 'limit' | 'recovers';
  /** They work only together. */
  readonly changes: readonly FieldChange[];
  /** From the last changed write until the goal was met. */
  readonly took: Micros;
  /** When the goal was met. */
  readonly until: Micros;
  /** Other objects that work only with the changes. */
  readonly cured: readonly ObjectName[];
  /** Replays without the quiet gaps aren't counted, here or in `tried`. */
  readonly replays: number;
  /** The objects whose fields were tried, each with the number of these fields. */
  readonly tried: readonly (ObjectName & { readonly fields: number })[];
}

const MAX_REPLAYS = 40;
const MAX_REPLAYED = 200 * MINUTE;
/** The unchanged run, a hint that the full run contradicts, two trials and their confirmation. */
const MIN_REPLAYS = 5;

/** Every replay starts from the beginning, so a longer run gets fewer. */
export const maxReplaysFor = ({ at }: Goal): number =>
  Math.max(MIN_REPLAYS, Math.min(MAX_REPLAYS, Math.floor(MAX_REPLAYED / at)));

export const withEditsInput = (run: ProvedRun, edits: readonly FieldEdit[]): ProvedRun => ({
  ...run,
  inputs: [editsInput(run.inputs, edits), ...run.inputs],
});

/** The input that makes the laptop apply the edits. It comes before all others. */
export function editsInput(inputs: readonly Input[], edits: readonly FieldEdit[]): Input {
  const text = JSON.stringify({ session: 0, kind: 'edits', edits });
  return { at: Math.max(0, (inputs[0]?.at ?? 0) - 1), kind: 'text', process: 'laptop/terminal', text };
}
