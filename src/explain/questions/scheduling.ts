import { causesOfPending } from '../causes/pending.ts';
import type { Pod } from '../../api/types.gen.ts';
import { PREFIX } from '../../observe/store/stored.ts';
import type { Revision, Schedule } from '../../observe/model/world.ts';
import { writesOf } from '../../observe/model/writes.ts';
import { otherScheduler } from '../../observe/selectors/other-scheduler.ts';
import { counted, listed } from '../../observe/selectors/words.ts';
import { placementOf } from '../answers/placement.ts';
import { answerOfWaitingPod, misfitsText } from '../answers/waiting.ts';
import type { Subject } from '../subject.ts';
import { stepsOf, type Step } from '../why.ts';
import { isLeaving, pods } from './candidates.ts';
import { Likely, type Facts, type Question } from './question.ts';
import { blameOn, merged, told } from './steps.ts';
import { podIn, stepsToWrite } from './chain.ts';

/** The writes of the subject, if it is a pod. */
export function podWrites({ history }: Facts, { key = '', uid }: Subject): Revision[] {
  return key.startsWith(PREFIX.pods) ? writesOf(history, key, uid) : [];
}

const isBound = (value: string | undefined): boolean => value?.includes('"nodeName":') === true;

export const placement: Question = {
  name: 'placement',
  text: 'Why is this pod here?',
  label: 'Why here?',
  rank(facts, subject) {
    const pod = podIn(podWrites(facts, subject).at(-1));
    return subject.target.kind !== 'component' && pod.spec?.nodeName ? Likely.next : undefined;
  },
  offer: {
    needs: 'Run a pod first.',
    candidates: (facts) => pods(facts, (value) => isBound(value) && !isLeaving(value)),
  },
  answer(facts, subject) {
    const writes = podWrites(facts, subject);
    const pod = podIn(writes.at(-1));
    const node = pod.spec?.nodeName ?? '';
    const schedule = facts.history.schedules.get(pod.metadata?.uid ?? '')?.findLast((one) => one.node === node);
    const steps = merged(stepsToWrite(facts, writes[0]), scheduleSteps(facts, subject));
    if (schedule === undefined) return { bad: false, says: unscheduledText(podIn(writes[0]), node), steps };
    return { bad: false, ...choiceOf(facts, pod, schedule), steps };
  },
};

function scheduleSteps({ world, history }: Facts, { key = '', uid }: Subject): Step[] {
  return stepsOf(history, key, uid, world.now).flatMap((step) => (step.schedule ? [{ ...step, isKey: true }] : []));
}

function unscheduledText(created: Partial<Pod>, node: string): string {
  if (created.metadata?.ownerReferences?.[0]?.kind === 'Node')
    return `The kubelet of ${node} runs it from a file on its disk, without a scheduler.`;
  if (created.spec?.nodeName === node) return `Its spec named ${node} from the start, so no scheduler chose.`;
  const other = otherScheduler(created.spec);
  return other === undefined
    ? `It was bound to ${node}, but the page has no record of a scheduler's reasons.`
    : `It asked for the scheduler ${other}, and was bound to ${node}. The page does not know that program's reasons.`;
}

function choiceOf({ history }: Facts, pod: Partial<Pod>, { verdicts, node = '' }: Schedule) {
  const fitting = verdicts.filter(({ rejectedBy }) => rejectedBy === undefined);
  const total = fitting.find((verdict) => verdict.node === node)?.total;
  const best = fitting.filter((verdict) => verdict.total === total).map((verdict) => verdict.node);
  if (fitting.length <= 1) {
    const isDaemon = pod.metadata?.ownerReferences?.[0]?.kind === 'DaemonSet';
    return { says: isDaemon ? `Its DaemonSet made it for ${node}.` : `${node} was the only node that fitted.` };
  }
  if (best.length > 1) return { says: `${listed(best)} had the same best score, and the scheduler drew ${node}.` };
  const says = `${node} had the best score of the ${counted(fitting.length, 'node')} that fitted.`;
  return { says, details: placementOf(history, pod).slice(0, 1) };
}

export const pending: Question = {
  name: 'pending',
  text: 'Why is it Pending?',
  label: 'Why Pending?',
  rank(facts, subject) {
    const last = podWrites(facts, subject).at(-1);
    return last !== undefined && !isLeaving(last.value) && !podIn(last).spec?.nodeName ? Likely.first : undefined;
  },
  offer: {
    needs: 'No pod waits for a node. Cordon all workers, then run one.',
    candidates: (facts) => pods(facts, (value) => !isBound(value) && !isLeaving(value)),
  },
  answer(facts, subject) {
    const { world, history } = facts;
    const writes = podWrites(facts, subject);
    const { missing = [], misfits = [], ...answer } = answerOfWaitingPod(world, history, podIn(writes.at(-1)));
    const causes = causesOfPending(facts, podIn(writes.at(-1)), world.now);
    const tried = scheduleSteps(facts, subject);
    const blocker = missing[0]?.blocker?.text;
    const scheduler = otherScheduler(podIn(writes.at(-1)).spec) ?? 'scheduler';
    const unbound = told('missing', world.now, scheduler, 'binds this Pod to a node', { isUntimed: true });
    const says =
      blocker !== undefined && tried.length === 0
        ? `No scheduler can place it: ${blocker}.`
        : misfits.length === 0
          ? answer.says
          : `No node fits (${misfitsText(misfits)}).`;
    return {
      ...answer,
      says,
      steps: [...merged(causes, tried), { ...unbound, detail: blocker }],
      ...blameOn(history, causes),
    };
  },
};
