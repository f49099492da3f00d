// Chooses the remedies for a workload's findings.
import { isSameWorkload, type DrillFinding, type WorkloadName } from '../causes/finding.ts';
import type { FailureName } from '../result.ts';
import { delayedHook, preStopSleep, readinessProbe } from './handover.ts';
import {
  disruptionBudget,
  moreReplicas,
  rollingStrategy,
  rolloutWithoutSurge,
  spreading,
  strictSpreading,
  withoutSelfAffinity,
} from './remedies.ts';
import type { Remedy, WorkloadContext } from './remedy.ts';

type Recipe = (context: WorkloadContext) => Remedy;
type KnownFinding = Exclude<DrillFinding, { kind: 'unknown' }>;

/** It holds a recipe instead of an edit, so that it still applies when other steps are added or dropped. */
export interface RemedyStep {
  /** Equal for findings that ask for the same change. */
  readonly key: string;
  readonly workload: WorkloadName;
  readonly title: string;
  readonly recipe: Recipe;
}

/** `precautions` adds the spreading and the budget that new replicas may need, for callers that cannot drill again to find out. */
export function planRemedies(
  failure: FailureName,
  findings: readonly DrillFinding[],
  context: WorkloadContext,
  { precautions }: { readonly precautions: boolean },
): { readonly steps: RemedyStep[]; readonly refusal?: string } {
  const { workload } = context;
  const own = findings
    .filter((finding) => finding.kind !== 'unknown')
    .filter((finding) => isSameWorkload(finding.workload, workload));
  // While no Pod is Ready, requests go to a stopping one however long its hook waits.
  const hadOutage = own.some(({ kind }) => kind === 'evicted' || kind === 'replaced');
  const recipes = own
    .filter(({ kind }) => !hadOutage || kind !== 'early-stop')
    // A port from the run is better than the first one in the manifest.
    .sort((a, b) => Number(b.kind === 'early-ready') - Number(a.kind === 'early-ready'))
    .flatMap((finding) => recipesFor(failure, finding, context, precautions));
  const steps = new Map<string, RemedyStep>();
  for (const recipe of recipes) {
    const remedy = recipe(context);
    if (remedy === undefined) continue;
    if ('refusal' in remedy) return { steps: [], ...remedy };
    const key = JSON.stringify([workload.kind, workload.namespace, workload.name, remedy.changes]);
    steps.set(key, { key, workload, title: remedy.title, recipe });
  }
  return { steps: [...steps.values()] };
}

const refuse = (refusal: string): Recipe[] => [() => ({ refusal })];

function recipesFor(
  failure: FailureName,
  finding: KnownFinding,
  drilled: WorkloadContext,
  precautions: boolean,
): Recipe[] {
  if (drilled.workload.kind === 'Pod') return refuse('it is a Pod without a controller');
  const { pods } = finding;
  // An outage or a stall hides the mistakes of a handover between Pods. They would fail the next run.
  const sleep = failure === 'drain' || failure === 'rollout' ? [preStopSleep] : [];
  const handover = [readinessProbe, ...sleep];
  const secondReplica: Recipe = (context) => moreReplicas(context, 2);
  const budget: Recipe = (context) => disruptionBudget(context, Math.max(pods, 2));
  const protectsReplicas = precautions || pods > 1;
  switch (finding.kind) {
    case 'power': {
      // A third of the Pods is enough to survive.
      if (3 * (pods - finding.lost) >= pods) return [];
      const place = failure === 'zone' ? 'zone' : 'machine';
      if (finding.pinned)
        return withoutSelfAffinity(drilled)
          ? [withoutSelfAffinity, secondReplica]
          : refuse(`its manifest pins it to one ${place}`);
      // If several Pods shared a place despite a preference, the preference is too weak.
      const spread = pods > 1 && spreading(drilled, place) === undefined ? strictSpreading : spreading;
      return protectsReplicas ? [secondReplica, (context) => spread(context, place)] : [secondReplica];
    }
    case 'crashed':
      return failure === 'crash' ? [secondReplica] : [];
    case 'evicted':
      return [secondReplica, ...(protectsReplicas ? [budget] : []), ...handover];
    case 'budget':
      return [secondReplica, budget, ...handover];
    case 'replaced':
      return [(context) => rollingStrategy(context, pods), ...handover];
    case 'early-stop':
      return sleep.length > 0 ? [preStopSleep, (context) => delayedHook(context, finding.container, finding.hook)] : [];
    case 'early-ready':
      return [
        (context) => readinessProbe(context, finding.port, finding.container),
        ...(failure === 'drain' && precautions ? [secondReplica, budget] : []),
        ...sleep,
      ];
    case 'no-machine':
    case 'not-created':
      if (failure === 'rollout') return [(context) => rolloutWithoutSurge(context, pods), ...handover];
      return finding.kind === 'no-machine' && finding.plugin === 'InterPodAffinity' ? [withoutSelfAffinity] : [];
    case 'disk-held':
      return refuse('its volume attaches to only one node');
    case 'overload':
      return [(context) => moreReplicas(context, finding.needed + (failure === 'rush' ? 0 : 1))];
    default:
      return [];
  }
}
