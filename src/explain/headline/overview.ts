import { hostOf } from '../../observe/model/world.ts';
import { PREFIX } from '../../observe/store/stored.ts';
import { podsOf } from '../../observe/model/pods.ts';
import { storedUnder } from '../../observe/selectors/stored-under.ts';
import { counted } from '../../observe/selectors/words.ts';
import { capital, Rank, sentences, type Moment, type Headline, type HeadlineRule } from './headline.ts';
import { visitsText } from './visits.ts';

/** The last fault, if no other headline tells of it. */
export const lastFault: HeadlineRule = (moment) => {
  const fault = [...moment.world.faults.values()].at(-1);
  if (fault === undefined) return [];
  const host = hostOf(fault.targets[0] ?? '');
  const subject = moment.world.machines.has(host) ? ({ kind: 'machine', host } as const) : undefined;
  return [
    {
      topic: 'fault',
      rank: Rank.lasting,
      bad: true,
      says: `${capital(fault.text)}.`,
      more: visitsText(moment),
      subject,
    },
  ];
};

export function calm(moment: Moment): Headline {
  const { world } = moment;
  const nodes = counted(storedUnder(world, PREFIX.nodes).length, 'node');
  const own = podsOf(world).filter(({ namespace }) => namespace !== 'kube-system');
  const running = own.filter(({ shape }) => shape === 'running').length;
  const stopping = own.filter(({ shape }) => shape === 'terminating').length;
  const more = sentences(
    running === 0
      ? `The cluster has ${nodes} and no running applications.`
      : `The cluster has ${nodes} and ${counted(running, 'Ready Pod')}.`,
    stopping > 0 && `${counted(stopping, 'Pod')} ${stopping === 1 ? 'is' : 'are'} terminating.`,
    visitsText(moment, 'Requests are succeeding.'),
  );
  return { topic: 'calm', rank: Rank.calm, bad: false, says: 'All is well.', more };
}
