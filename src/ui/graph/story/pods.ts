import { conditionOf } from '../../../api/conditions.ts';
import { includesLabels } from '../../../api/selector.ts';
import type { Pod } from '../../../api/types.gen.ts';
import { applicationOf, waitingFor } from '../../../cluster/notices/pods.ts';
import { nameIn } from '../../../cluster/stored.ts';
import { SECOND } from '../../../sim/env.ts';
import { PREFIX, readAs } from '../../stores/parse.ts';
import { podsOf, type PodView } from '../../stores/pods.ts';
import type { StoredObject, World } from '../../stores/world.ts';
import { answerOfPod } from '../explanations/answers/pod.ts';
import { readyEndpoints } from '../explanations/answers/service.ts';
import { answerOfWaitingPod } from '../explanations/answers/waiting.ts';
import { storedUnder } from '../selectors/stored-under.ts';
import { counted } from '../selectors/words.ts';
import { Rank, sentences, timeOf, type Moment, type Story, type Teller } from './story.ts';
import { failedVisits } from './visits.ts';

/** The newest pods stand for all others, so that a large cluster costs no more. */
const MAX_PODS = 12;
/** A new container may need this time to become Ready. */
const START = 20 * SECOND;

/** Pods that do not work, or not yet. */
export const pods: Teller = (moment) => {
  const waiting = podsOf(moment.world).filter(isWaiting);
  const owners = new Map(
    waiting.map((view) => [`${view.controller || view.uid} ${view.shape} ${view.node === ''}`, view]),
  );
  return [...owners.values()]
    .slice(-MAX_PODS)
    .reverse()
    .flatMap((view) => {
      const alike = waiting.filter((one) => one.controller === view.controller && one.shape === view.shape);
      const count = view.controller === '' ? 1 : alike.filter((one) => (one.node === '') === (view.node === '')).length;
      return storyOfPod(moment, view, count) ?? [];
    });
};

export function isWaiting({ shape, hasChip }: PodView): boolean {
  return !hasChip && (shape === 'pending' || shape === 'unready' || shape === 'pull' || shape === 'crash');
}

/** `count`: so many pods of its owner are in the same state. */
export function storyOfPod(moment: Moment, view: PodView, count: number): Story | undefined {
  const { world } = moment;
  const stored = world.pods.get(view.key);
  if (stored === undefined) return undefined;
  const pod = readAs('pods', stored);
  // The story of its Job tells about it.
  if (pod.status?.phase === 'Failed' && view.controller !== '') return undefined;
  const who = count === 1 ? `The pod ${view.name}` : `${count} pods of ${applicationOf(pod)}`;
  const verb = (one: string, many: string): string => `${who} ${count === 1 ? one : many}`;
  const subject = { kind: 'pod', uid: view.uid, key: view.key, host: view.node } as const;
  const told = problemOf(moment, view, stored, verb);
  if (told !== undefined) return { rank: Rank.pods, bad: true, subject, ...told };
  const says = `${verb('is', 'are')} starting.`;
  const more = view.shape === 'unready' ? 'A pod gets requests only when it is Ready.' : undefined;
  return { topic: 'starting', rank: Rank.progress, bad: false, says, more, subject, waits: true };
}

type Told = Pick<Story, 'topic' | 'says'> & Partial<Story>;
type Verb = (one: string, many: string) => string;

function problemOf(moment: Moment, view: PodView, stored: StoredObject, verb: Verb): Told | undefined {
  const { world, history, epoch } = moment;
  const pod = readAs('pods', stored);
  if (view.node === '') {
    const { bad, says } = answerOfWaitingPod(world, history, pod);
    const waits = bad || (pod.spec?.schedulingGates ?? []).length > 0;
    return waits ? { topic: 'pending', bad, says: `${verb('is', 'are')} Pending.`, more: says } : undefined;
  }
  const image = waitingFor(pod, 'ErrImagePull', 'ImagePullBackOff', 'InvalidImageName', 'ErrImageNeverPull')?.image;
  if (image !== undefined)
    return { topic: 'no-image', says: `${verb('cannot', 'cannot')} start: the image ${image} cannot be pulled.` };
  if (view.shape === 'unready') return notReady(moment, pod, verb);
  const answer = answerOfPod(world, history, stored, epoch);
  if (pod.status?.phase === 'Failed')
    return { topic: 'failed', rank: Rank.lasting, says: `${verb('has', 'have')} failed.`, more: answer.says };
  if (view.shape === 'crash' && waitingFor(pod, 'CreateContainerConfigError') === undefined) {
    const next = answer.next && { text: 'The kubelet tries again', at: answer.next.at, margin: 3 * SECOND };
    const isLoop = pod.status?.containerStatuses?.some(({ restartCount }) => restartCount > 0) === true;
    const says = isLoop ? `${verb('crashes', 'crash')} again and again.` : `${verb('has', 'have')} crashed.`;
    return { topic: 'crash', says, next, more: answer.bad ? answer.says : undefined, waits: true };
  }
  if (!answer.bad) return undefined;
  const [detail = answer.says] = answer.details ?? [];
  if (detail.includes('Multi-Attach')) {
    const more = 'The disk is still attached to another node. The cluster takes it from a silent node after 6 minutes.';
    return {
      topic: 'disk-held',
      says: `${verb('waits for its', 'wait for their')} disk on ${view.node}.`,
      more,
      waits: true,
    };
  }
  return { topic: 'cannot-start', says: `${verb('cannot', 'cannot')} start.`, more: detail, waits: true };
}

function notReady(moment: Moment, pod: Partial<Pod>, verb: Verb): Told | undefined {
  const { world, now } = moment;
  const ready = conditionOf(pod.status?.conditions, 'Ready');
  const starts = (pod.status?.containerStatuses ?? []).map(({ state }) => timeOf(moment, state?.running?.startedAt));
  const started = Math.max(0, ...starts.map((at) => at ?? now));
  const wasReady = (timeOf(moment, ready?.lastTransitionTime) ?? 0) > started;
  if (ready?.status === 'True' || (!wasReady && now - started < START)) return undefined;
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
