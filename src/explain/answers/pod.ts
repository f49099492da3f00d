import { conditionOf } from '../../api/conditions.ts';
import type { ContainerStatus, Pod } from '../../api/types.gen.ts';
import { parseDuration } from '../../lib/duration.ts';
import { parseTime } from '../../lib/time.ts';
import type { Micros, ProcessId } from '../../sim/env.ts';
import type { History } from '../../observe/model/history.ts';
import { readAs } from '../../observe/model/parse.ts';
import { podsOn } from '../../observe/model/pods.ts';
import type { StoredObject, World } from '../../observe/model/world.ts';
import type { Answer } from './answer.ts';
import { answerOfTerminating } from './deletion.ts';
import { missing } from './duties.ts';
import { evictionOf } from './eviction.ts';
import { placementOf } from './placement.ts';
import { answerOfWaitingPod } from './waiting.ts';
import { newestEvent } from './warnings.ts';

const LAST_LINES = 3;

/** Why a pod is in its present state: what its API object says, and what keeps the cluster from changing it. */
export function answerOfPod(world: World, history: History, stored: StoredObject, epoch: Micros): Answer {
  const pod = readAs('pods', stored);
  const node = pod.spec?.nodeName ?? '';
  if (pod.metadata?.deletionTimestamp !== undefined) return answerOfTerminating(world, pod);
  if (node === '') return answerOfWaitingPod(world, history, pod);
  const { phase } = pod.status ?? {};
  if (phase === 'Failed') return { bad: true, says: failureOf(pod) };
  if (phase === 'Succeeded') return { bad: false, says: 'Its work is done.' };
  const silent = missing(world, node, 'node lease', 'pod sync');
  const eviction = evictionOf(world, pod, node, epoch);
  if (eviction !== undefined) return eviction;
  if (silent.length > 0)
    return {
      bad: true,
      says: `The cluster has not heard from ${node}. The API keeps the last state of this Pod.`,
      missing: silent,
    };
  const statuses = [...(pod.status?.initContainerStatuses ?? []), ...(pod.status?.containerStatuses ?? [])];
  for (const status of statuses) {
    const answer = containerAnswer(history, node, status, epoch);
    if (answer !== undefined) return { ...answer, ...probeFailure(world, pod, status) };
  }
  const real = podsOn(world, node).find(({ uid }) => uid === pod.metadata?.uid);
  if (phase === 'Running' && real?.shape === 'crash')
    return { bad: true, says: 'A container has ended with an error. The kubelet has not reported it yet.' };
  const ready = conditionOf(pod.status?.conditions, 'Ready');
  if (phase === 'Running' && ready?.status !== 'True') {
    const probe = newestEvent(world, pod, ['Unhealthy'], /^(Readiness|Startup) probe/);
    return probe === undefined
      ? { bad: true, says: `It runs but is not Ready: ${ready?.message ?? 'its readiness probe has not succeeded'}` }
      : { bad: true, says: 'It runs but is not Ready, so Services send it no requests.', details: [probe] };
  }
  const failed = phase === 'Running' ? undefined : obstacleOf(world, pod);
  if (failed !== undefined) return { bad: true, says: 'Its containers cannot start yet.', details: [failed] };
  return phase === 'Running'
    ? { bad: false, says: `It runs on ${node}.`, details: placementOf(history, pod) }
    : {
        bad: false,
        says: `The kubelet of ${node} starts its containers.`,
        details: placementOf(history, pod),
        missing: missing(world, node, 'pod status'),
      };
}

/** Reasons of the events for what a pod needs before its first container. */
const CANNOT_START = ['FailedMount', 'FailedAttachVolume', 'FailedMapVolume', 'FailedCreatePodSandBox'];

/** While a disk is not attached, the kubelet reports a time-out every two minutes. The older event names the cause. */
function obstacleOf(world: World, pod: Partial<Pod>): string | undefined {
  const newest = newestEvent(world, pod, CANNOT_START);
  if (newest?.includes('Unable to attach or mount volumes') !== true) return newest;
  const attach = newestEvent(world, pod, ['FailedAttachVolume', 'SuccessfulAttachVolume']);
  return attach === undefined || attach.includes('Attach succeeded') ? newest : attach;
}

/** Exit codes of containers that a signal stopped. */
const STOPPED = [0, 137, 143];

/** The kubelet restarts a container whose probe fails. Its exit code does not tell this. */
function probeFailure(world: World, pod: Partial<Pod>, status: ContainerStatus): Partial<Answer> {
  const { state, lastState, name, restartCount } = status;
  const ended = state?.terminated ?? lastState?.terminated;
  if (
    ended === undefined ||
    ended.reason === 'OOMKilled' ||
    state?.running !== undefined ||
    !STOPPED.includes(ended.exitCode ?? 0)
  )
    return {};
  const killed = newestEvent(world, pod, ['Killing'], /failed (liveness|startup) probe, will be restarted$/);
  if (killed?.includes(` ${name} `) !== true) return {};
  const probe = newestEvent(world, pod, ['Unhealthy'], /^(Liveness|Startup) probe/);
  return {
    says: `The kubelet stopped container ${name} because its probe failed, ${restartCount + 1} times so far.`,
    details: probe === undefined ? [] : [probe],
    log: [],
  };
}

/** The reason for a failed pod's end: the kubelet's message, or else the first container that ended with an error. */
function failureOf({ status }: Partial<Pod>): string {
  if (status?.message !== undefined) return status.message;
  const containers = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
  for (const { name, state } of containers) {
    const { exitCode = 0, reason } = state?.terminated ?? {};
    if (exitCode !== 0) return `Container ${name} ended with exit code ${exitCode}${memoryText(reason)}.`;
  }
  return `It failed${status?.reason === undefined ? '' : `: ${status.reason}`}.`;
}

const memoryText = (reason: string | undefined): string =>
  reason === 'OOMKilled' ? ', because it used more memory than its limit' : '';

function containerAnswer(history: History, node: string, status: ContainerStatus, epoch: Micros): Answer | undefined {
  const { reason = '', message = '' } = status.state?.waiting ?? {};
  switch (reason) {
    case 'ErrImagePull':
    case 'ImagePullBackOff':
      return {
        bad: true,
        says: `The image ${status.image} cannot be pulled.`,
        details: [message],
        image: UNKNOWN_IMAGE.test(message) ? status.image : undefined,
      };
    case 'InvalidImageName':
      return { bad: true, says: `The image ${status.image} cannot be pulled.`, details: [message] };
    case 'CrashLoopBackOff':
      return crashAnswer(history, node, status, message, epoch);
    case '':
      return (status.state?.terminated?.exitCode ?? 0) === 0
        ? undefined
        : crashAnswer(history, node, status, message, epoch);
    case 'ContainerCreating':
    case 'PodInitializing':
      return undefined;
    default:
      return { bad: true, says: `Container ${status.name} cannot start: ${reason}`, details: [message] };
  }
}

/** The registry answers so for a name that it lacks. It has an image whose login is missing, and a stand-in cannot cure its other problems. */
const UNKNOWN_IMAGE = /: not found|insufficient_scope|no such host/;

function crashAnswer(history: History, node: string, status: ContainerStatus, message: string, epoch: Micros): Answer {
  const ended = status.state?.terminated ?? status.lastState?.terminated;
  const finished = parseTime(ended?.finishedAt ?? '');
  // The kubelet names the length of the pause in its message only.
  const pause = /^back-off (\S+) /.exec(message)?.[1];
  const since = finished === undefined ? undefined : finished - epoch;
  const id: ProcessId = `${node}/${(ended?.containerID ?? '').replace(/^.*:\/\//, '')}`;
  const log = (history.outputs.get(id)?.items ?? []).map(({ text }) => text).join('');
  return {
    bad: true,
    says: `Container ${status.name} ended with exit code ${ended?.exitCode ?? '?'}${memoryText(ended?.reason)}, ${status.restartCount + 1} times so far.`,
    log: log
      .trimEnd()
      .split('\n')
      .slice(-LAST_LINES)
      .filter((line) => line !== ''),
    ...(since === undefined || pause === undefined
      ? {}
      : { next: { text: 'Next start in', at: since + parseDuration(pause), since } }),
  };
}
