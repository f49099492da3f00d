// What it means for the result that an entry did not work before any failure.
import { includesLabels } from '../../api/selector.ts';
import type { ServiceSpec } from '../../api/types.gen.ts';
import { list, record } from '../../cli/kubectl/object.ts';
import type { Application, DrillWorkload, SourceObject } from '../application/application.ts';
import { objectText } from '../application/assumptions.ts';
import { locate } from '../application/locations.ts';
import type { DrillPlan } from '../job-data.ts';
import type { UnjudgedObject } from '../result.ts';
import type { DrillStage } from '../stage.ts';
import { workloadPods } from '../workload-pods.ts';
import type { UnvisitedEntry } from './entry.ts';

function sourceOf({ objects }: Application, entry: UnvisitedEntry): SourceObject | undefined {
  const [kind, namespace, name] = entry.name.split(/[ /:]/);
  return objects.find((object) => object.kind === kind && object.namespace === namespace && object.name === name);
}

export function unreachableObject(application: Application, entry: UnvisitedEntry): UnjudgedObject {
  const source = sourceOf(application, entry);
  if (source === undefined) throw new Error(`${entry.name} is not in the manifests`);
  const [, port] = /^Service \S+:(\d+)/.exec(entry.name) ?? [];
  const index = list(source.object, 'spec', 'ports').findIndex((one) => one['port'] === Number(port));
  const path = index < 0 ? ['spec', 'selector'] : ['spec', 'ports', index];
  return { object: objectText(source), text: entry.reason, ...locate(application.files, source, path) };
}

export function untestedReason(
  { run, entries, unreachable }: DrillStage,
  application: Application,
  workload: DrillWorkload,
): DrillPlan['untested'][number] {
  if (workloadPods(run, [workload]).length === 0) return 'no-pods';
  if (entries.some(({ workloads }) => workloads.includes(workload))) return undefined;
  const isItsService = (entry: UnvisitedEntry): boolean => {
    const source = sourceOf(application, entry);
    if (source?.kind !== 'Service' || source.namespace !== workload.namespace) return false;
    const { selector = {} } = record(source.object, 'spec') as ServiceSpec;
    // A Service with a misspelt selector usually has its workload's name.
    return source.name === workload.name || includesLabels(selector, workload.podLabels);
  };
  return unreachable.some(isItsService) ? 'unreachable' : undefined;
}
