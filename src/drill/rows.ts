// Joins the runs of a drill into the matrix of workloads by failures.
import { sortBy, sortedStrings } from '../lib/order.ts';
import { listed } from '../observe/selectors/words.ts';
import type { Application } from './application/application.ts';
import { objectText } from './application/assumptions.ts';
import { locate } from './application/locations.ts';
import { isAbout, type WorkloadName } from './causes/finding.ts';
import { locationOf } from './causes/location.ts';
import { findingText } from './causes/text.ts';
import { unjudged, worstOf, type CellVerdict, type DrillPlan, type RunVerdict, type Verdict } from './job-data.ts';
import { downtimeText } from './outcome.ts';
import { proposalsFor } from './proposals/proposals.ts';
import {
  FAILURE_NAMES,
  type CellStatus,
  type DrillCell,
  type DrillWarning,
  type FailureName,
  type FailureResult,
  type WorkloadRow,
} from './result.ts';

function idOf({ kind, namespace, name }: WorkloadName, all: readonly WorkloadName[]): string {
  const namesakes = all.filter((other) => other.name === name);
  if (namesakes.length === 1) return name;
  const isUnique = namesakes.filter((other) => other.namespace === namespace).length === 1;
  return isUnique ? `${namespace}/${name}` : `${kind}/${namespace}/${name}`;
}

export function workloadRows({ files, workloads }: Application): WorkloadRow[] {
  return workloads.map((workload) => {
    const { kind, namespace, name } = workload;
    return { id: idOf(workload, workloads), kind, namespace, name, ...locate(files, workload) };
  });
}

export function rowOfRuns(name: FailureName, runs: readonly RunVerdict[], plan: DrillPlan): FailureResult {
  const { application, plans } = plan;
  const worst = worstOf(runs) ?? unjudged(String(plans[name]));
  const {
    survived,
    outcome,
    findings: [main],
  } = worst;
  const verdicts = runs.flatMap(({ entries }) => entries);
  const entries = sortedStrings(new Set(verdicts.map((verdict) => verdict.name)))
    .flatMap((entry) => worstOf(verdicts.filter((verdict) => verdict.name === entry)) ?? [])
    .map(({ severity: _severity, findings: _findings, ...entry }) => entry);
  const cells = cellsOf(name, runs, plan);
  return {
    name,
    survived,
    outcome,
    ...evidenceOf(worst),
    ...(main && { cause: findingText(main, application.workloads.length > 1) }),
    entries,
    cells,
    proposals: proposalsFor(name, [...new Set(cells.flatMap(({ findings }) => findings))], application),
  };
}

function evidenceOf({ target, strip, recording, failedAt = 0 }: CellVerdict | RunVerdict) {
  return {
    ...(target !== undefined && { target }),
    ...(strip && { strip }),
    ...(recording && { recording, failedAt }),
  };
}

function statusOf({ survived, exempt }: Verdict): CellStatus {
  if (survived === null) return exempt ? 'not-applicable' : 'not-judged';
  return survived ? 'passed' : 'failed';
}

function cellsOf(
  failure: FailureName,
  runs: readonly RunVerdict[],
  { application, plans, untested }: DrillPlan,
): DrillCell[] {
  const { workloads } = application;
  const plan = plans[failure];
  return workloads.map((workload, index) => {
    const blank = (outcome: string): CellVerdict => ({ ...unjudged(outcome), workload: index, seconds: 0 });
    const notApplicable = (outcome: string): CellVerdict => ({ ...blank(outcome), exempt: true });
    const verdicts =
      typeof plan === 'string'
        ? [notApplicable(plan)]
        : runs.flatMap((run, i) => {
            if (run.cells !== undefined) return run.cells.filter((cell) => cell.workload === index);
            return plan[i]?.covers?.includes(index) === false ? [] : { ...blank(run.outcome), ...evidenceOf(run) };
          });
    if (failure.endsWith('rollout') && !workload.newVersion)
      verdicts.push(notApplicable('It has no automatic rollouts.'));
    if (untested[index] === 'no-pods') verdicts.unshift(notApplicable('It runs no Pods.'));
    if (untested[index] === 'unreachable' && !application.settings.skip.includes(failure))
      verdicts.push(blank('The drill could not send requests to it through its Service.'));
    const worst = worstOf(verdicts) ?? blank('No run affected its Pods.');
    const {
      survived,
      outcome,
      seconds,
      severity,
      findings: [main],
    } = worst;
    const failed = [worst, ...verdicts].filter((verdict) => verdict.survived === false);
    return {
      workload: idOf(workload, workloads),
      failure,
      status: statusOf(worst),
      outcome,
      ...(main && { cause: findingText(main, !isAbout(main, workload)) }),
      ...locationOf(application, workload, survived === false ? main : undefined),
      seconds,
      severity,
      findings: [...new Set(failed.flatMap(({ findings }) => findings))],
      ...evidenceOf(worst),
    };
  });
}

export function downtimeWarnings(
  runs: ReadonlyMap<FailureName, readonly RunVerdict[]>,
  { application, untested }: DrillPlan,
): DrillWarning[] {
  return application.workloads.flatMap((workload, index) => {
    const times = FAILURE_NAMES.flatMap((failure) => {
      const own = (runs.get(failure) ?? [])
        .flatMap(({ cells = [] }) => cells)
        .filter((cell) => cell.workload === index);
      const [longest] = sortBy(
        own.flatMap(({ downtime }) => downtime ?? []),
        ({ length }) => -length,
      );
      return longest ? `${failure} (${downtimeText(longest)})` : [];
    });
    if (times.length === 0 || untested[index] !== undefined) return [];
    const text = `It had no Ready Pod during ${listed(times, times.length)}. Accept this warning if its work can wait.`;
    return { id: 'worker-downtime', object: objectText(workload), text, ...locate(application.files, workload) };
  });
}
