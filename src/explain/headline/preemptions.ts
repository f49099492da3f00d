import { preemptionsOf } from '../../observe/diagnosis/preemption.ts';
import { podsOf } from '../../observe/model/pods.ts';
import { applicationOf, controllerOf } from '../../observe/notices/pods.ts';
import { counted, podsText } from '../../observe/selectors/words.ts';
import { MINUTE } from '../../sim/env.ts';
import { explain } from '../questions/index.ts';
import { Rank, sentences, type HeadlineRule } from './headline.ts';
import { failedVisits } from './visits.ts';

/** The victims of a preemption come before the success of the pods that took their room. */
export const preemptions: HeadlineRule = (moment) => {
  const all = preemptionsOf(moment);
  const last = all.at(-1);
  if (last === undefined) return [];
  const winner = applicationOf(last.preemptor);
  const victims = all.filter(({ preemptor }) => applicationOf(preemptor) === winner).map(({ victim }) => victim);
  const owners = new Set(victims.map((pod) => controllerOf(pod)?.uid));
  const waiting = podsOf(moment.world).filter(({ controller, node }) => node === '' && owners.has(controller)).length;
  // A victim has 30 s to end, and only then can the other pod start.
  const isNew = moment.now - last.at < MINUTE + moment.fresh;
  if (!isNew && waiting === 0) return [];
  const subject = { kind: 'object', key: last.key, uid: last.victim.metadata?.uid ?? '' } as const;
  const isOwn = victims.every(
    (pod) => controllerOf(pod) && controllerOf(pod)?.uid === controllerOf(last.preemptor)?.uid,
  );
  return [
    {
      topic: 'preempted',
      rank: isNew ? Rank.news : Rank.pods,
      bad: true,
      says: `${podsText(victims)} ${victims.length === 1 ? 'was' : 'were'} preempted by ${isOwn ? `newer ${winner} Pods, which have` : `${winner}, which has`} a higher priority.`,
      more: sentences(
        waiting > 0 && `${counted(waiting, 'replacement')} ${waiting === 1 ? 'is' : 'are'} Pending.`,
        failedVisits(moment),
      ),
      subject,
      origin: explain(moment, subject)?.origin,
    },
  ];
};
