import { isAnswered } from '../../api/visitors.ts';
import { PREFIX } from '../../observe/model/parse.ts';
import { podsOf } from '../../observe/model/pods.ts';
import { storedUnder } from '../../observe/selectors/stored-under.ts';
import { counted } from '../../observe/selectors/words.ts';
import { capital, Rank, sentences, type Moment, type Headline, type Teller } from './headline.ts';
import { failedVisits, recentVisits, visitsText } from './visits.ts';

/** Faults and failed visits that no other headline explains. */
export const leftovers: Teller = (moment) => {
  const headlines: Headline[] = [];
  const base = { rank: Rank.lasting, bad: true };
  const fault = [...moment.world.faults.values()].at(-1);
  if (fault !== undefined) {
    const [host] = fault.targets[0]?.split('/') ?? [];
    const subject =
      host !== undefined && moment.world.machines.has(host) ? ({ kind: 'machine', host } as const) : undefined;
    headlines.push({ ...base, topic: 'fault', says: `${capital(fault.text)}.`, more: visitsText(moment), subject });
  }
  const visits = recentVisits(moment);
  const failed = visits.findLast((visit) => !isAnswered(visit));
  if (failed !== undefined) {
    const got = failed.status === undefined ? 'no answer' : `the error ${failed.status}`;
    const isOver = visits.length - visits.indexOf(failed) > MIN_ANSWERS;
    const says = isOver ? 'Visitors are served again.' : `Visitors of ${failed.url} get ${got}.`;
    const subject = { kind: 'request', id: failed.cause ?? '' } as const;
    headlines.push({
      ...base,
      topic: isOver ? 'served' : 'visits-fail',
      bad: !isOver,
      says,
      more: failedVisits(moment),
      subject,
    });
  }
  return headlines;
};

/** After so many answers in a row, the failures count as over. */
const MIN_ANSWERS = 5;

export function calm(moment: Moment): Headline {
  const { world } = moment;
  const nodes = counted(storedUnder(world, PREFIX.nodes).length, 'node');
  const own = podsOf(world).filter(({ namespace }) => namespace !== 'kube-system');
  const running = own.filter(({ shape }) => shape === 'running').length;
  const stopping = own.filter(({ shape }) => shape === 'terminating').length;
  const more = sentences(
    running === 0
      ? `The cluster has ${nodes} and runs no application.`
      : `The cluster has ${nodes} and runs ${counted(running, 'Ready pod')}.`,
    stopping > 0 && `${counted(stopping, 'pod')} ${stopping === 1 ? 'is' : 'are'} stopping.`,
    visitsText(moment, 'Visitors are served.'),
  );
  return { topic: 'calm', rank: Rank.calm, bad: false, says: 'All is well.', more };
}
