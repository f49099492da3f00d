import { isConditionTrue } from '../../api/conditions.ts';
import { hasFeature } from '../../api/features.ts';
import { hasRestartAllRule } from '../../api/node-features.ts';
import { secondsOf } from '../../lib/json-int64.ts';
import type { ContainerStatus as RuntimeContainer } from '../../api/protocols/cri.ts';
import type { Container, Pod, PodCondition, PodStatus } from '../../api/types.gen.ts';
import { parseTime } from '../../lib/time.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { podResourceStatus, resizeContainers } from './allocation.ts';
import { terminationLogPath } from './container-config.ts';
import { containerLogPath, removePodLogs } from './container-logs.ts';
import type { Kubelet } from './context.ts';
import { RuntimeFailure } from './cri-client.ts';
import { isMirrorOf } from './pod-store.ts';
import { createMirrorPod, deleteMirrorPod } from './mirror-pods.ts';
import { isStatic, podRef, uidOf } from './format.ts';
import { RESTARTING_ALL, withConditions } from './pod-conditions.ts';
import { generateStatus, type StatusInput } from './pod-status.ts';
import type { PodHandlers, PodWorker } from './pod-workers.ts';
import { checkPullSecrets } from './pull-login.ts';
import { containersToReset, withRestartProgress } from './restart-all.ts';
import { killContainer, killPod, runPod } from './run-pod.ts';
import { podIpOf, restartCountOf, type RuntimeStatus } from './runtime-status.ts';
import { mountVolumes, removePodDirectory, tearDownVolumes } from './volumes/manager.ts';
import { unmountClaims } from './volumes/persistent.ts';

/** Longest termination message. */
const MESSAGE_BYTES = 4096;

export function podHandlers(kubelet: Kubelet): PodHandlers {
  return {
    sync: (pod, status, worker) => sync(kubelet, pod, status, worker),
    terminate: (pod, status, grace) => terminate(kubelet, pod, status, grace),
    terminated: (pod, status) => terminated(kubelet, pod, status),
    terminateOrphan: (status) => killPod(kubelet, undefined, status, 1),
    runtimeStatus: (uid, newerThan) => kubelet.pleg.newerThan(uid, newerThan),
  };
}

/** Models Kubelet.SyncPod. */
async function sync(
  kubelet: Kubelet,
  wanted: Pod,
  runtime: RuntimeStatus,
  worker: PodWorker,
): ReturnType<PodHandlers['sync']> {
  const { statuses, recorder } = kubelet;
  const pod = kubelet.allocations.update(kubelet, wanted);
  const status = statusOf(kubelet, pod, runtime, false);
  statuses.set(pod, status);
  const left = timeLeft(kubelet, pod, status);
  if (left <= 0) return { terminal: true };
  worker.deadline?.();
  worker.deadline = left === Infinity ? undefined : kubelet.env.after(left, () => worker.wake());
  if (status.phase === 'Failed' || status.phase === 'Succeeded') return { terminal: true };
  const network = pod.spec.hostNetwork === true ? undefined : kubelet.networkProblem();
  if (network !== undefined) {
    recorder.event(podRef(pod), 'Warning', 'NetworkNotReady', `network is not ready: ${network}`);
    return { terminal: false, error: `network is not ready: ${network}` };
  }
  if (isStatic(pod)) await keepMirror(kubelet, pod);
  const unmounted = await mountVolumes(kubelet, pod, () => worker.stage === 'sync');
  if (unmounted !== undefined) {
    if (unmounted !== 'context canceled')
      recorder.event(podRef(pod), 'Warning', 'FailedMount', `Unable to attach or mount volumes: ${unmounted}`);
    return { terminal: false, error: unmounted };
  }
  if (pod.spec.imagePullSecrets !== undefined) await checkPullSecrets(kubelet, pod);
  kubelet.probes.addPod(pod);
  if (canRestartAll(kubelet, pod) && isConditionTrue(status.conditions, RESTARTING_ALL)) {
    await resetContainers(kubelet, pod, runtime);
    // The PLEG reports no event for a removed container.
    worker.wake();
    return { terminal: false };
  }
  await resizeContainers(kubelet, pod, runtime);
  return { ...(await runPod(kubelet, pod, runtime)), terminal: false };
}

const canRestartAll = ({ config }: Kubelet, { spec }: Pod): boolean =>
  hasFeature(config.release, 'RestartAllContainersOnContainerExits') && hasRestartAllRule(spec);

/** Skips the preStop hooks and the grace period, and keeps the log files. */
async function resetContainers(kubelet: Kubelet, pod: Pod, runtime: RuntimeStatus): Promise<void> {
  for (const { id, state, metadata } of containersToReset(pod, runtime)) {
    if (state !== 'CONTAINER_EXITED')
      await killContainer(kubelet, pod, runtime, id, { name: metadata.name, message: 'killing', reason: 'Unknown' }, 0);
    await kubelet.cri.call('removeContainer', { containerId: id });
  }
}

const DEADLINE_EXCEEDED = 'Pod was active on the node longer than the specified deadline';

/** The time until activeDeadlineSeconds. */
function timeLeft({ env }: Kubelet, { spec }: Pod, { startTime = '' }: PodStatus): Micros {
  const start = parseTime(startTime);
  if (spec.activeDeadlineSeconds === undefined || start === undefined) return Infinity;
  return start + secondsOf(spec.activeDeadlineSeconds) * SECOND - env.now();
}

async function keepMirror(kubelet: Kubelet, pod: Pod): Promise<void> {
  const mirror = kubelet.pods.mirrorOf(pod);
  const outdated =
    mirror !== undefined && (mirror.metadata.deletionTimestamp !== undefined || !isMirrorOf(mirror, pod));
  if (outdated) await deleteMirrorPod(kubelet, mirror);
  else if (mirror === undefined) await createMirrorPod(kubelet, pod);
}

/** Models Kubelet.SyncTerminatingPod. */
async function terminate(kubelet: Kubelet, pod: Pod, runtime: RuntimeStatus, grace: number | undefined): Promise<void> {
  kubelet.statuses.set(pod, statusOf(kubelet, pod, runtime, false));
  kubelet.probes.stopLivenessAndStartup(uidOf(pod));
  await killPod(kubelet, pod, runtime, grace);
  kubelet.probes.removePod(uidOf(pod));
  const after = await kubelet.pleg.newerThan(uidOf(pod), kubelet.env.uptime());
  // The API must not hear of the pod's end while its devices are in use.
  const inUse = await kubelet.dra.unprepare(uidOf(pod));
  if (inUse !== undefined) throw new RuntimeFailure('Unavailable', inUse);
  kubelet.statuses.set(pod, statusOf(kubelet, pod, after, true), true);
}

/** Models Kubelet.SyncTerminatedPod. */
async function terminated(kubelet: Kubelet, pod: Pod, runtime: RuntimeStatus): Promise<void> {
  kubelet.statuses.finish(pod, statusOf(kubelet, pod, runtime, true));
  await unmountClaims(kubelet, uidOf(pod));
  await tearDownVolumes(kubelet, pod);
  removePodDirectory(kubelet, uidOf(pod));
  if (pod.metadata.deletionTimestamp !== undefined || isStatic(pod)) {
    removePodLogs(kubelet, runtime);
    for (const sandbox of runtime.sandboxes) await kubelet.cri.call('removePodSandbox', { podSandboxId: sandbox.id });
  }
}

/** The status to report now. */
export function statusOf(kubelet: Kubelet, pod: Pod, runtime: RuntimeStatus, terminal: boolean): PodStatus {
  const { env, config, statuses, probes, recorder } = kubelet;
  const uid = uidOf(pod);
  const apiStatus = isStatic(pod) ? mirroredStatus(kubelet, pod) : pod.status;
  const old = statuses.get(uid) ?? apiStatus ?? {};
  const input: StatusInput = {
    pod,
    old: mergeConditions(old, apiStatus),
    runtime,
    nodeIp: config.nodeIp,
    now: env.now(),
    terminal,
    keepsLastState: hasFeature(config.release, 'RestartAllContainersOnContainerExits'),
    waitReason: (container) => kubelet.waitReasons.get(`${uid}_${container}`),
    terminationMessage: (container, status) => terminationMessage(kubelet, uid, container, status),
  };
  let generated = generateStatus(input);
  if (canRestartAll(kubelet, pod)) generated = withRestartProgress(generated, input);
  if (hasFeature(config.release, 'InPlacePodLevelResourcesVerticalScaling'))
    generated = { ...generated, ...podResourceStatus(pod) };
  const sandboxReady =
    runtime.sandboxes[0]?.state === 'SANDBOX_READY' &&
    (pod.spec.hostNetwork === true || podIpOf(runtime) !== undefined);
  const status = withConditions(pod, probes.applyTo(pod, generated), sandboxReady, env.now());
  const isLate = old.phase !== 'Succeeded' && timeLeft(kubelet, pod, status) <= 0;
  // Upstream reports the missed deadline with each status.
  if (isLate) recorder.event(podRef(pod), 'Normal', 'DeadlineExceeded', DEADLINE_EXCEEDED);
  if (!terminal) return withResize(status, kubelet.allocations.pending(uid));
  // The API hears of the missed deadline when no container runs any more.
  if (isLate) return { ...status, phase: 'Failed', reason: 'DeadlineExceeded', message: DEADLINE_EXCEEDED };
  return kubelet.shutdown.conclude(pod, kubelet.eviction.conclude(pod, status));
}

/** The file decides whether a static pod runs. So a mirror that tells of its earlier end does not count. */
function mirroredStatus(kubelet: Kubelet, pod: Pod): PodStatus | undefined {
  const status = kubelet.pods.mirrorOf(pod)?.status;
  return status?.phase === 'Succeeded' || status?.phase === 'Failed' ? undefined : status;
}

function withResize(status: PodStatus, pending: PodCondition | undefined): PodStatus {
  const others = (status.conditions ?? []).filter(({ type }) => type !== 'PodResizePending');
  if (pending === undefined && others.length === status.conditions?.length) return status;
  return { ...status, conditions: pending === undefined ? others : [pending, ...others] };
}

/** Takes other components' conditions from the API. */
function mergeConditions(own: PodStatus, api: PodStatus | undefined): PodStatus {
  const mine = own.conditions ?? [];
  const others = (api?.conditions ?? []).filter(({ type }) => !mine.some((condition) => condition.type === type));
  return { ...own, conditions: [...mine, ...others] };
}

function terminationMessage(kubelet: Kubelet, uid: string, container: Container, status: RuntimeContainer): string {
  if (status.message !== '') return status.message;
  const written = kubelet.env.disk.read(terminationLogPath(uid, container.name, restartCountOf(status))) ?? '';
  if (written !== '') return written.slice(-MESSAGE_BYTES);
  if (container.terminationMessagePolicy !== 'FallbackToLogsOnError' || status.exitCode === 0) return '';
  const lines = (kubelet.env.disk.read(containerLogPath(kubelet.pleg.get(uid), status)) ?? '').split('\n').slice(0, -1);
  return lines
    .slice(-80)
    .map((line) => `${line.replace(/^\S+ \S+ [FP] /, '')}${/^\S+ \S+ P /.test(line) ? '' : '\n'}`)
    .join('')
    .slice(-2048);
}
