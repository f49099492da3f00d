// Names the hook, probe or PodDisruptionBudget behind a Pod's fate.
import { labelSelector, matchesLabels } from '../../api/selector.ts';
import type { Container, Pod, PodDisruptionBudget } from '../../api/types.gen.ts';
import { stopsServer } from '../../images/custom/stop-commands.ts';
import { newestEvent } from '../../observe/selectors/warnings.ts';
import { list } from '../../observe/store/stored.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import type { HookProblem, WorkloadFact } from './finding.ts';
import type { FailureTrace, PodHistory } from './pod-history.ts';

/** The container that declares the port, or whose stand-in listens on it. */
export function containerAt({ world }: FailureTrace, { pod, uid }: PodHistory, port: number): Container | undefined {
  const { containers = [], initContainers = [] } = pod.spec ?? {};
  const sandbox = [...world.sandboxes.values()].find((one) => one.uid === uid);
  const listens = ({ name, ports = [] }: Container) =>
    ports.some(({ containerPort }) => containerPort === port) ||
    sandbox?.containers.get(name)?.standInPorts?.includes(port);
  const candidates = containers.length === 1 ? containers : containers.filter(({ ports }) => !ports?.length);
  return [...containers, ...initContainers].find(listens) ?? (candidates.length === 1 ? candidates[0] : undefined);
}

/** `closedAt`: a request found the container's port closed at this time, after the Pod's deletion. */
export function hookProblem(
  { world }: FailureTrace,
  { pod, versions }: PodHistory,
  container: Container | undefined,
  closedAt: Micros,
): HookProblem | undefined {
  const hook = container?.lifecycle?.preStop;
  if (hook === undefined) return undefined;
  const deletedAt = versions.find(({ state }) => state === 'deleted')?.at ?? closedAt;
  if (closedAt >= deletedAt + Number(pod.spec?.terminationGracePeriodSeconds ?? Infinity) * SECOND) return 'cut-short';
  const command = hook.exec?.command ?? [];
  const script = command.join(' ').replace(/^\S*sh -\w*c /, '');
  const isProgram = !/\s/.test(command[0] ?? '');
  if (isProgram && script.split(/[;&|\n]/).some(stopsServer)) return 'stopped-server';
  return hook.sleep === undefined && newestEvent(world, pod, ['FailedPreStopHook']) ? 'failed' : 'too-short';
}

export function probeKill({ world }: FailureTrace, pod: Partial<Pod>): WorkloadFact | undefined {
  const pattern = /ontainer (\S+) failed (\w+) probe, will be restarted$/;
  const [, container, probe] = pattern.exec(newestEvent(world, pod, ['Killing'], pattern) ?? '') ?? [];
  return probe === undefined ? undefined : { kind: 'probe-killed', probe, container };
}

/** `readiness` or `startup`, if the kubelet has reported that probe as failing. */
export const failingProbe = ({ world }: FailureTrace, pod: Partial<Pod>): string | undefined =>
  newestEvent(world, pod, ['Unhealthy'], /^(Readiness|Startup) probe/)
    ?.split(' ')[0]
    ?.toLowerCase();

export function eviction({ world, podHistories }: FailureTrace, { pod, workload }: PodHistory): WorkloadFact {
  const selects = ({ spec }: Partial<PodDisruptionBudget>, { metadata }: Partial<Pod>): boolean =>
    metadata?.namespace === workload.namespace && matchesLabels(labelSelector(spec?.selector), metadata.labels);
  const budgets = list(world, 'poddisruptionbudgets', workload.namespace);
  const own = budgets.find((budget) => selects(budget, pod));
  if (own !== undefined) return { kind: 'evicted', budget: own.metadata?.name };
  const empty = budgets
    .filter((budget) => !podHistories.some((other) => selects(budget, other.pod)))
    .map(({ metadata }) => metadata?.name ?? '');
  // Among several workloads, only its name shows which one a PodDisruptionBudget was meant for.
  const isAlone = podHistories.every(
    (other) => other.workload.namespace !== workload.namespace || other.workload.name === workload.name,
  );
  return { kind: 'evicted', emptyBudget: empty.find((name) => isAlone || name.includes(workload.name)) };
}
