import type { Pod } from '../../api/types.gen.ts';
import { controllerOf } from '../../observe/notices/pods.ts';
import { SECOND } from '../../sim/env.ts';
import { PREFIX, readAs, nameIn } from '../../observe/store/stored.ts';
import { processOf } from '../../observe/model/leaders.ts';
import { nodeReady, podsOf } from '../../observe/model/pods.ts';
import { isUnconfigured } from '../../observe/model/setup-files.ts';
import type { World } from '../../observe/model/world.ts';
import { isAbandoned, machineOf, nodeNameOf } from '../../observe/model/node-names.ts';
import {
  evictingTaints,
  evictsFrom,
  fateOf,
  nextEviction,
  notReadyAt,
  userPodsOn,
} from '../../observe/diagnosis/node-loss.ts';
import { storedUnder } from '../../observe/selectors/stored-under.ts';
import { listed, podsText, sentence } from '../../observe/selectors/words.ts';
import { isAnswered } from '../../api/visitors.ts';
import { diagnoseMachine, isOverdue, wrongClocks } from '../../observe/diagnosis/machine.ts';
import { apiServerOf, renewedAt, reachOf } from '../../observe/diagnosis/reach.ts';
import { outlivesCertificates, skewOf } from '../../observe/diagnosis/evidence.ts';
import { machineObstacle, processObstacle, type Obstacle } from '../../observe/diagnosis/obstacle.ts';
import { clockText, obstacleText, PROGRAM, UNTIL_NEXT_CONNECTION } from '../answers/blockers.ts';
import { answerOfAbandonedNode } from '../answers/node.ts';
import { noticesSince, object, Rank, sentences, type Headline, type HeadlineRule, type Moment } from './headline.ts';
import { isAddonStarting } from './unfinished.ts';
import { failedVisits, recentVisits, visitsText } from './visits.ts';

const MAX_NODES = 5;
const OUT_OF_SERVICE = 'node.kubernetes.io/out-of-service';

/**
 * Follows a failed node through these states, which are also the headlines' topics:
 *
 * - `node-silent`: heartbeats have stopped, but the Node is still Ready because the grace period hasn't expired.
 * - `node-not-ready`: the Node is NotReady, and its Pods are waiting for the NoExecute taint or for their tolerations to expire.
 * - `no-eviction`: so many nodes are down that the node lifecycle controller withholds the taint.
 * - `pod-held`: a Pod was evicted, but its owner won't replace it until the kubelet confirms that it has stopped.
 * - `out-of-service`: the out-of-service taint lets the cluster delete such a Pod without that confirmation.
 * - `node-evicted`: no evictions remain, and no Pod is held.
 * - `node-starts`: the node is new or has recovered, but isn't Ready yet.
 */
export const nodes: HeadlineRule = (moment) => {
  const { world } = moment;
  const reach = reachOf(world);
  const all = storedUnder(world, PREFIX.nodes).map(({ key }) => nameIn(key));
  const names = all.filter((name) => !isAbandoned(world, name));
  const ready = names.filter((name) => nodeReady(world, name) === 'True');
  const stopped = ready.filter((name) => !reach.serves(machineOf(world, name), 'kubelet'));
  // Healthy kubelets are late, too, when they lose their API server.
  const unnoticed = stopped.length > 0 ? stopped : ready.filter((name) => isOverdue(world, name));
  // The node with the next eviction comes first.
  const notReady = names
    .filter((name) => nodeReady(world, name) !== 'True')
    .map((name) => ({ name, at: nextEviction(moment, name)?.at ?? Number.MAX_SAFE_INTEGER }))
    .sort((a, b) => a.at - b.at);
  return [
    ...ofUndetectedFailure(moment, unnoticed),
    ...notReady.slice(0, MAX_NODES).map(({ name }) => ofNotReady(moment, name)),
    ...all.flatMap((name) => ofAbandoned(world, name)),
    ...clocks(moment),
  ];
};

function ofAbandoned(world: World, node: string): Headline[] {
  const { says, details: [more] = [] } = answerOfAbandonedNode(world, node) ?? {};
  const subject = object(PREFIX.nodes + node);
  return says === undefined ? [] : [{ topic: 'node-abandoned', rank: Rank.traffic, bad: true, says, more, subject }];
}

function stateOf(world: World, host: string): string {
  const obstacle = machineObstacle(world, host);
  if (obstacle?.kind === 'machine') return obstacle.state === 'absent' ? 'gone' : obstacle.state;
  if (obstacle !== undefined) return 'off';
  const isServerDown = apiServerOf(world, host, 'kubelet') === host && !reachOf(world).lacksMember(host);
  return isServerDown || processObstacle(world, host, 'kubelet') || reachOf(world).serves(host, 'kubelet')
    ? 'not reporting'
    : 'cut off';
}

function reasonText(world: World, found: Obstacle): string {
  switch (found.kind) {
    case 'machine':
    case 'cut':
      return `${found.host} is ${stateOf(world, found.host)}`;
    case 'zone': {
      const { length } = found.hosts;
      return `${sentence(obstacleText(found))}: ${length === 1 ? `${listed(found.hosts)} is` : `${length} machines are`} off`;
    }
    case 'program':
      if (isUnconfigured(world, found.host)) return `${found.host} has been reset`;
      return `The ${found.program === 'kubelet' ? 'kubelet' : 'container runtime'} on ${found.host} ${PROGRAM[found.state]}`;
    default:
      return sentence(obstacleText(found));
  }
}

/** Whether `reasonText` says what a fault did, rather than only its effect. */
function namesFault(world: World, found: Obstacle | undefined): boolean {
  if (found?.kind === 'machine' || found?.kind === 'cut') return stateOf(world, found.host) !== 'not reporting';
  return found?.kind === 'zone';
}

function ofUndetectedFailure(moment: Moment, names: readonly string[]): Headline[] {
  const { world } = moment;
  const [node] = names.toSorted((a, b) => renewedAt(world, a) - renewedAt(world, b));
  if (node === undefined) return [];
  const host = machineOf(world, node);
  const hosts = names.map((name) => machineOf(world, name));
  const found = diagnoseMachine(moment, host);
  // Without a known obstacle, the next renewal will probably get through.
  if (found === undefined || found.kind === 'silent') return [];
  const isOne = names.length === 1 || (found.kind === 'zone' && hosts.every((name) => found.hosts.includes(name)));
  const state = stateOf(world, host);
  const reason = isOne
    ? reasonText(world, found)
    : `${listed(hosts)} are ${hosts.every((name) => stateOf(world, name) === state) ? state : 'not reporting'}`;
  const at = notReadyAt(moment, node);
  const singleNode = 'host' in found ? 'the node' : node;
  const marked = names.length > 1 ? 'them' : singleNode;
  // A late renewal can still get through.
  const text = `${found.kind === 'hindered' ? 'Without a heartbeat, it' : 'It'} will mark ${marked} NotReady`;
  // etcd and the standby components react to the loss of a control plane machine long before its Node changes.
  const isControlPlane = hosts.some((name) => processOf(world, name, 'kube-apiserver') !== undefined);
  const belief = isControlPlane ? `still lists ${marked} as Ready` : "hasn't noticed yet";
  return [
    {
      topic: 'node-silent',
      // The news of an election must not hide the loss of a zone.
      rank: found.kind === 'zone' ? Rank.controlPlane : Rank.machine,
      bad: true,
      says: `${reason}, but the cluster ${belief}.`,
      namesFault: namesFault(world, found) && (isOne || hosts.every((name) => stateOf(world, name) === state)),
      next: at === undefined ? undefined : { text, at, margin: 7 * SECOND },
      more: failedVisits(moment),
      subject: { kind: 'machine', host },
    },
  ];
}

/** A wrong clock can stay without effect for a long time, so failed visits come first. */
function clocks(moment: Moment): Headline[] {
  const fault = wrongClocks(moment).findLast((one) => outlivesCertificates(one, moment.now));
  if (fault === undefined || !recentVisits(moment).every(isAnswered)) return [];
  const [host = ''] = fault.targets;
  const says = `${sentence(clockText(host, skewOf(fault, moment.now)))}.`;
  return [
    {
      topic: 'clock',
      rank: Rank.lasting,
      bad: true,
      says,
      more: UNTIL_NEXT_CONNECTION,
      subject: { kind: 'machine', host },
    },
  ];
}

function notReadyText(world: World, node: string, found: Obstacle | undefined): string {
  if (found === undefined) return `${node} is NotReady.`;
  const isOff = found.kind === 'zone' || (found.kind === 'machine' && found.state === 'off' && found.host === node);
  const who = 'host' in found && found.host === node ? 'the node' : node;
  return `${reasonText(world, found)}${isOff ? ' and' : `, and ${who} is`} NotReady.`;
}

function ofNotReady(moment: Moment, node: string): Headline {
  const { world, now } = moment;
  const host = machineOf(world, node);
  const found = diagnoseMachine(moment, host);
  const subject = { kind: 'machine', host } as const;
  const base = { rank: Rank.machine, bad: true, subject, namesFault: namesFault(world, found) };
  const isNew = now - (world.objects.get(PREFIX.nodes + node)?.createdAt ?? 0) < 60 * SECOND;
  const isHealed = found?.kind === 'silent' && found.causes.length > 0;
  if (
    isHealed ||
    (found === undefined && (isNew || isAddonStarting(moment, 'pod-network') || nodeReady(world, node) !== 'False'))
  )
    return { ...base, topic: 'node-starts', bad: false, says: `${node} is up but not Ready yet.`, waits: true };
  const says = notReadyText(world, node, found);
  if (evictingTaints(world, node).length === 0) {
    const others = [...world.machines.keys()]
      .map((machine) => nodeNameOf(world, machine))
      .filter((name) => nodeReady(world, name) === 'True');
    if (evictsFrom(world, node, others)) return { ...base, topic: 'node-not-ready', says, waits: true };
    const more = 'Too many nodes are unreachable, so the cluster suspects a network problem and pauses evictions.';
    return { ...base, topic: 'no-eviction', says, more };
  }
  const eviction = nextEviction(moment, node);
  if (eviction === undefined) return { ...base, ...afterEviction(moment, node, says) };
  const { text, at } = eviction;
  // Pods on a node that is only unreachable may still be serving.
  const more = visitsText(moment, machineObstacle(world, host) && 'The other Pods are serving the traffic.');
  return { ...base, topic: 'node-not-ready', says, next: { text, at, margin: 3 * SECOND }, more };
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
      const more = `The cluster can now delete ${name} without waiting for the kubelet.`;
      return { topic: 'out-of-service', says: `${node} is marked out of service.`, more, waits: true };
    }
    return {
      topic: 'pod-held',
      namesFault: false,
      says: `${name} can't be replaced until ${node} confirms that it has stopped.`,
      more: `Its ${controllerOf(held)?.kind ?? ''} won't risk a duplicate Pod. Bring ${node} back, or mark it out of service.`,
      subject: { kind: 'object', key: `${PREFIX.pods}${namespace}/${name}` },
    };
  }
  const [replaced, lost] = [withFate('replaced'), withFate('lost')];
  const owners = new Set(replaced.map((pod) => controllerOf(pod)?.uid));
  const areRunning = podsOf(world).every(
    (pod) => pod.node === machineOf(world, node) || !owners.has(pod.controller) || pod.shape === 'running',
  );
  const isNew = noticesSince(moment, now - fresh).some(({ kind }) => kind === 'pod-evicted');
  const them = replaced.length === 1 ? 'it' : 'them';
  const progress = areRunning ? `replaced ${them} on other nodes` : `is replacing ${them}`;
  const more = sentences(
    replaced.length > 0 && `The cluster evicted ${podsText(replaced)} and ${progress}.`,
    lost.length > 0 && `No controller will replace ${podsText(lost)}.`,
    visitsText(moment, 'Requests are succeeding.'),
  );
  return { topic: 'node-evicted', rank: isNew && areRunning ? Rank.machine : Rank.lasting, says, more };
}
