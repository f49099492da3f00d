import { conditionOf } from '../../api/conditions.ts';
import type { Pod } from '../../api/types.gen.ts';
import { controllerOf } from '../../observe/notices/pods.ts';
import { nameIn } from '../../observe/store/stored.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { leaseHolder, processOf } from '../../observe/model/leaders.ts';
import { PREFIX, readAs } from '../../observe/model/parse.ts';
import { nodeReady, podsOf } from '../../observe/model/pods.ts';
import type { StoredObject, World } from '../../observe/model/world.ts';
import { evictsFrom, fateOf, fatesOf, gracePeriodOf, MANAGER, userPodsOn } from '../faults/node-loss.ts';
import { reachOf, type Reach } from '../faults/reach.ts';
import { storedUnder } from '../../observe/selectors/stored-under.ts';
import { listed, podsText } from '../../observe/selectors/words.ts';
import { noticesSince, Rank, sentences, timeOf, type Moment, type Headline, type Teller } from './headline.ts';
import { failedVisits, visitsText } from './visits.ts';

const MAX_NODES = 5;
const OUT_OF_SERVICE = 'node.kubernetes.io/out-of-service';

/** Nodes that are silent or NotReady. */
export const nodes: Teller = (moment) => {
  const { world } = moment;
  const reach = reachOf(world);
  const unnoticed: string[] = [];
  const notReady: StoredObject[] = [];
  for (const stored of storedUnder(world, PREFIX.nodes)) {
    const name = nameIn(stored.key);
    if (nodeReady(world, name) !== 'True') notReady.push(stored);
    else if (!reach.serves(name, 'kubelet')) unnoticed.push(name);
  }
  return [
    ...(unnoticed.length === 0 ? [] : [notNoticed(moment, reach, unnoticed)]),
    ...notReady.slice(0, MAX_NODES).map((stored) => noticed(moment, reach, stored)),
  ];
};

function stateOf({ machines }: World, node: string): string {
  const state = machines.get(node)?.state ?? 'gone';
  return state === 'on' ? 'cut off' : state;
}

function causeOf(world: World, names: readonly string[]): string {
  const [node = ''] = names;
  const states = new Set(names.map((name) => stateOf(world, name)));
  if (names.length > 1) return `${listed(names)} are ${states.size === 1 ? stateOf(world, node) : 'silent'}`;
  const kubelet = processOf(world, node, 'kubelet')?.state;
  if (world.machines.get(node)?.state !== 'on' || kubelet === 'running') return `${node} is ${stateOf(world, node)}`;
  return `The kubelet of ${node} ${kubelet === 'paused' ? 'is paused' : 'does not run'}`;
}

/** A controller manager keeps its timers in memory, so they start again with each leader. */
function managerStart(moment: Moment, reach: Reach): Micros {
  const lease = moment.world.objects.get(`${PREFIX.leases}kube-system/${MANAGER}`);
  if (lease === undefined) return moment.now;
  const { acquireTime, leaseDurationSeconds = 15 } = readAs('leases', lease).spec ?? {};
  if (reach.serves(leaseHolder(moment.world, MANAGER) ?? '', MANAGER)) return timeOf(moment, acquireTime) ?? 0;
  return Math.max(moment.now, lease.at + (leaseDurationSeconds + 2) * SECOND);
}

function notNoticed(moment: Moment, reach: Reach, names: readonly string[]): Headline {
  const { world } = moment;
  const renewals = names.map((name) => world.objects.get(`${PREFIX.leases}kube-node-lease/${name}`)?.at ?? 0);
  // The controller looks every five seconds.
  const at = Math.max(Math.min(...renewals), managerStart(moment, reach)) + gracePeriodOf(world) + 5 * SECOND;
  return {
    topic: 'node-silent',
    rank: Rank.machine,
    bad: true,
    says: `${causeOf(world, names)}, and the cluster does not know yet.`,
    next: { text: `It marks ${names.length === 1 ? 'the node' : 'them'} NotReady`, at, margin: 7 * SECOND },
    more: failedVisits(moment),
    subject: { kind: 'machine', host: names[0] ?? '' },
  };
}

function noticed(moment: Moment, reach: Reach, stored: StoredObject): Headline {
  const { world } = moment;
  const node = nameIn(stored.key);
  const { spec, status } = readAs('nodes', stored);
  const ready = conditionOf(status?.conditions, 'Ready');
  const base = { rank: Rank.machine, bad: true, subject: { kind: 'machine', host: node } } as const;
  const isSilent = !reach.serves(node, 'kubelet');
  const taints = (spec?.taints ?? []).filter(({ effect }) => effect === 'NoExecute');
  if (!isSilent && (ready?.status !== 'False' || moment.now - stored.createdAt < 60 * SECOND))
    return { ...base, topic: 'node-starts', bad: false, says: `${node} runs, but is not Ready yet.`, waits: true };
  const says = isSilent ? `${causeOf(world, [node])}, and the node is NotReady.` : `${node} is NotReady.`;
  const short = isSilent && world.machines.get(node)?.state === 'off' ? `${node} is off and NotReady.` : says;
  if (taints.length === 0) {
    const others = [...world.machines.keys()].filter((name) => nodeReady(world, name) === 'True');
    if (evictsFrom(world, node, others)) return { ...base, topic: 'node-not-ready', says: short, waits: true };
    const more = 'Too many nodes are silent: the cluster suspects its network and evicts nothing.';
    return { ...base, topic: 'no-eviction', says: short, more };
  }
  const groups = fatesOf(world, [node], taints);
  const [first] = groups;
  if (first === undefined || first.fate === 'stays') return { ...base, ...afterEviction(moment, node, short) };
  const added = Math.min(...taints.map(({ timeAdded }) => timeOf(moment, timeAdded) ?? stored.at));
  const at = Math.max(added, managerStart(moment, reach)) + first.tolerates;
  const pods = groups.flatMap((group) => (group.tolerates === first.tolerates ? group.pods : []));
  const text = `${podsText(pods)} ${pods.length === 1 ? 'is' : 'are'} evicted`;
  const more = visitsText(moment, 'Visitors are served by the other pods.');
  return { ...base, topic: 'node-not-ready', says: short, next: { text, at, margin: 3 * SECOND }, more };
}

function afterEviction(
  moment: Moment,
  node: string,
  says: string,
): Pick<Headline, 'topic' | 'says'> & Partial<Headline> {
  const { world, now, fresh } = moment;
  const evicted = userPodsOn(world, [node]).filter(({ metadata }) => metadata?.deletionTimestamp !== undefined);
  const withFate = (fate: string): Partial<Pod>[] => evicted.filter((pod) => fateOf(world, pod) === fate);
  const [held] = withFate('held');
  if (held !== undefined) {
    const { name = '', namespace = '' } = held.metadata ?? {};
    const stored = world.objects.get(`${PREFIX.nodes}${node}`);
    if (stored && readAs('nodes', stored).spec?.taints?.some(({ key }) => key === OUT_OF_SERVICE)) {
      const more = `The cluster may now remove ${name} without an answer of the node.`;
      return { topic: 'out-of-service', says: `${node} is declared out of service.`, more, waits: true };
    }
    return {
      topic: 'pod-held',
      says: `${name} is not replaced: the silent ${node} cannot confirm that it has stopped.`,
      more: `Its ${controllerOf(held)?.kind ?? ''} never runs two copies. Bring ${node} back, or declare it out of service.`,
      subject: { kind: 'object', key: `${PREFIX.pods}${namespace}/${name}` },
    };
  }
  const [replaced, lost] = [withFate('replaced'), withFate('lost')];
  const owners = new Set(replaced.map((pod) => controllerOf(pod)?.uid));
  const areRunning = podsOf(world).every(
    (pod) => pod.node === node || !owners.has(pod.controller) || pod.shape === 'running',
  );
  const isNew = noticesSince(moment, now - fresh).some(({ kind }) => kind === 'pod-evicted');
  const more = sentences(
    replaced.length > 0 &&
      `The cluster has evicted ${podsText(replaced)} and ${areRunning ? 'replaced' : 'is replacing'} ${replaced.length === 1 ? 'it' : 'them'}${areRunning ? ' on other nodes' : ''}.`,
    lost.length > 0 && `No controller replaces ${podsText(lost)}.`,
    visitsText(moment, 'Visitors are served.'),
  );
  return { topic: 'node-evicted', rank: isNew && areRunning ? Rank.machine : Rank.lasting, says, more };
}
