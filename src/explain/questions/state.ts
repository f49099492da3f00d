import { causesOfObject } from '../causes/object.ts';
import { partsOfKey, PREFIX, readAs } from '../../observe/store/stored.ts';
import { processOf } from '../../observe/model/leaders.ts';
import type { Cause } from '../../observe/model/world.ts';
import { writesOf } from '../../observe/model/writes.ts';
import { machineOf, nodeNameOf } from '../../observe/model/node-names.ts';
import { instant } from '../../observe/selectors/time-text.ts';
import type { Answer } from '../answers/answer.ts';
import { endpointsOf } from '../answers/endpoint.ts';
import { answerOf } from '../answers/index.ts';
import { podsIn } from '../answers/users.ts';
import { causesWith, cluesAbout } from '../clues/index.ts';
import { warningClues } from '../clues/warnings.ts';
import { controllerOf, type Subject } from '../subject.ts';
import { stepsOf, type Step } from '../why.ts';
import { blamed, blamedForWrite, enderOf } from '../../observe/diagnosis/blame.ts';
import { Rank, type Facts, type Question } from './question.ts';
import { heartbeatGapAt } from './heartbeat-gap.ts';
import { blameOn, merged, originOf, stepsFor } from './steps.ts';
import { lastDecision, stepsToWrite } from './chain.ts';

export const state: Question = {
  name: 'state',
  text: 'Why is it in this state?',
  label: 'Why this state?',
  rank: (_, { target }) => (['request', 'command', 'run'].includes(target.kind) ? undefined : Rank.usual),
  answer(facts, subject) {
    const { world, history, epoch } = facts;
    const { key, uid } = subject;
    const answer = answerOf(world, history, subject, epoch) ?? plainAnswer(facts, subject);
    const causes = answer.causes?.flatMap((cause) => stepsFor(history, cause));
    const found = answer.bad ? cluesAbout(facts, subject, answer.missing) : [];
    const clues = found.every(({ isLog }) => isLog) ? [...found, ...warningClues(facts, subject, answer)] : found;
    const trouble =
      answer.bad && causes === undefined ? (causesWith(facts, clues) ?? troubleOf(facts, subject)) : undefined;
    const trail = causes ?? trouble ?? decisionOf(facts, subject);
    // Beside a diagnosis, other actions would read as causes. Only the one that created something belongs to the scene.
    const isUnrelated = (step: Step): boolean =>
      (causes ?? trouble) !== undefined &&
      step.by !== 'program' &&
      !history.commands.items.some(({ id, writes }) => id === step.key && writes.some((write) => write.created));
    const own = key === undefined ? [] : stepsOf(history, key, uid, world.now).filter((step) => !isUnrelated(step));
    // The box names the missing work already.
    const steps = merged(
      trail.filter(({ by }) => by !== 'missing' && by !== 'wait'),
      own,
    );
    return {
      ...answer,
      details: [...(answer.details ?? []), ...clues.map(({ says }) => says)],
      steps,
      list: 'history',
      origin: originOf(history, causes?.slice(-1) ?? trail),
      ...(answer.bad && causes && blameOn(history, causes.slice(-1))),
      ...(trouble && blameOn(history, trouble)),
    };
  },
};

function plainAnswer({ history }: Facts, { key = '', uid, target }: Subject): Answer {
  const last = writesOf(history, key, uid).at(-1);
  if (target.kind === 'machine' || target.kind === 'component') return { bad: false, says: 'It is running.' };
  if (last === undefined) return { bad: false, says: 'The history has no record of a change to it.' };
  return { bad: false, says: `It hasn't changed since ${instant(last.at)}.` };
}

function decisionOf(facts: Facts, { key, uid }: Subject): Step[] {
  return key === undefined ? [] : stepsToWrite(facts, lastDecision(facts, key, uid));
}

/** The steps behind a bad state, if they are not among the subject's own writes. */
function troubleOf(facts: Facts, subject: Subject): Step[] | undefined {
  const { history } = facts;
  const { stored, target } = subject;
  const diagnosed = stored && target.kind !== 'component' ? causesOfObject(facts, stored) : undefined;
  if (diagnosed !== undefined) return diagnosed;
  const cause = faultOf(facts, subject);
  return cause === undefined ? undefined : stepsFor(history, cause);
}

/** Of a large workload's nodes, only the most suspect ones are examined. */
const MAX_NODES = 5;

function faultOf(facts: Facts, subject: Subject): Cause | undefined {
  const { world } = facts;
  const { now } = world;
  const { target } = subject;
  if (target.kind === 'link')
    return (
      blamed(facts, { hosts: [target.a], programs: [], peers: [target.b] }, now, now) ??
      blamed(facts, { hosts: [target.b], programs: [], peers: [] }, now, now)
    );
  if (target.kind === 'component')
    return (
      enderOf(facts, processOf(world, target.host, target.program)) ??
      blamedForWrite(facts, target.host, target.program, now, now)
    );
  if (target.kind === 'machine' && subject.stored === undefined)
    return blamed(facts, { hosts: [target.host], programs: [], peers: [] }, now, now);
  const renewed = (node: string): number => world.objects.get(`${PREFIX.leases}kube-node-lease/${node}`)?.at ?? now;
  const isOn = (node: string): number => Number(world.machines.get(machineOf(world, node))?.state === 'on');
  const nodes = [...new Set(nodesOf(facts, subject))].sort((a, b) => isOn(a) - isOn(b) || renewed(a) - renewed(b));
  for (const node of nodes.slice(0, MAX_NODES)) {
    const cause = heartbeatGapAt(facts, node, now)?.cause;
    if (cause !== undefined) return cause;
  }
  return undefined;
}

/** The nodes that the subject depends on. */
function nodesOf({ world }: Facts, { key = '', host, stored }: Subject): string[] {
  const { resource, namespace = '', name } = partsOfKey(key);
  if (host !== undefined) return [nodeNameOf(world, host)];
  if (resource === 'nodes') return [name];
  if (resource === 'pods') return stored === undefined ? [] : [readAs('pods', stored).spec?.nodeName ?? ''];
  if (resource === 'services')
    return endpointsOf(world, namespace).flatMap(({ service, nodeName = '' }) => (service === name ? [nodeName] : []));
  return podsIn(world, namespace)
    .filter(({ metadata }) => controllerOf(world, `${PREFIX.pods}${namespace}/${metadata?.name ?? ''}`) === key)
    .map(({ spec }) => spec?.nodeName ?? '');
}
