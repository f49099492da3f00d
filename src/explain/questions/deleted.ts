import { conditionOf } from '../../api/conditions.ts';
import { sentenceOf } from '../../contracts/action.ts';
import { SECOND } from '../../sim/env.ts';
import { PREFIX } from '../../observe/store/stored.ts';
import type { Revision } from '../../observe/model/world.ts';
import { writesOf } from '../../observe/model/writes.ts';
import { tolerationOf } from '../../observe/diagnosis/node-loss.ts';
import { answerOf } from '../answers/index.ts';
import { cluesAbout } from '../clues/index.ts';
import type { Subject } from '../subject.ts';
import { withWorkingPart } from '../why.ts';
import { isDeletedOrTerminating, pods } from './candidates.ts';
import { Rank, type Facts, type Question } from './question.ts';
import { truncated, causesOf, makeStep } from './steps.ts';
import { podIn, heartbeatGapBehind, stepsToWrite } from './chain.ts';

/** The write that deleted the subject, or marked it for deletion. */
export function deletionOf({ history }: Facts, { key = '', uid, target }: Subject): Revision | undefined {
  const writes = target.kind === 'component' ? [] : writesOf(history, key, uid);
  // A restored backup can bring a deleted object back.
  return writes[writes.findLastIndex(({ value }) => !isDeletedOrTerminating(value)) + 1];
}

export const deleted: Question = {
  name: 'deleted',
  text: 'Why was it deleted?',
  label: 'Why deleted?',
  rank: (facts, subject) => (deletionOf(facts, subject) === undefined ? undefined : Rank.first),
  offer: { needs: 'No Pod has been deleted yet.', candidates: (facts) => pods(facts, isDeletedOrTerminating) },
  answer(facts, subject) {
    const { world, history, epoch } = facts;
    const { key = '', uid } = subject;
    const deletion = deletionOf(facts, subject);
    const present = answerOf(world, history, subject, epoch);
    const clues = present?.bad === true ? cluesAbout(facts, subject).map(({ says }) => says) : [];
    const last = writesOf(history, key, uid).at(-1);
    const isGone = last !== undefined && last !== deletion && last.value === undefined;
    const end = isGone ? [makeStep('program', last.at, 'etcd', 'removes the object', { revision: last.revision })] : [];
    return {
      bad: present?.bad ?? false,
      says: reasonOf(facts, deletion),
      details: present === undefined ? [] : [present.says, ...(present.details ?? []), ...clues],
      steps: [...stepsToWrite(facts, deletion), ...end],
      effect: deletion && { kind: 'deleted', key, at: deletion.at },
      diagram: deletion === undefined || deletion.index === 0 ? undefined : { kind: 'write', index: deletion.index },
    };
  },
};

const REASONS: Readonly<Record<string, string>> = {
  'replicaset-controller': 'Its ReplicaSet had more Pods than desired.',
  'taint-eviction-controller': 'Its node was tainted, and its toleration was missing or had expired.',
  'garbage-collector-controller': 'Its owner was deleted, so the garbage collector deleted it, too.',
  'namespace-controller': 'Its namespace was deleted.',
  scheduler: 'The scheduler preempted it to make room for a higher-priority Pod.',
};

function reasonOf(facts: Facts, deletion: Revision | undefined): string {
  // A restore is no entry of etcd's log.
  if (deletion?.index === 0) return "etcd was restored from a backup that doesn't contain it.";
  const causes = causesOf(facts.history, deletion?.cause);
  const action = causes.at(-1)?.action;
  if (action === undefined) return 'There is no record of what deleted it.';
  const { who, does, code } = sentenceOf(withWorkingPart(action));
  if (action.by !== 'component')
    return code === undefined ? `You ${does}.` : `Your command deleted it: ${truncated(code)}.`;
  const pod = deletion?.key.startsWith(PREFIX.pods) === true ? podIn(deletion) : {};
  const gap = who === 'taint-eviction-controller' ? heartbeatGapBehind(facts, causes[0]) : undefined;
  if (gap !== undefined)
    return `${gap.node} became unreachable, and the Pod's toleration expired after ${tolerationOf(pod) / SECOND} s.`;
  const reason = action.reason ?? conditionOf(pod.status?.conditions, 'DisruptionTarget')?.message;
  return REASONS[who] ?? `The ${who} deleted it${reason === undefined ? '' : `: ${reason}`}.`;
}
