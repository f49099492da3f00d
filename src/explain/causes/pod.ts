// Each function of this folder turns a typed reason into the steps that led to it. The decisive action comes first. No steps: no evidence.
import type { ContainerStatus, Pod } from '../../api/types.gen.ts';
import { diagnoseMachineKill } from '../../observe/diagnosis/machine-memory.ts';
import { diagnoseProbes, processesOf } from '../../observe/diagnosis/overload.ts';
import { diagnosePod, type PodReason } from '../../observe/diagnosis/pod.ts';
import { lastEndOf, reportOf, statusesOf } from '../../observe/diagnosis/pod-report.ts';
import { versionsOf } from '../../observe/model/writes.ts';
import { machineOfPod } from '../../observe/model/node-names.ts';
import { parseTime } from '../../lib/time.ts';
import { MINUTE, SECOND, type Micros } from '../../sim/env.ts';
import { blamed, enderOf } from '../../observe/diagnosis/blame.ts';
import { isHeldUp } from '../answers/pod.ts';
import { faultBehindPod } from '../answers/pod-faults.ts';
import { answerOfSandboxLoss } from '../answers/sandbox.ts';
import { stepsToCause, stepsToWrite } from '../questions/chain.ts';
import type { Facts } from '../questions/question.ts';
import { heartbeatGapAt } from '../questions/heartbeat-gap.ts';
import { stepsFor, stepsToFault } from '../questions/steps.ts';
import type { Step } from '../why.ts';
import { creationOf, keyOfPod, lastChange, lastBreakingWrite, newest, sourceOf, type PodField } from './changes.ts';
import {
  changedInputs,
  configurationsAt,
  podHistoriesUpTo,
  ofContainers,
  STABLE_AFTER,
  withRestart,
  type PodHistory,
  type Onset,
} from './inputs.ts';
import { causesOfMachineKill, causesOfQueuedProbe } from './overload.ts';
import { causesOfPending } from './pending.ts';

export function causesOfPod(facts: Facts, pod: Partial<Pod>, at: Micros): Step[] {
  const node = pod.spec?.nodeName ?? '';
  const gap = heartbeatGapAt(facts, node, at);
  if (gap !== undefined) return stepsFor(facts.history, gap.cause);
  const reason = diagnosePod(facts.world, pod, facts.epoch + at);
  const behind = reason.kind === 'terminating' ? undefined : faultBehindPod(facts, pod, reason, at);
  if (behind !== undefined) return stepsToFault(facts.history, behind.fault);
  switch (reason.kind) {
    case 'ready':
      return isHeldUp(facts, pod, reason) ? causesOfFailure(facts, pod, reason, at) : stoppedBy(facts, pod, at);
    case 'succeeded':
      return stoppedBy(facts, pod, at);
    case 'unscheduled':
      return causesOfPending(facts, pod, at);
    case 'starting':
      return isHeldUp(facts, pod, reason)
        ? causesOfFailure(facts, pod, reason, at)
        : stepsToWrite(facts, creationOf(facts, pod));
    case 'disk-held':
      return stepsToWrite(facts, creationOf(facts, pod));
    case 'terminating':
      return stepsToWrite(
        facts,
        lastBreakingWrite(
          versionsOf(facts, 'pods', keyOfPod(pod), at),
          (version) => !version.metadata?.deletionTimestamp,
        ),
      );
    case 'no-image':
      return causesOfPull(facts, pod, reason.container, at);
    case 'blocked':
      return causesOfMissingConfig(facts, pod, reason.message, at);
    case 'bad-config':
      return causesOfMissingConfig(facts, pod, reason.container.state?.waiting?.message ?? '', at);
    default:
      return causesOfFailure(facts, pod, reason, at);
  }
}

/** A person has ended or paused a container. */
export function stoppedBy(facts: Facts, pod: Partial<Pod>, at: Micros): Step[] {
  const { world, history } = facts;
  const loss = answerOfSandboxLoss(facts, pod);
  if (loss?.cause !== undefined && loss.cause.at <= at) return stepsFor(history, loss.cause);
  const ids = processesOf(world, pod);
  const fault = history.faults.items.findLast(
    ({ outage, at: began, until = Infinity }) =>
      began <= at &&
      ids.some((id) => outage?.ended?.includes(id) === true || (until >= at && outage?.stopped.includes(id))),
  );
  const ender = ids
    .map((id) => enderOf(facts, world.processes.get(id)))
    .find((cause) => cause && cause.at <= at && cause.at > (creationOf(facts, pod)?.at ?? at));
  return stepsFor(history, history.causes.get(fault?.cause ?? '') ?? ender);
}

function causesOfPull(facts: Facts, pod: Partial<Pod>, { name, state }: ContainerStatus, at: Micros): Step[] {
  const { message = '' } = state?.waiting ?? {};
  const image = sourceOf(
    facts,
    pod,
    at,
    ofContainers(name, (container) => container.image),
  );
  if (/timeout|connection re|no route|deadline/.test(message)) {
    const fault = blamed(
      facts,
      { hosts: ['registry'], programs: ['registry'], peers: [machineOfPod(facts.world, pod)] },
      creationOf(facts, pod)?.at ?? at,
      at,
    );
    return fault === undefined ? [] : [...stepsFor(facts.history, fault), ...stepsToWrite(facts, image)];
  }
  if (message.includes('no space left')) return [];
  const secretChanges = configurationsAt(facts, pod, at)
    .filter((config) => pod.spec?.imagePullSecrets?.some((secret) => secret.name === config.name))
    .map(({ versions }) => lastChange(versions, ({ data }) => data));
  const credentialChanges = [sourceOf(facts, pod, at, ({ spec }) => spec?.imagePullSecrets), ...secretChanges];
  return stepsToWrite(facts, /401|no basic auth/.test(message) ? newest([image, ...credentialChanges]) : image);
}

/** The kubelet's message names what the pod lacks. Either somebody removed that, or the pod has begun to ask for it. */
function causesOfMissingConfig(facts: Facts, pod: Partial<Pod>, message: string, at: Micros): Step[] {
  const words = message.split(/[^\w.-]/);
  const missingConfig = configurationsAt(facts, pod, at).findLast(({ name }) => words.includes(name));
  if (missingConfig === undefined) {
    const user: PodField = (template) => [
      template.spec?.securityContext,
      ofContainers(undefined, (own) => [own.image, own.securityContext])(template),
    ];
    const volume = pod.spec?.volumes?.find(({ name }) => words.includes(name) && !name.startsWith('kube-api-access-'));
    const field: PodField | undefined = words.includes('runAsNonRoot')
      ? user
      : volume && (({ spec }) => spec?.volumes?.find(({ name }) => name === volume.name));
    return stepsToWrite(facts, field && sourceOf(facts, pod, at, field));
  }
  const key = /(?:find key|config key:|secret key:) (\S+)/.exec(message)?.[1];
  // This count changes whenever the spec gains or loses a reference to the missing key or object.
  const referenceCount: PodField = ({ spec }) =>
    JSON.stringify([spec]).split(`"${key ?? missingConfig.name}"`).length - 1;
  const referenceChange = sourceOf(facts, pod, at, referenceCount);
  const removal = lastBreakingWrite(missingConfig.versions, ({ data = {} }) => key === undefined || key in data);
  return removal !== undefined && removal.at > (referenceChange?.at ?? 0)
    ? withRestart(facts, pod, removal, at)
    : stepsToWrite(facts, referenceChange);
}

function causesOfFailure(facts: Facts, pod: Partial<Pod>, reason: PodReason, at: Micros): Step[] {
  const kill = diagnoseMachineKill(facts, pod, at);
  if (kill?.users.length) return causesOfMachineKill(facts, kill);
  const stopped = stoppedBy(facts, pod, at);
  // The kubelet's own message means that the node ended the pod.
  if (stopped.length > 0 || pod.status?.message !== undefined) return stopped;
  const queued =
    reason.kind === 'probe-failed' || reason.kind === 'not-ready' ? diagnoseProbes(facts, pod, at) : undefined;
  if (queued !== undefined) return causesOfQueuedProbe(facts, queued);
  const name = 'container' in reason ? reason.container.name : undefined;
  const onset = onsetOfPod(facts, pod, at);
  if (onset === undefined)
    return reason.kind === 'not-ready' && reason.message === undefined
      ? stepsToWrite(facts, creationOf(facts, pod))
      : [];
  const likely = ofContainers(name, (container) => {
    if (reason.kind === 'out-of-memory') return container.resources?.limits?.['memory'];
    if (reason.kind === 'probe-failed') return container[`${reason.probe}Probe`];
    return reason.kind === 'not-ready'
      ? [container.readinessProbe, container.startupProbe]
      : [container.command, container.args];
  });
  const changed = changedInputs(facts, onset, name, likely);
  return changed.length > 0 ? changed : execsBefore(facts, onset);
}

/** The first of the newest pods that all have this trouble. */
export function onsetOfPod(facts: Facts, failing: Partial<Pod>, now: Micros): Onset | undefined {
  const histories = podHistoriesUpTo(facts, failing, now);
  const { kind } = diagnosePod(facts.world, failing, facts.epoch + now);
  const hasExited = ['crashed', 'out-of-memory', 'probe-failed', 'cannot-start', 'failed'].includes(kind);
  const failureTimeOf = ({ states }: PodHistory): Micros | undefined => {
    const live = states.filter(({ pod }) => reportOf(pod).kind !== 'terminating');
    if (hasExited)
      return live.find(({ pod }) =>
        statusesOf(pod).some((status) => status.restartCount > 0 || lastEndOf(status)?.exitCode),
      )?.at;
    const state = reportOf(failing).kind;
    return live[live.findLastIndex(({ pod }) => reportOf(pod).kind !== state) + 1]?.at;
  };
  // A Pod that runs to completion is Ready as soon as it starts, which proves nothing.
  const working = failing.spec?.restartPolicy === 'Always' ? 'ready' : 'succeeded';
  const wasReady = ({ states }: PodHistory): boolean => states.some(({ pod }) => reportOf(pod).kind === working);
  // A pod that left before the trouble could show proves nothing.
  const last = histories.at(-1);
  const delay = Math.min(STABLE_AFTER, last ? (failureTimeOf(last) ?? 0) - last.created.at : 0);
  const leftEarly = ({ states, created }: PodHistory): boolean =>
    states.some(({ at, pod }) => pod.metadata?.deletionTimestamp && at - created.at < delay);
  const good = histories.findLastIndex(
    (podHistory) => wasReady(podHistory) && failureTimeOf(podHistory) === undefined && !leftEarly(podHistory),
  );
  const first = histories.slice(good + 1).find(failureTimeOf);
  const at = first && failureTimeOf(first);
  if (first === undefined || at === undefined) return undefined;
  const hasWorked =
    wasReady(first) && (kind === 'not-ready' || at - first.created.at > STABLE_AFTER || failsSoonerNow(first));
  return { pod: first.pod, at, since: (hasWorked ? first : histories[good])?.created.at };
}

/** A container that once ran for a while and now fails at once has met something new, such as a full volume. */
function failsSoonerNow({ states }: PodHistory): boolean {
  const lifetimes = states
    .flatMap(({ pod }) => (pod.status?.containerStatuses ?? []).flatMap((container) => lastEndOf(container) ?? []))
    .filter(({ reason }) => reason === 'Error')
    .map(({ startedAt = '', finishedAt = '' }) => (parseTime(finishedAt) ?? 0) - (parseTime(startedAt) ?? 0));
  return (lifetimes[0] ?? 0) > 20 * SECOND + 4 * (lifetimes.at(-1) ?? 0);
}

/** The run does not record what a command did inside of a pod. So it counts only if it is the only one just before the trouble. */
function execsBefore(facts: Facts, { pod, at }: Onset): Step[] {
  const path = `/${pod.metadata?.namespace ?? ''}/pods/${pod.metadata?.name ?? ''}/exec`;
  const execs = facts.history.requests.items.filter(
    (request) => request.at <= at && request.at > at - MINUTE && request.path.includes(path),
  );
  return execs.length === 1 ? stepsToCause(facts, execs[0]?.cause) : [];
}
