import { list, str } from '../../cli/kubectl/object.ts';
import type { Application, DrillWorkload } from '../application/application.ts';
import { locate } from '../application/locations.ts';
import type { SourceLocation } from '../result.ts';
import { isAbout, type DrillFinding } from './finding.ts';

/** By the scheduler's plugin. */
const PLACEMENT_FIELDS: Readonly<Record<string, string>> = {
  InterPodAffinity: 'affinity',
  NodeAffinity: 'nodeSelector',
  PodTopologySpread: 'topologySpreadConstraints',
};

/** The line that the user would change. For a missing field, it is the nearest one above it. */
export function locationOf(
  { files, objects, workloads }: Application,
  tested: DrillWorkload,
  finding: DrillFinding = { kind: 'unknown' },
): SourceLocation {
  const workload = workloads.find((one) => isAbout(finding, one)) ?? tested;
  const field = (...path: (string | number)[]) => locate(files, workload, path);
  const pod = workload.kind === 'Pod' ? ['spec'] : ['spec', 'template', 'spec'];
  const container = ('container' in finding && finding.container) || workload.container;
  const indexIn = (group: string) => list(workload.object, ...pod, group).findIndex(({ name }) => name === container);
  const group = indexIn('containers') < 0 ? 'initContainers' : 'containers';
  const containerField = (...path: string[]) => field(...pod, group, indexIn(group), ...path);
  const other = (kind: string, name: string | undefined, ...path: string[]) => {
    const source = objects.find(
      (one) => one.kind === kind && one.namespace === workload.namespace && one.name === name,
    );
    return source && locate(files, source, ['spec', ...path]);
  };
  const scaler = objects.find(
    ({ namespace, object }) =>
      namespace === workload.namespace && str(object, 'spec', 'scaleTargetRef', 'name') === workload.name,
  );
  const replicas = () =>
    other('HorizontalPodAutoscaler', scaler?.name, 'minReplicas') ??
    other('ScaledObject', scaler?.name, 'minReplicaCount') ??
    field('spec', 'replicas');
  switch (finding.kind) {
    case 'power':
      return finding.pods === 1 ? replicas() : field(...pod, finding.pinned ? 'affinity' : 'topologySpreadConstraints');
    case 'crashed':
    case 'overload':
      return replicas();
    case 'evicted':
      if (finding.pods === 1) return replicas();
      return (
        other('PodDisruptionBudget', finding.emptyBudget, 'selector') ??
        other('PodDisruptionBudget', finding.budget) ??
        field()
      );
    case 'budget':
      return other('PodDisruptionBudget', finding.budgets[0]) ?? field();
    case 'policy':
      return other('NetworkPolicy', finding.policies[0], finding.direction.toLowerCase()) ?? field();
    case 'not-created':
      return other('ResourceQuota', finding.quota?.name, 'hard') ?? field();
    case 'replaced':
      return workload.kind === 'Deployment' ? field('spec', 'strategy') : replicas();
    case 'early-stop':
      return finding.hook === 'cut-short'
        ? field(...pod, 'terminationGracePeriodSeconds')
        : containerField('lifecycle', 'preStop');
    case 'early-ready':
      return containerField('readinessProbe');
    case 'unready':
    case 'never-ready':
    case 'probe-killed':
      return containerField(`${finding.probe ?? 'readiness'}Probe`);
    case 'out-of-memory':
      return containerField('resources');
    case 'no-machine':
      return field(...pod, PLACEMENT_FIELDS[finding.plugin] ?? '');
    case 'disk-held':
      return field(...pod, 'volumes');
    default:
      return field();
  }
}
