import { conditionOf } from '../../api/conditions.ts';
import { includesLabels } from '../../api/selector.ts';
import { TAINT_CONTROL_PLANE } from '../../api/taints.ts';
import type { Pod } from '../../api/types.gen.ts';
import { applicationOf, waitingFor } from '../../observe/notices/pods.ts';
import { nameIn } from '../../observe/store/stored.ts';
import { MINUTE, SECOND } from '../../sim/env.ts';
import { PREFIX, readAs } from '../../observe/model/parse.ts';
import { podsOf, type PodView } from '../../observe/model/pods.ts';
import type { StoredObject, World } from '../../observe/model/world.ts';
import { answerOfPod } from '../answers/pod.ts';
import { readyEndpoints } from '../answers/service.ts';
import { answerOfWaitingPod } from '../answers/waiting.ts';
import { otherScheduler } from '../../observe/selectors/other-scheduler.ts';
import { storedUnder } from '../../observe/selectors/stored-under.ts';
import { counted } from '../../observe/selectors/words.ts';
import { Rank, sentences, timeOf, type Moment, type Headline, type Teller } from './headline.ts';
import { failedVisits } from './visits.ts';

/** The newest pods stand for all others, so that a large cluster costs no more. */
const MAX_PODS = 12;
/** A new container may need this time to become Ready. */
const START = 20 * SECOND;

/** After this time, a problem no longer hides the progress of other applications. */
const OLD = 3 * MINUTE;

/** Pods that do not work, or not yet. */
export const pods: Teller = (moment) => {
  const groups = new Map<string, { readonly view: PodView; readonly count: number }>();
  for (const view of podsOf(moment.world)) {
    if (!isWaiting(view)) continue;
    const key = `${view.controller || view.uid} ${view.shape} ${view.node === ''}`;
    groups.set(key, { view, count: (groups.get(key)?.count ?? 0) + 1 });
  }
  const newest = [...groups.values()].slice(-MAX_PODS).reverse();
  return [...newest.flatMap(({ view, count }) => headlineOfPod(moment, view, count) ?? []), ...betweenCrashes(moment)];
};

/** A pod in a crash loop runs for some seconds at each attempt. */
function betweenCrashes(moment: Moment): Headline[] {
  const { world, history, now } = moment;
  const { subject } = history.notices.items.findLast(({ kind }) => kind === 'crash-loop') ?? {};
  const stored = subject?.kind === 'object' ? world.pods.get(subject.key) : undefined;
  if (stored === undefined) return [];
  const { metadata, status } = readAs('pods', stored);
  const isAttempt = status?.containerStatuses?.some(
    ({ state, restartCount }) => restartCount > 0 && now - (timeOf(moment, state?.running?.startedAt) ?? now) < START,
  );
  if (isAttempt !== true || metadata?.deletionTimestamp !== undefined) return [];
  const says = `The pod ${nameIn(stored.key)} crashes again and again.`;
  const rank = now - stored.createdAt > OLD ? Rank.lasting : Rank.pods;
  return [{ topic: 'crash', rank, bad: true, says, more: 'The kubelet has started it once more.', subject }];
}

export function isWaiting({ shape, hasChip }: PodView): boolean {
  return !hasChip && (shape === 'pending' || shape === 'unready' || shape === 'pull' || shape === 'crash');
}

/** `count`: so many pods of its owner are in the same state. */
export function headlineOfPod(moment: Moment, view: PodView, count: number): Headline | undefined {
  const { world } = moment;
  const stored = world.pods.get(view.key);
  if (stored === undefined) return undefined;
  const pod = readAs('pods', stored);
  if (pod.metadata?.deletionTimestamp !== undefined) return undefined;
  // The headline of its Job tells about it.
  if (pod.status?.phase === 'Failed' && view.controller !== '') return undefined;
  const who = count === 1 ? `The pod ${view.name}` : `${count} pods of ${applicationOf(pod)}`;
  const verb = (one: string, many: string): string => `${who} ${count === 1 ? one : many}`;
  const subject = { kind: 'pod', uid: view.uid, key: view.key, host: view.node } as const;
  const told = problemOf(moment, view, stored, verb);
  const isSystem = view.namespace === 'kube-system';
  const since = timeOf(moment, conditionOf(pod.status?.conditions, 'Ready')?.lastTransitionTime) ?? view.createdAt;
  const isOld = moment.now - (view.shape === 'unready' ? since : view.createdAt) > OLD;
  if (told !== undefined) return { rank: isSystem || isOld ? Rank.lasting : Rank.pods, bad: true, subject, ...told };
  if (isSystem) return undefined;
  const says = `${verb('is', 'are')} starting.`;
  const more = view.shape === 'unready' ? 'A pod gets requests only when it is Ready.' : undefined;
  return { topic: 'starting', rank: Rank.progress, bad: false, says, more, subject, waits: true };
}

type Told = Pick<Headline, 'topic' | 'says'> & Partial<Headline>;
type Verb = (one: string, many: string) => string;

function problemOf(moment: Moment, view: PodView, stored: StoredObject, verb: Verb): Told | undefined {
  const { world, history, epoch } = moment;
  const pod = readAs('pods', stored);
  if (view.node === '') {
    const { bad, says } = answerOfWaitingPod(world, history, pod);
    const waits = bad || (pod.spec?.schedulingGates ?? []).length > 0 || otherScheduler(pod.spec) !== undefined;
    return waits ? { topic: 'pending', bad, says: `${verb('is', 'are')} Pending.`, more: shortened(says) } : undefined;
  }
  const image = waitingFor(pod, 'ErrImagePull', 'ImagePullBackOff', 'InvalidImageName', 'ErrImageNeverPull')?.image;
  if (image !== undefined)
    return {
      topic: 'no-image',
      says: `${verb('cannot', 'cannot')} start: the image ${image} cannot be pulled.`,
      image: answerOfPod(world, history, stored, epoch).image,
    };
  if (view.shape === 'unready') return notReady(moment, pod, verb);
  const answer = answerOfPod(world, history, stored, epoch);
  if (pod.status?.phase === 'Failed')
    return { topic: 'failed', rank: Rank.lasting, says: `${verb('has', 'have')} failed.`, more: answer.says };
  const hasEnded = pod.status?.containerStatuses?.some(
    ({ state, lastState }) => state?.terminated ?? lastState?.terminated,
  );
  if (
    view.shape === 'crash'
      ? !waitingFor(pod, 'CreateContainerConfigError')
      : hasEnded === true && answer.says.includes('exit code')
  ) {
    // The kubelet looks at a failing pod every 10 to 15 s.
    const next = answer.next && {
      text: 'The kubelet tries again',
      at: answer.next.at + 7 * SECOND,
      margin: 10 * SECOND,
    };
    const isLoop = pod.status?.containerStatuses?.some(({ restartCount }) => restartCount > 0) === true;
    const says = isLoop ? `${verb('crashes', 'crash')} again and again.` : `${verb('has', 'have')} crashed.`;
    return { topic: 'crash', says, next, more: answer.bad && hasEnded === true ? answer.says : undefined, waits: true };
  }
  if (!answer.bad) return undefined;
  const [detail = answer.says] = answer.details ?? [];
  if (detail.includes('Multi-Attach')) {
    const more =
      'Another node still has it. A dead node loses it when it is out of service, or 6 minutes after its pod is gone.';
    return {
      topic: 'disk-held',
      rank: Rank.pods,
      says: `${verb('waits for its', 'wait for their')} disk on ${view.node}.`,
      more,
      waits: true,
    };
  }
  return { topic: 'cannot-start', says: `${verb('cannot', 'cannot')} start.`, more: detail, waits: true };
}

/** The two most frequent reasons of the scheduler, without the usual taint of control planes. */
function shortened(reasons: string): string {
  const parts = reasons.replace(/\.$/, '').split(/, (?=\d+ nodes?: )/);
  const unusual = parts.filter((part, i) => i === 0 || !part.includes(TAINT_CONTROL_PLANE));
  return `${unusual.slice(0, 2).join(', ').replaceAll('node.kubernetes.io/', '')}.`;
}

function notReady(moment: Moment, pod: Partial<Pod>, verb: Verb): Told | undefined {
  const { world, now } = moment;
  const ready = conditionOf(pod.status?.conditions, 'Ready');
  const starts = (pod.status?.containerStatuses ?? []).map(({ state }) => timeOf(moment, state?.running?.startedAt));
  const started = Math.max(0, ...starts.map((at) => at ?? now));
  const wasReady = (timeOf(moment, ready?.lastTransitionTime) ?? 0) > started;
  // metrics-server needs two measurements.
  const isStarting =
    pod.metadata?.namespace === 'kube-system' ? now - started < 3 * START : !wasReady && now - started < START;
  if (ready?.status === 'True' || isStarting) return undefined;
  const says = `${verb('runs, but is', 'run, but are')} not Ready.`;
  const service = serviceOf(world, pod);
  if (service === undefined) return { topic: 'not-ready', says };
  const left = readyEndpoints(world, service.key);
  const goes =
    left === 0
      ? 'has no endpoint left'
      : `sends requests only to the ${left === 1 ? 'Ready pod' : counted(left, 'Ready pod')}`;
  return {
    topic: 'not-ready',
    says,
    more: sentences(`The Service ${nameIn(service.key)} ${goes}.`, failedVisits(moment)),
  };
}

function serviceOf(world: World, { metadata }: Partial<Pod>): StoredObject | undefined {
  return storedUnder(world, PREFIX.services).find((stored) => {
    const { spec, metadata: own } = readAs('services', stored);
    if (spec?.selector === undefined || spec.publishNotReadyAddresses === true) return false;
    return own?.namespace === metadata?.namespace && includesLabels(spec.selector, metadata?.labels);
  });
}
