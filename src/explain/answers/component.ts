import { isPerson, textOf } from '../../sim/action.ts';
import { chainOf, type History } from '../../observe/model/history.ts';
import { COMPONENTS, etcdLeader, leaseHolder, processOf } from '../../observe/model/leaders.ts';
import { PREFIX } from '../../observe/model/parse.ts';
import type { World } from '../../observe/model/world.ts';
import { sentence } from '../../observe/selectors/words.ts';
import { duration, instant, sinceText } from '../../observe/selectors/time-text.ts';
import type { Answer } from './answer.ts';
import { processBlocker, storeBlocker, writeBlocker, type Blocker } from './blockers.ts';
import { missing } from './duties.ts';

/** Why a component works, waits or does nothing. */
export function answerOfComponent(world: World, history: History, host: string, program: string): Answer {
  const stopped = processBlocker(world, host, program);
  if (stopped !== undefined) return stoppedAnswer(world, history, host, program, stopped);
  if (program === 'etcd') return memberAnswer(world, history, host);
  if (world.objects.has(`${PREFIX.leases}kube-system/${program}`)) return electedAnswer(world, host, program);
  // The container runtime serves its kubelet and needs nobody else.
  const blocker =
    program === 'kube-apiserver'
      ? storeBlocker(world)
      : program === 'containerd'
        ? undefined
        : writeBlocker(world, host, program);
  if (blocker === undefined) return { bad: false, says: 'It works.' };
  const kept = KEPT[program];
  return kept === undefined
    ? { bad: true, says: `It runs, but it cannot do its work: ${blocker.text}.` }
    : { bad: true, says: kept, details: [`${sentence(blocker.text)}.`] };
}

/** The consequences while a program cannot reach the API. */
const KEPT: Readonly<Record<string, string>> = {
  kubelet: 'Its pods keep running, but it can neither report to the API server nor learn of changes.',
  'kube-proxy': 'Its packet rules keep working, but it cannot learn of changes.',
};

function stoppedAnswer(
  world: World,
  history: History,
  host: string,
  program: string,
  { text, since }: Blocker,
): Answer {
  const ago = sinceText(since);
  const { code, cause } = processOf(world, host, program) ?? {};
  const action = chainOf(history, cause)[0]?.action;
  const details = [
    ...(action === undefined || !isPerson(action) ? [] : [`Cause: ${textOf(action)}.`]),
    ...(code === undefined ? [] : [`Exit code ${code}.`]),
  ];
  const late = program === 'kubelet' ? [] : missing(world, host, 'pod sync');
  return { bad: true, says: `It does nothing: ${text}${ago}.`, details, missing: late };
}

/** Of the programs that elect a leader by a Lease, only the holder works. */
function electedAnswer(world: World, host: string, program: string): Answer {
  const holder = leaseHolder(world, program);
  const renewed = world.objects.get(`${PREFIX.leases}kube-system/${program}`)?.at ?? 0;
  const ago = `${duration(world.now - renewed)} ago`;
  if (holder === host) return { bad: false, says: `It leads: it holds the lease and renewed it ${ago}.` };
  if (holder !== undefined)
    return {
      bad: false,
      says: `It waits: the ${COMPONENTS[program] ?? program} on ${holder} holds the lease and does the work.`,
    };
  return {
    bad: true,
    says: `It does nothing: no one holds the lease, which was last renewed ${ago}.`,
    missing: missing(world, program, 'leader lease'),
  };
}

function memberAnswer(world: World, history: History, host: string): Answer {
  const member = world.members.get(host);
  if (member === undefined) return { bad: false, says: 'It starts.' };
  const leader = etcdLeader(world);
  const { term } = member;
  if (leader?.host === host) {
    const won = history.elections.items.findLast((span) => span.host === host && span.term === term);
    const voters = [...world.members.values()].filter((one) => one.term === term && one.vote === host);
    const names = voters.map((one) => one.host).join(', ');
    const when = won === undefined ? '' : ` at ${instant(won.at)}`;
    const votes = names === '' ? 'a majority voted for it' : `${names} voted for it`;
    const before = history.elections.items.findLast((span) => span.term < term);
    const details = before === undefined ? [] : [`${before.host} led before, in term ${before.term}.`];
    return { bad: false, says: `It leads since term ${term}${when}: ${votes}.`, details };
  }
  if (leader !== undefined && member.role === 'follower')
    return { bad: false, says: `It follows ${leader.host}, which won the election of term ${leader.term}.` };
  const blocker = storeBlocker(world);
  return {
    bad: true,
    says: `It is a ${member.role} and looks for a leader${blocker === undefined ? '' : `: ${blocker.text}`}.`,
  };
}
