import { conditionOf } from '../../api/conditions.ts';
import { formatTaint } from '../../api/taints.ts';
import { SECOND } from '../../sim/env.ts';
import { logged, outlivesCertificates, skewOf } from '../../observe/diagnosis/evidence.ts';
import { diagnoseMachine, diagnoseProgram, wrongClocks } from '../../observe/diagnosis/machine.ts';
import { renewedAt } from '../../observe/diagnosis/reach.ts';
import type { Hindrance } from '../../observe/diagnosis/obstacle.ts';
import { processOf } from '../../observe/model/leaders.ts';
import { isAbandoned, machineOf, nodeNameOf } from '../../observe/model/node-names.ts';
import type { World } from '../../observe/model/world.ts';
import { PREFIX, readAs } from '../../observe/store/stored.ts';
import { listed, sentence } from '../../observe/selectors/words.ts';
import { sinceText } from '../../observe/selectors/time-text.ts';
import { inOrder } from '../../observe/diagnosis/blame.ts';
import { evictingTaints, gracePeriodOf, MANAGER, nextEviction, notReadyAt } from '../../observe/diagnosis/node-loss.ts';
import type { Facts } from '../questions/question.ts';
import type { Answer } from './answer.ts';
import { blockerOf, clockText, leaderBlocker, obstacleText, UNTIL_NEXT_CONNECTION } from './blockers.ts';
import { missingWork } from './duties.ts';

/** Why a machine works or not. For a node, it also tells the view of the API. */
export function answerOfMachine(facts: Facts, host: string): Answer | undefined {
  const found = diagnoseMachine(facts, host);
  const answer = answerOfNode(facts, host, found);
  if (found === undefined) return withClock(facts, host, answer);
  const details = [...(answer?.details ?? []), ...evidenceOf(found)];
  return {
    bad: true,
    says: `It isn't working: ${obstacleText(found)}.`,
    ...answer,
    details,
    causes: found.causes,
  };
}

/** Warns of a clock that will make the next certificate fail. */
function withClock(facts: Facts, host: string, answer: Answer | undefined): Answer | undefined {
  const { now } = facts.world;
  const fault = wrongClocks(facts).findLast(
    (clock) => clock.targets.includes(host) && outlivesCertificates(clock, now),
  );
  if (fault === undefined || answer?.bad === true) return answer;
  return {
    bad: true,
    says: `It still works, but ${clockText(host, skewOf(fault, now))}.`,
    details: [UNTIL_NEXT_CONNECTION, ...(answer?.details ?? [])],
    causes: inOrder([facts.history.causes.get(fault.cause ?? '')]),
  };
}

function evidenceOf(found: Hindrance): string[] {
  if (found.kind === 'zone') return [`The outage in zone ${found.zone} took down ${listed(found.hosts, MAX_NAMES)}.`];
  return found.kind === 'silent' && found.error !== undefined ? [`Last kubelet error: ${found.error}`] : [];
}

const MAX_NAMES = 8;

export function answerOfAbandonedNode(world: World, node: string): Answer | undefined {
  if (!isAbandoned(world, node)) return undefined;
  const host = machineOf(world, node);
  return {
    bad: true,
    says: `Nothing reports for Node ${node}, because the kubelet on ${host} now uses the name ${nodeNameOf(world, host)}.`,
    details: ["A Node can't be renamed, so the old one remains until you delete it."],
  };
}

function answerOfNode(facts: Facts, host: string, found: Hindrance | undefined): Answer | undefined {
  const { world } = facts;
  const name = nodeNameOf(world, host);
  const stored = world.objects.get(`${PREFIX.nodes}${name}`);
  if (stored === undefined) {
    if (found !== undefined || processOf(world, host, 'kubelet') === undefined) return undefined;
    const [error] = logged(facts, host, ['kubelet'], /^E.*/, world.now - 30 * SECOND, world.now) ?? [];
    const details = error === undefined ? [] : [`kubelet logged:\n${error}`];
    return { bad: error !== undefined, says: 'The cluster has no Node for this machine.', details };
  }
  const { status, spec } = readAs('nodes', stored);
  const ready = conditionOf(status?.conditions, 'Ready');
  const blocker = blockerOf(diagnoseProgram(facts, host, 'kubelet'));
  const late = missingWork(world, name, 'node lease').map((duty) => ({ ...duty, ...(blocker && { blocker }) }));
  const taints = evictingTaints(world, name).map(formatTaint);
  const details = [
    ...(spec?.unschedulable === true ? ['It is cordoned, so no new Pods are scheduled on it.'] : []),
    ...(taints.length === 0 ? [] : [`Pods that do not tolerate ${taints.join(', ')} are evicted.`]),
  ];
  // The line about the late renewal names its blocker.
  const reason =
    found === undefined || late.length > 0 ? [] : [`${sentence(obstacleText(found))}${sinceText(found.since)}.`];
  const trouble = { bad: true, details: [...reason, ...details], missing: late };
  const managerBlocker = leaderBlocker(world, MANAGER);
  if (ready?.status !== 'True') {
    const eviction = managerBlocker === undefined ? nextEviction(facts, name) : undefined;
    const says =
      late.length > 0
        ? "It is NotReady because its kubelet isn't renewing its Lease."
        : `It is NotReady: ${ready?.message ?? 'its kubelet has not reported yet'}`;
    return { ...trouble, says, ...(eviction && { next: eviction }) };
  }
  if (late.length === 0 && blocker === undefined)
    return found === undefined
      ? { bad: false, says: 'It is Ready: its kubelet renews its Lease every 10 s.', details }
      : { bad: true, says: `The API shows it as Ready, but ${obstacleText(found)}.`, details };
  const at = notReadyAt(facts, name);
  if (at === undefined)
    return {
      ...trouble,
      says: `The API still shows it as Ready, and no controller can update that now${managerBlocker ? `: ${managerBlocker.text}` : ''}.`,
    };
  return {
    ...trouble,
    says: `The API still shows it as Ready. The node controller changes that after ${gracePeriodOf(world) / SECOND} s without a Lease renewal.`,
    next: { text: 'Without a renewal, it becomes NotReady', at, since: renewedAt(world, name) },
  };
}
