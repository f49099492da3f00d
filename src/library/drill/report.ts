import type { FixOutcome } from '../../drill/report/sections.ts';
import { reasonText, summaryOf, titleOf } from '../../drill/report/summary.ts';
import { FAILURE_NAMES, type DrillResult, type FailureName } from '../../drill/result.ts';
import { allCells, drillStatus } from '../../drill/status.ts';
import type { DrillFix, DrillReport, DrillVerdict } from '../types.ts';

export const SURVIVED = { passed: true, failed: false, 'not-judged': null };

/** The public form of a result. After an obstacle, each failure gives it as its reason. */
export function drillReportOf(
  result: DrillResult,
  only: readonly FailureName[] = FAILURE_NAMES,
  strict = false,
  fix?: FixOutcome,
): DrillReport {
  const { name, setting, obstacle, workloads, unjudged, unusedAccepts } = result;
  const verdict = verdictOf(result, strict);
  const rows: DrillResult['failures'] =
    obstacle === undefined
      ? result.failures
      : only.map((name) => ({ name, survived: null, outcome: obstacle.reason, cells: [], entries: [], proposals: [] }));
  return {
    name,
    survived: SURVIVED[verdict.status],
    ...verdict,
    ...(obstacle && {
      cells: only.flatMap((failure) =>
        workloads.map(({ id, file, line }) => ({
          workload: id,
          failure,
          status: 'not-judged' as const,
          outcome: obstacle.reason,
          file,
          line,
          seconds: 0,
        })),
      ),
    }),
    workloads,
    unjudged,
    unusedAccepts,
    failures: rows.map((row) => ({
      name: row.name,
      survived: row.survived,
      reason: reasonText(row),
      ...(row.target === undefined ? {} : { target: row.target }),
      entries: row.entries.map(({ outcome, ...entry }) => ({ ...entry, reason: outcome })),
      proposals: row.proposals.map(({ files: _, ...proposal }) => proposal),
      ...(row.recording && { recording: JSON.stringify(row.recording) }),
    })),
    assumptions: [setting, ...result.assumptions.map(({ text }) => text)].filter(Boolean),
    ...(fix && { fix: fixReportOf(fix, strict) }),
  };
}

function verdictOf(result: DrillResult, strict: boolean): DrillVerdict {
  const status = drillStatus(result, strict);
  const missing = status === 'not-judged' ? ` ${summaryOf(result)}` : '';
  return {
    status,
    reason: result.obstacle?.reason ?? `${titleOf(result, strict)}.${missing}`,
    cells: allCells(result).map(
      ({ workload, failure, status, outcome, cause, accepted, target, file, line, seconds }) => ({
        workload,
        failure,
        status,
        outcome,
        ...(cause !== undefined && { cause }),
        ...(accepted !== undefined && { accepted }),
        ...(target !== undefined && { target }),
        file,
        line,
        seconds,
      }),
    ),
    warnings: result.warnings,
  };
}

function fixReportOf({ before, after, files: _, ...fix }: FixOutcome, strict: boolean): DrillFix {
  return { ...fix, before: verdictOf(before, strict), after: verdictOf(after, strict) };
}
