import type { Pod } from '../../api/types.gen.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { PREFIX } from '../../observe/store/stored.ts';
import type { Revision } from '../../observe/model/world.ts';
import { writesOf } from '../../observe/model/writes.ts';
import { gracePeriodOf, MANAGER, notReadyAt, toleratedSince, tolerationOf } from '../faults/node-loss.ts';
import { leaderBlocker } from '../answers/blockers.ts';
import type { Subject } from '../subject.ts';
import type { Step } from '../why.ts';
import { isLeaving, nodes, pods } from './candidates.ts';
import { deletionOf } from './deleted.ts';
import { Likely, type Facts, type Question } from './question.ts';
import { podWrites } from './scheduling.ts';
import { silenceAt, silenceSteps, type Silence } from './silence.ts';
import { causesOf, told, waited } from './steps.ts';
import { podIn, silenceBehind } from './chain.ts';

/** The silence of the subject's node, or the one that got it evicted. */
function silenceOf(facts: Facts, subject: Subject): Silence | undefined {
  const { target } = subject;
  if (target.kind === 'machine') return silenceAt(facts, target.host, facts.world.now);
  const node = podIn(podWrites(facts, subject).at(-1)).spec?.nodeName;
  if (node === undefined || target.kind === 'component') return undefined;
  const deletion = deletionOf(facts, subject);
  if (deletion === undefined) return silenceAt(facts, node, facts.world.now);
  return silenceBehind(facts, causesOf(facts.history, deletion.cause)[0]);
}

export const delays: Question = {
  name: 'delays',
  text: 'Why 50 s, and then 5 minutes?',
  label: 'Why so long?',
  rank: (facts, subject) => (silenceOf(facts, subject) === undefined ? undefined : Likely.next + 0.5),
  offer: { needs: 'Power off a worker first.', candidates: (facts) => [...nodes(facts), ...pods(facts, isLeaving)] },
  answer(facts, subject) {
    const silence = silenceOf(facts, subject);
    if (silence === undefined) return { bad: false, says: 'Its node is not silent.', steps: [] };
    const pod = subject.target.kind === 'machine' ? firstToGo(facts, silence) : podIn(podWrites(facts, subject).at(-1));
    const first = `The node controller waits ${gracePeriodOf(facts.world) / SECOND} s for the lease of ${silence.node}`;
    const tolerates = pod === undefined ? Infinity : tolerationOf(pod);
    const name = pod?.metadata?.name ?? '';
    const second =
      pod === undefined
        ? 'no pod there has to leave'
        : `${name} tolerates the taint for ${tolerates === Infinity ? 'ever' : `${tolerates / SECOND} s`}`;
    return {
      bad: true,
      says: `${first}, and then ${second}.`,
      details: ['Both waits keep a short loss of the network from moving pods.'],
      steps: [...silenceSteps(facts, silence), ...reactionSteps(facts, silence, pod)],
      effect: { kind: 'symptom', key: PREFIX.nodes + silence.node, at: silence.noticed?.at ?? facts.world.now },
    };
  },
};

/** The pod with the shortest toleration among those that the node had when it fell silent. */
function firstToGo({ world, history }: Facts, { node, noticed }: Silence): Partial<Pod> | undefined {
  const isSystem = ({ metadata }: Partial<Pod>): number => Number(metadata?.namespace === 'kube-system');
  const at = noticed?.at ?? world.now;
  return [...history.byKey]
    .flatMap(([key, writes]) => (key.startsWith(PREFIX.pods) ? (writes.findLast((write) => write.at <= at) ?? []) : []))
    .filter(({ value }) => value?.includes(`"nodeName":"${node}"`))
    .map(podIn)
    .filter((pod) => pod.spec?.nodeName === node && !pod.metadata?.deletionTimestamp && tolerationOf(pod) < Infinity)
    .sort((a, b) => isSystem(a) - isSystem(b) || tolerationOf(a) - tolerationOf(b))[0];
}

const CONTROLLER = 'node-lifecycle-controller';

function reactionSteps(facts: Facts, silence: Silence, pod: Partial<Pod> | undefined): Step[] {
  const { world, history } = facts;
  const { node, noticed, tainted } = silence;
  const marks = notReadyAt(facts, node);
  const blocker = marks === undefined ? leaderBlocker(world, MANAGER)?.text : undefined;
  const coming = (at: Micros, who: string, does: string): Step =>
    blocker === undefined
      ? told('future', Math.max(at, world.now), who, does)
      : told('missing', at, who, does, { detail: blocker, isUntimed: true });
  const done = ({ at, revision, cause }: Revision, who: string, does: string): Step =>
    told('program', at, who, does, { revision, isKey: true, source: history.causes.get(cause ?? '')?.source ?? node });
  if (noticed === undefined) return [coming(marks ?? world.now, CONTROLLER, `marks ${node} NotReady`)];
  const marked = done(noticed, CONTROLLER, `marks ${node} NotReady`);
  if (tainted === undefined) {
    const detail = blocker ?? 'It taints one node in 10 s, and none if too many are silent.';
    return [marked, told('missing', world.now, CONTROLLER, `taints ${node}`, { detail, isUntimed: true })];
  }
  const steps = [marked, done(tainted, CONTROLLER, 'taints it unreachable:NoExecute')];
  if (pod === undefined || tolerationOf(pod) === Infinity) return steps;
  const { namespace = '', name = '', uid } = pod.metadata ?? {};
  const deletion = writesOf(history, `${PREFIX.pods}${namespace}/${name}`, uid).find(({ value }) => isLeaving(value));
  const action = history.causes.get(deletion?.cause ?? '')?.action;
  const due = toleratedSince(facts, node) + tolerationOf(pod);
  const end =
    deletion === undefined
      ? coming(due, 'taint-eviction-controller', `deletes ${name}`)
      : done(deletion, action?.by === 'component' ? action.component : 'your command', `deletes ${name}`);
  const wait = waited(tainted.at, Math.max(tainted.at, deletion?.at ?? due), 'the pod tolerates the taint');
  return [...steps, wait, end];
}
