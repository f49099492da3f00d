import { outcomeOf } from '../api/visitors.ts';
import { shellWord } from '../lib/shell-word.ts';
import type { VisitRecord } from '../observe/model/history.ts';
import { MILLISECOND, SECOND, type Micros } from '../sim/env.ts';
import type { DrillWorkload } from './application/application.ts';
import { downtimeOf, hasNewReadyPod } from './causes/downtime.ts';
import { isAbout, type DrillFinding } from './causes/finding.ts';
import { findingsOf } from './causes/findings.ts';
import { failureTraceOf, type FailureTrace } from './causes/pod-history.ts';
import { DrillObstacle } from './drill-run.ts';
import type { DrillStall, InjectedFailure } from './failures/failure.ts';
import { FAILURES } from './failures/index.ts';
import { FAILURE_TEXTS } from './failures/texts.ts';
import { hitWorkloads } from './failures/workload-targets.ts';
import { unjudged, worstOf, type FailureTarget, type RunVerdict, type Verdict } from './job-data.ts';
import { downtimeText, stripOfVisits, visitsSentence } from './outcome.ts';
import type { FailureName } from './result.ts';
import { noVisitFails, visitSpanOf, type VisitSpan } from './rules.ts';
import { subjectsOf, type DrillStage, type StagedEntry, type Subject } from './stage.ts';

const SEVERITY = { served: 0, slow: 0.5, failed: 1 };
/** A run without trouble opens at this time after the failure. */
const FIRST_EFFECTS = 3 * SECOND;

interface Judgement extends Verdict {
  readonly span?: VisitSpan;
  /** The decisive moment, and its request. */
  readonly at: Micros;
  readonly visit?: VisitRecord | undefined;
}

/** Leaves out what the target cannot affect, because requests take much of a run's time. */
function narrowed(stage: DrillStage, name: FailureName, target: FailureTarget): DrillStage {
  const isHit = (subject: Subject) => !FAILURES[name].isUnaffected?.(stage, target, subject);
  if (!subjectsOf(stage).some(isHit)) return stage;
  return { ...stage, entries: stage.entries.filter(isHit), workers: stage.workers.filter(isHit) };
}

/** A target that names workloads tests these and their callers, but not the others behind the same Service. */
function testedThrough(
  stage: DrillStage,
  target: FailureTarget,
  { workloads, needs }: Subject,
): readonly DrillWorkload[] {
  const hit = hitWorkloads(stage, target).filter((workload) => needs.includes(workload));
  const hitsCallee = hit.some((workload) => !workloads.includes(workload));
  return target.workloads === undefined || hitsCallee ? workloads : hit;
}

/** The indexes of the workloads whose cells depend on this run. */
export function coveredWorkloads(stage: DrillStage, name: FailureName, target: FailureTarget): number[] {
  // With busy machines, the Pods will run elsewhere than in this stage.
  return subjectsOf(target.busy ? stage : narrowed(stage, name, target))
    .flatMap((subject) => testedThrough(stage, target, subject))
    .map((workload) => stage.workloads.indexOf(workload));
}

/** Causes a failure and judges each entry and workload. */
export async function tryFailure(whole: DrillStage, name: FailureName, target: FailureTarget): Promise<RunVerdict> {
  const { run, entries } = whole;
  const stage = narrowed(whole, name, target);
  let from = run.now;
  try {
    for (const entry of entries)
      if (!stage.entries.includes(entry)) await run.must(`visit stop ${shellWord(entry.url)}`);
    await FAILURES[name].prepare?.(stage);
    from = run.now;
    const injected = await FAILURES[name].inject(stage, target);
    const until = run.now;
    await run.finishVisits();
    return judgeRun(stage, name, target, injected, { from, until });
  } catch (error) {
    const reason = error instanceof DrillObstacle ? error.message : `The simulation failed: ${String(error)}`;
    return { ...unjudged(reason), recording: run.recording(), failedAt: from };
  }
}

function judgeRun(
  stage: DrillStage,
  name: FailureName,
  target: FailureTarget,
  injected: InjectedFailure,
  { from, until }: Pick<VisitSpan, 'from' | 'until'>,
): RunVerdict {
  const { run, unreachable } = stage;
  const stalls = injected.stalls ?? [];
  const trace = failureTraceOf(run.model, from);
  const entries = stage.entries.map((subject) => ({
    subject,
    judgement: judgeEntry(stage, name, injected, subject, visitSpanOf(run.visits, subject.url, from, until)),
  }));
  const workers = stage.workers.map((subject) => ({ subject, judgement: judgeWorker(trace, name, subject) }));
  const recording = run.recording();
  const withEvidence = ({ span, at, visit, ...verdict }: Judgement) => ({
    ...verdict,
    ...(target.label !== undefined && { target: target.label }),
    ...(span && { strip: stripOfVisits(span) }),
    failedAt: from,
    recording: {
      ...recording,
      title: FAILURE_TEXTS[name].title,
      moment: Math.min(at + MILLISECOND, run.now),
      view: { failedAt: from, ...(visit?.cause !== undefined && { selected: { kind: 'request', id: visit.cause } }) },
    },
  });

  const all = [...entries, ...workers];
  const cells = all.flatMap(({ subject, judgement }) => {
    const tested = testedThrough(stage, target, subject);
    // A run can also harm what it does not test, as when a surge Pod preempts another workload's Pod.
    const isBystander = tested.length === 0 && judgement.survived === false;
    return (isBystander ? subject.workloads : tested).map((workload) => ({
      ...withEvidence(withStall(ownShare(judgement, workload, tested), stalls, [workload])),
      workload: stage.workloads.indexOf(workload),
      seconds: Math.round((until - from) / SECOND),
    }));
  });
  const worst = worstOf(all.map(({ subject, judgement }) => withStall(judgement, stalls, subject.workloads)));
  if (worst === undefined) throw new DrillObstacle('This run has no target that the drill can evaluate.');
  return {
    ...withEvidence(worst),
    cells,
    entries: [
      ...entries.map(({ subject, judgement }) => {
        const { span: _span, at: _at, visit: _visit, ...verdict } = withStall(judgement, stalls, subject.workloads);
        return { name: subject.name, ...verdict };
      }),
      ...unreachable.map(({ name, reason }) => ({ name, survived: null, outcome: reason, severity: 0, findings: [] })),
    ],
  };
}

/** Workloads behind one Service share an outage, but each answers alone for how its own Pods start and stop. */
function ownShare(judgement: Judgement, workload: DrillWorkload, tested: readonly DrillWorkload[]): Judgement {
  const blamesAnother = (finding: DrillFinding): boolean =>
    (finding.kind === 'early-stop' || finding.kind === 'early-ready') &&
    tested.some((other) => other !== workload && isAbout(finding, other));
  const findings = judgement.findings.filter((finding) => !blamesAnother(finding));
  if (judgement.survived !== false || findings.length > 0) return { ...judgement, findings };
  const outcome = 'The failed requests went to another workload behind the same Service.';
  return { at: judgement.at, survived: true, outcome, severity: 0, findings };
}

/** A drain or a rollout that is stuck on one of `workloads` counts against them, even if no request failed. */
function withStall(
  judgement: Judgement,
  stalls: readonly DrillStall[],
  workloads: readonly DrillWorkload[],
): Judgement {
  const stall = stalls.find((one) => one.workloads.some((workload) => workloads.includes(workload)));
  if (stall === undefined) return judgement;
  const { at, survived, outcome } = stall;
  const own = stall.findings.filter((finding) => workloads.some((workload) => isAbout(finding, workload)));
  const findings = own.length > 0 ? own : stall.findings;
  if (judgement.survived !== false) return { ...judgement, at, survived, outcome, findings, visit: undefined };
  if (survived === null) return judgement;
  return { ...judgement, outcome: `${judgement.outcome} ${outcome}`, findings: [...judgement.findings, ...findings] };
}

const exempt = (outcome: string, at: Micros): Judgement => ({
  survived: null,
  exempt: true,
  outcome,
  severity: 0,
  findings: [],
  at,
});

function judgeEntry(
  { run }: DrillStage,
  failure: FailureName,
  { rule, depleted = [], isIgnored }: InjectedFailure,
  entry: StagedEntry,
  span: VisitSpan,
): Judgement {
  const { from } = span;
  const skipReason = FAILURES[failure].skipReason?.(entry);
  if (skipReason !== undefined) return exempt(skipReason, from);
  const visits = span.visits.filter((visit) => !isIgnored?.(visit));
  const breach = rule({ ...span, visits }) ?? (depleted.includes(entry) ? noVisitFails(span) : undefined);
  const survived = breach === undefined;
  const visit = breach ?? visits.find((visit) => outcomeOf(visit) !== 'served');
  return {
    span,
    survived,
    severity: visits.reduce((sum, visit) => sum + SEVERITY[outcomeOf(visit)], 0),
    outcome: visitsSentence(span),
    findings: findingsOf(run.model, { failure, from, visits, workloads: entry.workloads, survived }),
    at: visit?.at ?? from + FIRST_EFFECTS,
    visit,
  };
}

/** Only a stall fails a worker. Its downtime becomes a warning. */
function judgeWorker(trace: FailureTrace, failure: FailureName, { workloads }: Subject): Judgement {
  if (failure === 'rush') return exempt('It receives no requests from the drill.', trace.from);
  const downtime = downtimeOf(trace, workloads);
  const at = downtime?.from ?? trace.from + FIRST_EFFECTS;
  if (failure === 'bad-rollout' && hasNewReadyPod(trace, workloads))
    return {
      ...exempt('Without requests or a probe on a port, a version that never responds looks healthy.', at),
      ...(downtime && { downtime }),
    };
  const common = { survived: true, severity: 0, findings: [], at };
  if (downtime === undefined) return { ...common, outcome: 'It had a Ready Pod throughout.' };
  return {
    ...common,
    downtime,
    outcome: `It had no Ready Pod for ${downtimeText(downtime)}. Without a Service to test, that is only a warning.`,
  };
}
