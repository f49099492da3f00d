import { listed } from '../../observe/selectors/words.ts';
import type { DrillFinding, HookProblem } from './finding.ts';

/** By the scheduler's plugin. */
const OBSTACLES: Readonly<Record<string, string>> = {
  InterPodAffinity: 'its affinity or anti-affinity',
  NodeAffinity: 'its node selector or affinity',
  NodePorts: 'its host port',
  NodeResourcesFit: 'its resource requests',
  PodTopologySpread: 'its topology spread constraints',
  VolumeBinding: 'its volume',
  VolumeRestrictions: 'its volume',
  VolumeZone: 'its volume',
};

const HOOK_PROBLEMS: Readonly<Record<HookProblem, string>> = {
  failed: 'the preStop hook failed',
  'stopped-server': 'the preStop hook stopped the server too early',
  'too-short': 'the preStop hook returned too early',
  'cut-short': 'the grace period left no time for the preStop hook',
};

/** One short sentence. `namesWorkload`: the reader cannot tell which workload it is about. */
export function findingText(finding: DrillFinding, namesWorkload: boolean): string {
  if (finding.kind === 'unknown') return 'The cause is unknown.';
  const { workload, pods } = finding;
  const pod = namesWorkload ? `${workload.name} Pod` : 'Pod';
  const all = allPodsText(pods, pod);
  const one = pods === 1 ? all : `One ${pod}`;
  switch (finding.kind) {
    case 'power': {
      const place = finding.place === 'zone' ? 'in this zone' : 'on this machine';
      if (finding.lost < pods) return `${finding.lost} of ${pods} ${pod}s were ${place}.`;
      return `${all} ${pods === 1 ? 'was' : 'were'} ${place}${finding.pinned ? ', as the manifest requires' : ''}.`;
    }
    case 'unreachable-node':
      return 'Kubernetes takes that long to detect an unreachable node.';
    case 'evicted':
      if (workload.kind === 'Pod') return `Pod ${workload.name} was evicted and has no controller to replace it.`;
      return `${all} ${pods === 1 ? 'was' : 'were'} evicted before a new one was Ready${budgetText(finding)}.`;
    case 'replaced':
      return `${all} stopped before a new one was Ready.`;
    case 'unready':
      return `No ${pod} stayed Ready${probeText(finding)}.`;
    case 'crashed':
      return `${one} had to wait for its container to restart.`;
    case 'out-of-memory':
      return `${one} ran out of memory.`;
    case 'probe-killed':
      return `${one} failed its ${finding.probe} probe, so the kubelet restarted container ${finding.container}.`;
    case 'early-stop': {
      const subject =
        finding.container === undefined
          ? `${pod}s`
          : `Container ${finding.container}${namesWorkload ? ` in ${workload.name}` : ''}`;
      return `${subject} stopped while still receiving requests${finding.hook ? `, because ${HOOK_PROBLEMS[finding.hook]}` : ''}.`;
    }
    case 'early-ready':
      return `${pod}s were marked Ready while ${finding.container === undefined ? 'their port was closed' : `container ${finding.container} wasn't listening`}.`;
    case 'policy': {
      const kind = finding.policies.length === 1 ? 'NetworkPolicy' : 'NetworkPolicies';
      return `${kind} ${listed(finding.policies)} blocked connections ${finding.direction === 'Ingress' ? 'to' : 'from'} ${pod}s.`;
    }
    case 'published':
      return `The Service also routes requests to ${pod}s that are not Ready.`;
    case 'overload':
      return overloadText(finding, pod);
    case 'budget':
      return finding.budgets.length > 1
        ? `PodDisruptionBudgets ${listed(finding.budgets)} select the same Pod, so it cannot be evicted.`
        : `PodDisruptionBudget ${listed(finding.budgets)} blocked eviction even with all ${pod}s Ready.`;
    case 'no-machine': {
      const obstacle = OBSTACLES[finding.plugin];
      return `A new ${pod} was unschedulable${obstacle === undefined ? '' : ` because of ${obstacle}`}.`;
    }
    case 'disk-held':
      return `A new ${pod} was waiting for a volume attached to another node.`;
    case 'never-ready':
      return `At least one ${pod} did not become Ready in time${probeText(finding)}.`;
    case 'not-created':
      if (finding.quota) return `ResourceQuota ${finding.quota.name} blocked a new ${pod} (${finding.quota.usage}).`;
      return `The API server rejected a new ${pod}.`;
    case 'held-back':
      return `No new ${pod} became Ready, so ${pods === 1 ? 'the old one' : 'old ones'} kept running.`;
    case 'budget-waited':
      return `A PodDisruptionBudget made the drain wait for new ${pod}s.`;
    case 'scaled':
      return `The autoscaler scaled ${namesWorkload ? workload.name : 'up'} from ${pods} to ${finding.to} replicas.`;
  }
}

const probeText = ({ probe }: { readonly probe?: string | undefined }): string =>
  probe === undefined ? '' : `, because the ${probe} probe failed`;

function budgetText({ pods, budget, emptyBudget }: DrillFinding & { kind: 'evicted' }): string {
  if (emptyBudget !== undefined) return `, and PodDisruptionBudget ${emptyBudget} selects no Pods`;
  if (pods === 1) return '';
  return budget === undefined
    ? ', as no PodDisruptionBudget protects them'
    : `, which PodDisruptionBudget ${budget} allows`;
}

function allPodsText(count: number, pod: string): string {
  if (count === 0) return `The ${pod}s`;
  if (count === 1) return `The only ${pod}`;
  if (count === 2) return `Both ${pod}s`;
  return `All ${count === 3 ? 'three' : count} ${pod}s`;
}

function overloadText({ shortage, probe, autoscaler }: DrillFinding & { kind: 'overload' }, pod: string): string {
  const state = {
    'cpu-limit': 'reached their CPU limit',
    busy: 'received more requests than they could handle',
    'full-machine': 'used all the CPU on their node',
    neighbour: 'lost CPU to a noisy neighbour',
  }[shortage];
  if (autoscaler !== undefined)
    return `${pod}s ${state}, and the autoscaler ${autoscaler === 'no-metric' ? 'had no metrics' : 'was at maxReplicas'}.`;
  return `${pod}s ${state}${probe === undefined ? '' : `, so their ${probe} probes timed out`}.`;
}
