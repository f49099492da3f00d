import { COMPONENTS, etcdLeader, leaseHolder } from '../../observe/model/leaders.ts';
import { PREFIX } from '../../observe/model/parse.ts';
import { MANAGER } from '../faults/node-loss.ts';
import { reachOf, type Reach } from '../faults/reach.ts';
import { Rank, sentences, type Moment, type Headline, type Teller } from './headline.ts';
import { visitsText } from './visits.ts';

/** etcd, the API and the two components that act for all others. */
export const controlPlane: Teller = (moment) => {
  const reach = reachOf(moment.world);
  const headline = ofEtcd(moment, reach) ?? ofApi(moment, reach) ?? ofLeaders(moment, reach) ?? ofMembers(reach);
  return headline === undefined ? [] : [headline];
};

const trouble = { rank: Rank.controlPlane, bad: true };

const goesOn = (moment: Moment): string => visitsText(moment) || 'Running pods go on.';

function ofEtcd(moment: Moment, reach: Reach): Headline | undefined {
  const { together, members, holds } = reach.quorum;
  const leader = etcdLeader(moment.world)?.host;
  const last = moment.history.elections.items.at(-1)?.host ?? '';
  const subject = { kind: 'component', host: last, program: 'etcd' } as const;
  if (!holds) {
    const needs = `It needs ${Math.floor(members / 2) + 1} of ${members} members and has ${together}.`;
    const says = `etcd ${members === 1 ? 'is down' : 'has no quorum'}: nothing can be changed.`;
    return { ...trouble, topic: 'no-quorum', says, more: sentences(members > 1 && needs, goesOn(moment)), subject };
  }
  if (leader !== undefined && reach.canLead(leader)) return undefined;
  const more =
    members === 1 ? 'Writes wait for it.' : `${together} of ${members} members elect one. Writes wait until then.`;
  return { ...trouble, topic: 'election', says: 'etcd has no leader.', more, subject, waits: true };
}

function ofApi(moment: Moment, reach: Reach): Headline | undefined {
  if (reach.api) return undefined;
  const [host = ''] = moment.world.members.keys();
  const isBalancer = moment.world.machines.get('balancer')?.state !== 'on';
  return {
    ...trouble,
    topic: 'no-api',
    says: 'The API cannot be reached: kubectl fails, and controllers stand still.',
    more: goesOn(moment),
    subject: isBalancer
      ? { kind: 'machine', host: 'balancer' }
      : { kind: 'component', host, program: 'kube-apiserver' },
  };
}

const DUTIES = [
  [MANAGER, 'no pod is created or replaced'],
  ['kube-scheduler', 'new pods get no node'],
] as const;

function ofLeaders({ world }: Moment, reach: Reach): Headline | undefined {
  for (const [program, effect] of DUTIES) {
    if (reach.serves(leaseHolder(world, program) ?? '', program)) continue;
    // The machine's own headline covers the few seconds of a takeover.
    if ([...world.machines.keys()].some((host) => reach.serves(host, program))) continue;
    const lease = `${PREFIX.leases}kube-system/${program}`;
    const says = `No ${COMPONENTS[program] ?? program} works: ${effect}.`;
    return {
      ...trouble,
      topic: `no-${program}`,
      says,
      more: 'Running pods go on.',
      subject: { kind: 'object', key: lease },
    };
  }
  return undefined;
}

/** A member can be gone without a fault, for example with its manifest. Stories of trouble are more important. */
function ofMembers({ quorum: { together, members } }: Reach): Headline | undefined {
  if (together >= members) return undefined;
  const isAtLimit = together === Math.floor(members / 2) + 1;
  return {
    topic: 'members-missing',
    rank: Rank.routine,
    bad: true,
    says: `etcd works with ${together} of ${members} members.`,
    more: isAtLimit ? 'If one more fails, nothing can be changed.' : undefined,
  };
}
