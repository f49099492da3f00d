import { assumptionsOf } from '../../drill/snapshot/reports.ts';
import { TRIAL_FAILURES, trialsStatus, worstFirst, type TrialsResult } from '../../drill/snapshot/result.ts';
import { trialsSummary, trialsTitle } from '../../drill/snapshot/words.ts';
import { AFTERMATH_SCOPE } from '../../explain/aftermath/summary.ts';
import { readSnapshotOption } from '../read-snapshot.ts';
import type { SnapshotDrillOptions, SnapshotDrillReport } from '../types.ts';
import { SURVIVED } from './report.ts';

export async function drillSnapshot(options: SnapshotDrillOptions): Promise<SnapshotDrillReport> {
  const { snapshot, only = TRIAL_FAILURES, seed = 1, strict, jobs, signal, ...rest } = options;
  const [unknown] = Object.keys(rest);
  if (unknown !== undefined)
    throw new Error(`unknown option ${unknown}: with snapshot, drill takes only, seed, strict, jobs and signal`);
  if (only.length === 0 || only.some((name) => !TRIAL_FAILURES.includes(name)))
    throw new Error(`only must list some of ${TRIAL_FAILURES.join(', ')}`);
  if (!Number.isSafeInteger(seed) || seed < 0) throw new Error(`seed must be a whole number: got ${seed}`);
  const input = { name: 'The cluster', topology: await readSnapshotOption(snapshot), only, seed };
  const { trialsInThreads } = await import('./threads.ts');
  return snapshotReportOf(await trialsInThreads(input, { jobs, cancel: signal }), strict);
}

export function snapshotReportOf(result: TrialsResult, strict = false): SnapshotDrillReport {
  const status = trialsStatus(result, strict);
  return {
    name: result.name,
    survived: SURVIVED[status],
    status,
    reason: result.obstacle ?? `${trialsTitle(result, strict)}. ${trialsSummary(result)} ${AFTERMATH_SCOPE}`,
    faults: worstFirst(result.trials).map(({ run: _run, severity: _severity, ...trial }) => trial),
    assumptions: assumptionsOf(result),
  };
}
