import type { Pod } from '../../api/types.gen.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { PREFIX } from '../../observe/store/stored.ts';
import type { Revision } from '../../observe/model/world.ts';
import { writesOf } from '../../observe/model/writes.ts';
import { machineOf, nodeNameOf } from '../../observe/model/node-names.ts';
import { gracePeriodOf, MANAGER, notReadyAt, toleratedSince, tolerationOf } from '../../observe/diagnosis/node-loss.ts';
import { leaderBlocker } from '../answers/blockers.ts';
import type { Subject } from '../subject.ts';
import type { Step } from '../why.ts';
import { isDeletedOrTerminating, nodes, pods } from './candidates.ts';
import { deletionOf } from './deleted.ts';
import { Rank, type Facts, type Question } from './question.ts';
import { podWrites } from './scheduling.ts';
import { heartbeatGapAt, heartbeatGapSteps, type HeartbeatGap } from './heartbeat-gap.ts';
import { causesOf, makeStep, waitStep } from './steps.ts';
import { podIn, heartbeatGapBehind } from './chain.ts';
import { isSystem } from '../../observe/selectors/system-namespaces.ts';

/** The current heartbeat gap on the subject's node, or the one that caused its eviction. */
function heartbeatGapOf(facts: Facts, subject: Subject): HeartbeatGap | undefined {
  const { target } = subject;
  if (target.kind === 'machine') return heartbeatGapAt(facts, nodeNameOf(facts.world, target.host), facts.world.now);
  const node = podIn(podWrites(facts, subject).at(-1)).spec?.nodeName;
  if (node === undefined || target.kind === 'component') return undefined;
  const deletion = deletionOf(facts, subject);
  if (deletion === undefined) return heartbeatGapAt(facts, node, facts.world.now);
  return heartbeatGapBehind(facts, causesOf(facts.history, deletion.cause)[0]);
}

export const delays: Question = {
  name: 'delays',
  text: 'Why 50 s, and then 5 minutes?',
  label: 'Why so long?',
  rank: (facts, subject) => (heartbeatGapOf(facts, subject) === undefined ? undefined : Rank.next + 0.5),
  offer: {
    needs: 'Power off a worker first.',
    candidates: (facts) => [...nodes(facts), ...pods(facts, isDeletedOrTerminating)],
  },
  answer(facts, subject) {
    const gap = heartbeatGapOf(facts, subject);
    if (gap === undefined) return { bad: false, says: 'Its node is sending heartbeats.', steps: [] };
    const pod =
      subject.target.kind === 'machine' ? firstToBeEvicted(facts, gap) : podIn(podWrites(facts, subject).at(-1));
    const first = `The node controller waits ${gracePeriodOf(facts.world) / SECOND} s for ${gap.node} to renew its Lease`;
    const tolerates = pod === undefined ? Infinity : tolerationOf(pod);
    const name = pod?.metadata?.name ?? '';
    const second =
      pod === undefined
        ? 'there are no Pods to evict'
        : `${name} tolerates the taint ${tolerates === Infinity ? 'indefinitely' : `for ${tolerates / SECOND} s`}`;
    return {
      bad: true,
      says: `${first}, and then ${second}.`,
      details: ['Both delays keep a brief network outage from causing evictions.'],
      steps: [...heartbeatGapSteps(facts, gap), ...reactionSteps(facts, gap, pod)],
      effect: { kind: 'symptom', key: PREFIX.nodes + gap.node, at: gap.noticed?.at ?? facts.world.now },
    };
  },
};

/** The pod with the shortest toleration among those that the node had when it fell silent. */
function firstToBeEvicted({ world, history }: Facts, { node, noticed }: HeartbeatGap): Partial<Pod> | undefined {
  const rankOf = ({ metadata }: Partial<Pod>): number => Number(isSystem(metadata?.namespace ?? ''));
  const at = noticed?.at ?? world.now;
  return [...history.byKey]
    .flatMap(([key, writes]) => (key.startsWith(PREFIX.pods) ? (writes.findLast((write) => write.at <= at) ?? []) : []))
    .filter(({ value }) => value?.includes(`"nodeName":"${node}"`))
    .map(podIn)
    .filter((pod) => pod.spec?.nodeName === node && !pod.metadata?.deletionTimestamp && tolerationOf(pod) < Infinity)
    .sort((a, b) => rankOf(a) - rankOf(b) || tolerationOf(a) - tolerationOf(b))[0];
}

const CONTROLLER = 'node-lifecycle-controller';

function reactionSteps(facts: Facts, gap: HeartbeatGap, pod: Partial<Pod> | undefined): Step[] {
  const { world, history } = facts;
  const { node, noticed, tainted } = gap;
  const notReadyTime = notReadyAt(facts, node);
  const blocker = notReadyTime === undefined ? leaderBlocker(world, MANAGER)?.text : undefined;
  const coming = (at: Micros, who: string, does: string): Step =>
    blocker === undefined
      ? makeStep('future', Math.max(at, world.now), who, does)
      : makeStep('missing', at, who, does, { detail: blocker, isUntimed: true });
  const done = ({ at, revision, cause }: Revision, who: string, does: string): Step =>
    makeStep('program', at, who, does, {
      revision,
      isKey: true,
      source: history.causes.get(cause ?? '')?.source ?? machineOf(world, node),
    });
  if (noticed === undefined) return [coming(notReadyTime ?? world.now, CONTROLLER, `marks ${node} NotReady`)];
  const marked = done(noticed, CONTROLLER, `marks ${node} NotReady`);
  if (tainted === undefined) {
    const detail = blocker ?? 'It taints one node every 10 s, and stops if too many are unreachable.';
    return [marked, makeStep('missing', world.now, CONTROLLER, `taints ${node}`, { detail, isUntimed: true })];
  }
  const steps = [marked, done(tainted, CONTROLLER, 'taints it unreachable:NoExecute')];
  if (pod === undefined || tolerationOf(pod) === Infinity) return steps;
  const { namespace = '', name = '', uid } = pod.metadata ?? {};
  const deletion = writesOf(history, `${PREFIX.pods}${namespace}/${name}`, uid).find(({ value }) =>
    isDeletedOrTerminating(value),
  );
  const action = history.causes.get(deletion?.cause ?? '')?.action;
  const due = toleratedSince(facts, node) + tolerationOf(pod);
  const end =
    deletion === undefined
      ? coming(due, 'taint-eviction-controller', `deletes ${name}`)
      : done(deletion, action?.by === 'component' ? action.component : 'your command', `deletes ${name}`);
  const wait = waitStep(tainted.at, Math.max(tainted.at, deletion?.at ?? due), 'the Pod tolerates the taint');
  return [...steps, wait, end];
}
