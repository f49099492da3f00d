import { counted } from '../observe/selectors/words.ts';
import { resolvePath } from '../unix/file-system.ts';
import { withAccepted } from './accept.ts';
import { DrillInputError, type Application } from './application/application.ts';
import { InputFiles, isDataFile } from './application/input-files.ts';
import { readApplication } from './application/read.ts';
import { DrillObstacle } from './drill-run.ts';
import { unreachableObject, untestedReason } from './entries/unreachable.ts';
import { FAILURES } from './failures/index.ts';
import type { DrillJob, DrillJobResult, FailurePlan } from './job-data.ts';
import {
  FAILURE_NAMES,
  withoutVerdict,
  type Assumption,
  type DrillInput,
  type FailureName,
  type SourceLocation,
} from './result.ts';
import { newDrillRun } from './cluster.ts';
import { workloadRows } from './rows.ts';
import { MIN_DRILL_RATE, setStage } from './stage.ts';
import { coveredWorkloads, tryFailure } from './verdict.ts';
import { manifestWarnings } from './warnings/index.ts';

const CLUSTER: readonly Assumption[] = [
  'The control plane is managed: it runs no Pods and survives the loss of a machine or a zone.',
  'During drains and rollouts, endpoint changes take an extra 1.5 s to propagate, as in a busy cluster.',
].map((text) => ({ kind: 'cluster', text }));

/** Runs one cluster with one failure. */
export async function runJob(job: DrillJob): Promise<DrillJobResult> {
  try {
    return await runApplication(job, await readApplication(job.input));
  } catch (error) {
    if (!(error instanceof DrillInputError)) throw error;
    return { head: withoutVerdict(error.message, error.location ?? topOfInput(job.input)) };
  }
}

/** The location for a problem of the whole input, such as a chart that doesn't render. */
function topOfInput({ files, paths: [first = '.'] = [] }: DrillInput): SourceLocation | undefined {
  const input = new InputFiles(files);
  const top = resolvePath('/', first);
  const candidates = [top, resolvePath(top, 'Chart.yaml'), ...input.below(top).filter(isDataFile)];
  const path = candidates.find((candidate) => input.has(candidate));
  return path === undefined ? undefined : { file: input.nameOf(path), line: 1 };
}

async function runApplication({ input, failure, target }: DrillJob, application: Application): Promise<DrillJobResult> {
  const { name, assumptions, settings } = application;
  const run = newDrillRun(application, input.seed ?? 1);
  let head: DrillJobResult['head'] = {
    name,
    setting: settingText(application, settings.visits ?? MIN_DRILL_RATE),
    assumptions,
    workloads: workloadRows(application),
    warnings: [...manifestWarnings(application), ...application.warnings],
    unjudged: application.unjudged,
    unusedAccepts: [],
  };
  try {
    const stage = await setStage(run, application, target?.busy);
    head = {
      ...head,
      unjudged: [...head.unjudged, ...stage.unreachable.map((entry) => unreachableObject(application, entry))],
      setting: settingText(application, stage.rate),
      assumptions: [...assumptions, ...stage.assumptions, ...CLUSTER],
    };
    const untested = application.workloads.map((workload) => untestedReason(stage, application, workload));
    if (stage.entries.length === 0 && !untested.includes(undefined)) {
      const reasons = stage.unreachable.map((entry) => `${entry.name}: ${entry.reason}`).join(' ');
      throw new DrillObstacle(`There is nothing to send requests to. ${reasons || 'No workload runs any Pods.'}`);
    }
    if (target !== undefined) return { head, verdict: await tryFailure(stage, failure, target) };

    const planOf = (one: FailureName): FailurePlan => {
      const plan = settings.skip.includes(one) ? 'The drill file skips this failure.' : FAILURES[one].plan(stage);
      return typeof plan === 'string'
        ? plan
        : plan.map((each) => ({ ...each, covers: coveredWorkloads(stage, one, each) }));
    };
    const plans = Object.fromEntries(FAILURE_NAMES.map((failureName) => [failureName, planOf(failureName)])) as Record<
      FailureName,
      FailurePlan
    >;
    const first = typeof plans[failure] === 'string' ? undefined : plans[failure][0];
    return {
      head,
      planned: { application, plans, untested },
      ...(first && { verdict: await tryFailure(stage, failure, first) }),
    };
  } catch (error) {
    if (!(error instanceof DrillObstacle)) throw error;
    const obstacle = { reason: error.message, recording: run.recording() };
    return { head: withAccepted({ ...head, obstacle, failures: [] }, settings) };
  }
}

const NUMBERS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];

function settingText({ version, settings: { zones, workers } }: Application, rate: number): string {
  const cluster = `${counted(zones, 'zone')}, ${counted(workers, 'worker')}`.replace(
    /\d+/g,
    (count) => NUMBERS[Number(count)] ?? count,
  );
  return `Kubernetes v${version}, ${cluster}, ${rate} requests per second.`;
}
