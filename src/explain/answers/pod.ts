import { diagnosePod, processOfContainer, unknownImageOf, type PodReason } from '../../observe/diagnosis/pod.ts';
import { crashOf, lastEndOf, statusesOf } from '../../observe/diagnosis/pod-report.ts';
import { counted } from '../../observe/selectors/words.ts';
import { conditionOf } from '../../api/conditions.ts';
import type { ContainerStatus, Pod } from '../../api/types.gen.ts';
import { parseDuration } from '../../lib/duration.ts';
import { parseTime } from '../../lib/time.ts';
import type { Micros } from '../../sim/env.ts';
import type { History } from '../../observe/model/history.ts';
import { readAs } from '../../observe/store/stored.ts';
import { podsOn } from '../../observe/model/pods.ts';
import type { StoredObject, World } from '../../observe/model/world.ts';
import type { Answer } from './answer.ts';
import { answerOfTerminating } from './deletion.ts';
import { missingWork } from './duties.ts';
import { evictionOf } from './eviction.ts';
import { answerOfLoad } from './load.ts';
import { placementOf } from './placement.ts';
import { answerOfWaitingPod } from './waiting.ts';

const LAST_LINES = 3;

/** Why a pod is in its present state: what its API object says, and what keeps the cluster from changing it. */
export function answerOfPod(world: World, history: History, stored: StoredObject, epoch: Micros): Answer {
  const pod = readAs('pods', stored);
  const node = pod.spec?.nodeName ?? '';
  const reason = diagnosePod(world, pod, epoch + world.now);
  if (reason.kind === 'terminating') return answerOfTerminating(world, pod);
  if (reason.kind === 'unscheduled') return answerOfWaitingPod(world, history, pod);
  const load = answerOfLoad({ world, history }, stored, reason);
  if (reason.kind === 'failed') return load ?? { bad: true, says: failureOf(pod) };
  if (reason.kind === 'succeeded') return { bad: false, says: 'It completed successfully.' };
  const silent = missingWork(world, node, 'node lease', 'pod sync');
  const eviction = evictionOf(world, pod, node, epoch);
  if (eviction !== undefined) return eviction;
  if (silent.length > 0)
    return {
      bad: true,
      says: `The cluster has not heard from ${node}. The API shows this Pod's last known status.`,
      missing: silent,
    };
  if ('container' in reason) return { ...containerAnswer(history, node, reason, epoch), ...load };
  if (load !== undefined) return load;
  if (reason.kind === 'blocked' || reason.kind === 'disk-held')
    return { bad: true, says: 'Its containers cannot start yet.', details: [reason.message] };
  const details = placementOf(history, pod);
  if (reason.kind === 'starting')
    return {
      bad: false,
      says: `The kubelet on ${node} is starting its containers.`,
      details,
      missing: missingWork(world, node, 'pod status'),
    };
  if (podsOn(world, node).find(({ uid }) => uid === pod.metadata?.uid)?.shape === 'crash')
    return { bad: true, says: 'A container exited with an error. The kubelet has not reported it yet.' };
  if (reason.kind !== 'not-ready') return { bad: false, says: `It is running on ${node}.`, details };
  const { message = 'its readiness probe has not succeeded' } = conditionOf(pod.status?.conditions, 'Ready') ?? {};
  return reason.message === undefined
    ? { bad: true, says: `It is running but not Ready: ${message}` }
    : { bad: true, says: 'It is running but not Ready, so Services send it no requests.', details: [reason.message] };
}

/** The reason for a failed pod's end: the kubelet's message, or else the first container that ended with an error. */
function failureOf(pod: Partial<Pod>): string {
  const { message, reason } = pod.status ?? {};
  const container = statusesOf(pod).find(({ state }) => state?.terminated?.exitCode);
  return message ?? (container ? `${endText(container)}.` : `It failed${reason === undefined ? '' : `: ${reason}`}.`);
}

function endText(container: ContainerStatus): string {
  const { reason, message } = lastEndOf(container) ?? {};
  if (reason === 'StartError') return `Container ${container.name} could not start: ${message}`;
  const memory = crashOf(container).kind === 'out-of-memory' ? ' because it exceeded its memory limit' : '';
  return `Container ${container.name} exited with code ${lastEndOf(container)?.exitCode ?? '?'}${memory}`;
}

function timesOf({ restartCount, state }: ContainerStatus): string {
  return `${counted(restartCount + (state?.running ? 0 : 1), 'time')} so far`;
}

function containerAnswer(
  history: History,
  node: string,
  reason: Extract<PodReason, { container: unknown }>,
  epoch: Micros,
): Answer {
  const { container } = reason;
  const { reason: word = '', message = '' } = container.state?.waiting ?? {};
  switch (reason.kind) {
    case 'no-image':
      return {
        bad: true,
        says: `The image ${container.image} cannot be pulled.`,
        details: [message],
        image: unknownImageOf(container),
      };
    case 'bad-config':
    case 'cannot-start': {
      // The waiting reason alternates between attempts, while the last state keeps the runtime's error.
      const end = word.startsWith('Create') ? undefined : lastEndOf(container);
      const error = end?.reason === 'StartError' ? end : { reason: word, message };
      return {
        bad: true,
        says: `Container ${container.name} cannot start: ${error.reason}`,
        details: [error.message ?? ''],
      };
    }
    case 'crashed':
    case 'out-of-memory':
      return crashAnswer(history, node, container, message, epoch);
    case 'probe-failed':
      return {
        ...crashAnswer(history, node, container, message, epoch),
        says: `The kubelet stopped container ${container.name} because its ${reason.probe} probe failed, ${timesOf(container)}.`,
        details: reason.message === undefined ? [] : [reason.message],
        log: [],
      };
  }
}

function crashAnswer(history: History, node: string, status: ContainerStatus, message: string, epoch: Micros): Answer {
  const ended = lastEndOf(status);
  const finished = parseTime(ended?.finishedAt ?? '');
  // The kubelet names the length of the pause in its message only.
  const pause = /^back-off (\S+) /.exec(message)?.[1];
  const since = finished === undefined ? undefined : finished - epoch;
  const log = (history.outputs.get(processOfContainer(node, ended?.containerID))?.items ?? [])
    .map(({ text }) => text)
    .join('');
  return {
    bad: true,
    says: `${endText(status)}, ${timesOf(status)}.`,
    ...(ended?.exitCode === 0 && {
      details: ['With restartPolicy Always, a container needs a command that keeps running.'],
    }),
    log: log
      .trimEnd()
      .split('\n')
      .slice(-LAST_LINES)
      .filter((line) => line !== ''),
    ...(since === undefined || pause === undefined
      ? {}
      : { next: { text: 'Next restart', at: since + parseDuration(pause), since } }),
  };
}
