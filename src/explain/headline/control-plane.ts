import { COMPONENTS, processOf } from '../../observe/model/leaders.ts';
import { MANAGER } from '../../observe/diagnosis/node-loss.ts';
import { BALANCER, hasNoBalancer, reachOf, votersOf, type Reach } from '../../observe/diagnosis/reach.ts';
import { CHECK_DELAY, hasNoBackend } from '../../observe/diagnosis/readiness.ts';
import { blamed } from '../../observe/diagnosis/blame.ts';
import { controlPlanesOf } from '../../observe/model/local-cluster.ts';
import { originAt } from '../questions/steps.ts';
import { diagnoseEtcd } from '../../observe/diagnosis/etcd.ts';
import { diagnoseClock, diagnoseProgram, wrongClocks } from '../../observe/diagnosis/machine.ts';
import { machineObstacle, processObstacle } from '../../observe/diagnosis/obstacle.ts';
import type { Target } from '../../observe/model/target.ts';
import { sentence } from '../../observe/selectors/words.ts';
import { podsOf, type PodView } from '../../observe/model/pods.ts';
import { obstacleText } from '../answers/blockers.ts';
import { answerOfWrites } from '../answers/reported.ts';
import { hostOf } from '../../observe/model/world.ts';
import { quoted, Rank, sentences, type Moment, type Headline, type HeadlineRule } from './headline.ts';
import { isUnfinished } from './unfinished.ts';
import { visitsText } from './visits.ts';

/** etcd, the API and the two components that act for all others. */
export const controlPlane: HeadlineRule = (moment) => {
  const reach = reachOf(moment.world);
  const headline =
    ofEtcd(moment, reach) ??
    ofClocks(moment) ??
    ofApi(moment, reach) ??
    ofWrites(moment) ??
    (hasNoBackend(moment.world) ? ofUnreadyServer(moment) : undefined) ??
    ofLeaders(moment, reach) ??
    ofMembers(moment, reach) ??
    ofUnreadyServer(moment);
  return headline === undefined ? [] : [headline];
};

const OUTAGE = { rank: Rank.controlPlane, bad: true };

function workloadText(moment: Moment): string {
  const { world } = moment;
  const isRunning = ({ node, shape, hasChip }: PodView): boolean =>
    !hasChip && (shape === 'running' || shape === 'unready') && world.machines.get(node)?.state === 'on';
  return visitsText(moment) || (podsOf(world).some(isRunning) ? 'Existing Pods keep running.' : '');
}

function ofEtcd(moment: Moment, reach: Reach): Headline | undefined {
  const found = diagnoseEtcd(moment);
  if (found === undefined) return undefined;
  const { together, members, needed } = reach.quorum;
  // Why? tells of the whole of etcd only for a member that runs.
  const host = votersOf(moment.world).find((one) => processObstacle(moment.world, one, 'etcd') === undefined);
  const subject: Target =
    host === undefined ? lastToFail(moment, 'etcd') : { kind: 'component', host, program: 'etcd' };
  if (found.kind === 'no-quorum') {
    const needs = `It needs ${needed} of ${members} members but has ${together}.`;
    const zone = votersOf(moment.world)
      .map((one) => machineObstacle(moment.world, one))
      .find((one) => one?.kind === 'zone');
    const reason = zone === undefined ? members > 1 && needs : `${sentence(obstacleText(zone))}.`;
    const says = `etcd ${members === 1 ? 'is down' : 'has no quorum'}, so all writes fail.`;
    return { ...OUTAGE, topic: 'no-quorum', says, more: sentences(reason, workloadText(moment)), subject };
  }
  if (found.kind !== 'no-leader') {
    const says = `etcd has no leader: ${obstacleText(found)}.`;
    return { ...OUTAGE, topic: 'elections-fail', says, more: 'All writes fail.', subject };
  }
  const more =
    members === 1
      ? 'Writes are blocked until it has one.'
      : `${together} of ${members} members are holding an election, and writes are blocked until it ends.`;
  return { ...OUTAGE, topic: 'election', says: 'etcd has no leader.', more, subject, waits: true };
}

/** Of the copies of a program, the one that failed last. */
function lastToFail(moment: Moment, program: string): Target {
  const { world } = moment;
  const since = (host: string): number => diagnoseProgram(moment, host, program)?.causes.at(-1)?.at ?? 0;
  const hosts = [...world.machines.keys()].filter((host) => processOf(world, host, program) !== undefined);
  return { kind: 'component', host: hosts.sort((a, b) => since(b) - since(a))[0] ?? '', program };
}

function ofClocks(moment: Moment): Headline | undefined {
  const program = 'kube-apiserver';
  for (const host of wrongClocks(moment).flatMap(({ targets }) => targets)) {
    const found = processOf(moment.world, host, program) && diagnoseClock(moment, host);
    if (found === undefined) continue;
    const [says, more] = [`${sentence(obstacleText(found))}.`, 'Its API server is rejecting clients.'];
    return { ...OUTAGE, topic: 'certificates', says, more, subject: { kind: 'component', host, program } };
  }
  return undefined;
}

function ofApi(moment: Moment, reach: Reach): Headline | undefined {
  if (reach.api) return undefined;
  const { world, history, now } = moment;
  const isBalancer = !hasNoBalancer(world) && processObstacle(world, BALANCER, 'load-balancer') !== undefined;
  const hasControllers = [...world.machines.keys()].some((host) => reach.serves(host, MANAGER));
  const outage = { ...OUTAGE, topic: 'no-api', more: workloadText(moment) };
  if (hasControllers && hasNoBalancer(world)) {
    const cut = blamed(moment, { hosts: ['laptop'], programs: [], peers: controlPlanesOf(world) }, now, now);
    const says = "The laptop can't reach the API server, so kubectl fails.";
    return { ...outage, says, origin: cut && originAt(history, cut) };
  }
  return {
    ...outage,
    says: `The API server is unreachable, so kubectl fails and ${hasControllers ? "workers can't report" : 'controllers are stalled'}.`,
    subject: isBalancer ? { kind: 'machine', host: BALANCER } : lastToFail(moment, 'kube-apiserver'),
  };
}

function ofWrites(moment: Moment): Headline | undefined {
  const { says = '', details: [detail] = [] } = answerOfWrites(moment) ?? {};
  // A failing webhook has a headline of its own.
  if (detail === undefined || detail.includes('webhook')) return undefined;
  const host = hostOf(moment.history.requests.items.at(-1)?.source ?? '');
  const subject = { kind: 'component', host, program: 'kube-apiserver' } as const;
  return { ...OUTAGE, topic: 'writes-fail', says, more: sentences(quoted(detail), workloadText(moment)), subject };
}

function ofUnreadyServer(moment: Moment): Headline | undefined {
  const { world, now } = moment;
  const program = 'kube-apiserver';
  for (const host of world.machines.keys()) {
    const { since = now } = processOf(world, host, program) ?? {};
    const found = now - since > CHECK_DELAY ? diagnoseProgram(moment, host, program) : undefined;
    if (found?.kind !== 'unready') continue;
    const state = sentence(obstacleText(found));
    const base = { topic: 'api-unready', subject: { kind: 'component', host, program } } as const;
    if (!hasNoBackend(world)) return { ...base, rank: Rank.lasting, bad: true, says: `${state}.` };
    return {
      ...base,
      ...OUTAGE,
      says: `${state}, so kubectl fails and workers can't report.`,
      more: workloadText(moment),
    };
  }
  return undefined;
}

const OUTAGE_EFFECTS = [
  [MANAGER, 'Pods are not being created or replaced'],
  ['kube-scheduler', 'new Pods stay Pending'],
] as const;

function ofLeaders(moment: Moment, reach: Reach): Headline | undefined {
  for (const [program, effect] of OUTAGE_EFFECTS) {
    if (isUnfinished(moment, program)) continue;
    // The machine's own headline covers the few seconds of a takeover.
    if ([...moment.world.machines.keys()].some((host) => reach.serves(host, program))) continue;
    const says = `No ${COMPONENTS[program] ?? program} is available, so ${effect}.`;
    return {
      ...OUTAGE,
      topic: `no-${program}`,
      says,
      symptom: `At the moment, ${effect}.`,
      more: workloadText(moment),
      subject: lastToFail(moment, program),
    };
  }
  return undefined;
}

/** A member can be gone without a fault, for example with its manifest. Stories of trouble are more important. */
function ofMembers(moment: Moment, reach: Reach): Headline | undefined {
  const { together, members, needed } = reach.quorum;
  if (together >= members) return undefined;
  const stopped = votersOf(moment.world).find((host) => host !== '' && processObstacle(moment.world, host, 'etcd'));
  const isAtLimit = together === needed;
  const isServerAffected = stopped !== undefined && reach.lacksMember(stopped);
  return {
    topic: 'members-missing',
    // The member's Node stays NotReady, which must not hide the risk to the quorum.
    rank: isServerAffected ? Rank.lasting : Rank.routine,
    bad: true,
    says: `etcd is running with ${together} of ${members} members.`,
    more: sentences(
      isAtLimit && 'If one more fails, it loses quorum and writes stop.',
      isServerAffected && `The API server on ${stopped} can't work without its member.`,
    ),
    subject: stopped === undefined ? undefined : { kind: 'component', host: stopped, program: 'etcd' },
  };
}
