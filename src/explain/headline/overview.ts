import { hostOf, type FaultState, type StoredObject } from '../../observe/model/world.ts';
import { isInOtherCluster } from '../../observe/store/store.ts';
import { nameIn, PREFIX, readAs } from '../../observe/store/stored.ts';
import { podsOf } from '../../observe/model/pods.ts';
import { isUnconfigured } from '../../observe/model/setup-files.ts';
import { storedUnder } from '../../observe/selectors/stored-under.ts';
import { isSystem } from '../../observe/selectors/system-namespaces.ts';
import { counted, listed } from '../../observe/selectors/words.ts';
import { capital, object, Rank, sentences, type Moment, type Headline, type HeadlineRule } from './headline.ts';
import { visitsText, waitingVisits } from './visits.ts';

const isOnPods = ({ scope, fault }: FaultState): boolean => scope !== undefined || fault === 'monkey';

/** The last fault, if no other headline tells of it. */
export const lastFault: HeadlineRule = (moment) => {
  const faults = [...moment.world.faults.values()];
  // A fault on Pods that does harm gets a headline from its evidence, so this one is only a reminder.
  const fault =
    faults.findLast((candidate) => !isOnPods(candidate)) ?? (moment.hidesDiagnosis ? undefined : faults.at(-1));
  if (fault === undefined) return [];
  if (isOnPods(fault))
    return [
      { topic: 'fault', rank: Rank.routine, bad: false, says: `${capital(fault.text)}.`, more: visitsText(moment) },
    ];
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
  const own = podsOf(world).filter(({ namespace }) => !isSystem(namespace));
  const running = own.filter(({ shape }) => shape === 'running').length;
  const stopping = own.filter(({ shape }) => shape === 'terminating').length;
  const bare = [...world.machines.keys()].filter((host) => isUnconfigured(world, host));
  const more = sentences(
    running === 0
      ? `The cluster has ${nodes} and no running applications.`
      : `The cluster has ${nodes} and ${counted(running, 'Ready Pod')}.`,
    bare.length > 0 && `${listed(bare)} ${bare.length === 1 ? "hasn't" : "haven't"} joined.`,
    stopping > 0 && `${counted(stopping, 'Pod')} ${stopping === 1 ? 'is' : 'are'} terminating.`,
    visitsText(moment, 'Requests are succeeding.'),
  );
  const idle = storedUnder(world, PREFIX.daemonsets).find(fitsNoNode);
  const base = { topic: 'calm', rank: Rank.calm, bad: false, more };
  if (waitingVisits(moment) !== '') return { ...base, says: 'Some requests are hanging.' };
  if (idle === undefined) return { ...base, says: 'All is well.' };
  return { ...base, says: `No node is eligible for DaemonSet ${nameIn(idle.key)}.`, subject: object(idle.key) };
}

function fitsNoNode(stored: StoredObject): boolean {
  const { metadata, status } = readAs('daemonsets', stored);
  const isCurrent = status?.observedGeneration === metadata?.generation;
  return !isSystem(metadata?.namespace ?? '') && isCurrent && status?.desiredNumberScheduled === 0;
}

/** `kubeadm init` has run on more than one machine. */
export const secondCluster: HeadlineRule = ({ world }) => {
  const member = [...world.members.values()].find((candidate) => isInOtherCluster(world, candidate));
  if (member === undefined) return [];
  const says = `${member.host} belongs to a separate cluster, whose objects aren't shown.`;
  const more =
    'Each kubeadm init creates a new cluster. To add that machine to this one, reset it and use kubeadm join.';
  return [{ topic: 'second-cluster', rank: Rank.controlPlane, bad: true, says, more }];
};
