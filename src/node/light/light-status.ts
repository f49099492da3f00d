import { conditionOf } from '../../api/conditions.ts';
import { isSidecar, qosClass } from '../../api/pods.ts';
import type { Container, ContainerState, ContainerStatus, Pod, PodCondition, PodStatus } from '../../api/types.gen.ts';
import { formatTime } from '../../lib/time.ts';
import type { Micros } from '../../sim/env.ts';
import { uidOf } from '../kubelet/format.ts';
import { endedByShutdown } from '../kubelet/node-shutdown.ts';
import { withConditions } from '../kubelet/pod-conditions.ts';
import { statusPatch } from '../kubelet/status-manager.ts';

/** The state that all of a Pod's containers share. */
export type Containers =
  | { readonly state: 'waiting' }
  | { readonly state: 'running'; readonly startedAt: Micros; readonly isReady: boolean }
  | { readonly state: 'ended'; readonly exitCode: number; readonly reason: string };

export interface StatusFacts {
  readonly containers: Containers;
  readonly hostIP: string;
  readonly podIP: string | undefined;
  readonly boot: number;
  readonly isShuttingDown: boolean;
  readonly now: Micros;
}

/** It starts with the machine's boot count, so a Pod's status shows whether its containers were lost in a reboot. */
export const containerId = (pod: Pod, name: string, boot: number): string => `${boot}-${uidOf(pod)}-${name}`;

/** Undefined for a container that no light node has started, as in a snapshot. */
export function bootOf(status: ContainerStatus | undefined): number | undefined {
  const boot = /^light:\/\/(\d+)-/.exec(status?.containerID ?? '')?.[1];
  return boot === undefined ? undefined : Number(boot);
}

/** The patch that gives a Pod this status, or undefined if it has it. */
export function lightPatch(pod: Pod, facts: StatusFacts): Readonly<Record<string, unknown>> | undefined {
  const { containers, hostIP, podIP, now } = facts;
  const { spec, metadata, status: old = {} } = pod;
  const gates = containers.state === 'running' && containers.isReady ? passedGates(pod, now) : [];
  const status: PodStatus = {
    phase: phaseOf(containers, old),
    ...(metadata.generation !== undefined && { observedGeneration: metadata.generation }),
    hostIP,
    hostIPs: [{ ip: hostIP }],
    ...(podIP !== undefined && { podIP, podIPs: [{ ip: podIP }] }),
    startTime: old.startTime ?? formatTime(now),
    qosClass: old.qosClass ?? qosClass(spec),
    ...(spec.initContainers && {
      initContainerStatuses: spec.initContainers.map((container) => containerStatus(pod, container, facts)),
    }),
    containerStatuses: spec.containers.map((container) => containerStatus(pod, container, facts)),
    conditions: [...gates, ...(old.conditions ?? [])],
  };
  const full = withConditions(pod, status, containers.state === 'running', now);
  const patch = statusPatch(
    old,
    facts.isShuttingDown && containers.state === 'ended' ? endedByShutdown(full, now) : full,
  );
  if (gates.length === 0) return patch;
  return { ...patch, conditions: [...gates, ...((patch?.['conditions'] ?? []) as PodCondition[])] };
}

/** The controllers that set readiness gates would run in Pods, so the node passes those that nobody has set. */
function passedGates({ spec, status }: Pod, now: Micros): PodCondition[] {
  return (spec.readinessGates ?? [])
    .filter(({ conditionType }) => conditionOf(status?.conditions, conditionType) === undefined)
    .map(({ conditionType: type }) => ({
      type,
      status: 'True',
      reason: 'LightNode',
      lastTransitionTime: formatTime(now),
    }));
}

function phaseOf(containers: Containers, old: PodStatus): string {
  if (containers.state === 'ended') return containers.exitCode === 0 ? 'Succeeded' : 'Failed';
  return containers.state === 'running' ? 'Running' : (old.phase ?? 'Pending');
}

function containerStatus(pod: Pod, container: Container, { containers, boot, now }: StatusFacts): ContainerStatus {
  const { name, image = '' } = container;
  const { containerStatuses = [], initContainerStatuses = [] } = pod.status ?? {};
  const old = [...containerStatuses, ...initContainerStatuses].find((status) => status.name === name);
  const restartCount = old?.restartCount ?? 0;
  const base = { name, image, imageID: '', ready: false, started: false, restartCount, lastState: {} };
  const id = old?.containerID !== undefined && { containerID: old.containerID };
  if (containers.state === 'waiting') return { ...base, ...id, state: { waiting: { reason: 'ContainerCreating' } } };
  const isInit = pod.spec.initContainers?.includes(container) === true && !isSidecar(container);
  if (containers.state === 'ended') {
    const { exitCode, reason } = containers;
    if (isInit && old !== undefined) return old;
    return { ...base, ...id, state: { terminated: { exitCode, reason, finishedAt: formatTime(now) } } };
  }
  const startedAt = formatTime(containers.startedAt);
  const state: ContainerState = isInit
    ? { terminated: { exitCode: 0, reason: 'Completed', startedAt, finishedAt: startedAt } }
    : { running: { startedAt } };
  const wasLost = id !== false && (bootOf(old) ?? 0) !== boot;
  return {
    ...base,
    containerID: `light://${containerId(pod, name, boot)}`,
    ready: isInit || containers.isReady,
    started: !isInit,
    restartCount: restartCount + Number(wasLost),
    state,
  };
}
