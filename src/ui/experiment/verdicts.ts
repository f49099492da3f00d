// A comparison of snapshot runs judges each workload, because it has no visitors to count.
import type { Snapshot } from '../../contracts/snapshot.ts';
import { AFTERMATH_SCOPE, waitText } from '../../explain/aftermath/summary.ts';
import { differenceText } from '../../explain/aftermath/difference.ts';
import { aftermathOf } from '../../observe/aftermath/index.ts';
import type { Aftermath } from '../../observe/aftermath/types.ts';
import type { Observed } from '../../observe/model/writes.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import type { Run } from '../session/run.ts';

/** Judging reads every Pod's history, which is too slow for each step of a skip. */
const CHECK_INTERVAL = 10 * SECOND;

/** An item for each column. Undefined: no fault has hit its nodes. */
export type Aftermaths = readonly (Aftermath | undefined)[];

export function aftermathIn({ options }: Run, { world, history }: Observed): Aftermath | undefined {
  const { epoch, topology } = options.recording ?? options;
  return aftermathOf({ world, history, epoch }, topology['snapshot'] as Snapshot | undefined);
}

/** Returns a test of whether all verdicts are final. */
export function whenSettled(runs: readonly Run[]): () => boolean {
  let checkedAt = -Infinity;
  return () => {
    const now = runs[0]?.trace.getState().live.status.now ?? 0;
    if (now - checkedAt < CHECK_INTERVAL) return false;
    checkedAt = now;
    return runs.every((run) => aftermathIn(run, run.trace.getState().live.model)?.settled !== false);
  };
}

/** The two sentences under the columns. */
export function footOf([a, b]: Aftermaths, now: Micros): { readonly verdict: string; readonly more: string } {
  if (a === undefined || b === undefined)
    return { verdict: 'Drag a fault onto a node of either cluster, and it happens in both.', more: AFTERMATH_SCOPE };
  const [wait] = [...a.waits, ...b.waits];
  if (wait !== undefined)
    return { verdict: 'The verdicts are not final yet.', more: `${waitText(wait, now)} ${AFTERMATH_SCOPE}` };
  return { verdict: differenceText(a, b), more: AFTERMATH_SCOPE };
}
