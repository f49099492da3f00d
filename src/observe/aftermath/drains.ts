import { isPodActive, isPodTerminal } from '../../api/pods.ts';
import { labelSelector, matchesLabels } from '../../api/selector.ts';
import type { Pod } from '../../api/types.gen.ts';
import { SECOND } from '../../sim/env.ts';
import { between } from '../model/ring.ts';
import { controllerOf } from '../notices/pods.ts';
import { storedUnder } from '../selectors/stored-under.ts';
import { PREFIX, readAs } from '../store/stored.ts';
import type { Scene } from './obstacles.ts';
import type { PodLife } from './pod-lives.ts';
import type { BlockingBudget, Disruption, DrainOutcome } from './types.ts';

/** kubectl repeats a rejected eviction every five seconds. */
const RETRY = 7 * SECOND;

export function drainOf(scene: Scene, lives: readonly PodLife[], { nodes: [node = ''], at }: Disruption): DrainOutcome {
  const { world, history } = scene;
  const pods = lives
    .filter((life) => life.node === node && life.exists && !isPodTerminal(life.pod))
    .map(({ pod }) => pod)
    .filter((pod) => !['DaemonSet', 'Node'].includes(controllerOf(pod)?.kind ?? ''));
  const staying = pods.filter(isPodActive);
  const barePods = staying
    .filter((pod) => controllerOf(pod) === undefined)
    .map(({ metadata }) => `${metadata.namespace}/${metadata.name}`);
  const outcome = { node, left: pods.length, budgets: [], barePods };
  if (pods.length === 0) return { ...outcome, state: 'drained' };
  const rejections = between(history.refusals, at, world.now).filter(({ isUser }) => isUser);
  const blocking = rejections.length === 0 ? [] : staying.flatMap((pod) => budgetsAgainst(scene, pod));
  const budgets = [...new Map(blocking.map((budget) => [budget.key, budget])).values()];
  if (budgets.length > 0) return { ...outcome, state: 'blocked', budgets };
  const isEvicting = world.now - (rejections.at(-1)?.at ?? at) < RETRY;
  const isTerminating = staying.length < pods.length && !scene.lost.has(node);
  return { ...outcome, state: isEvicting || isTerminating ? 'draining' : 'stopped' };
}

function budgetsAgainst({ world }: Scene, { metadata: { namespace = '', labels } }: Pod): BlockingBudget[] {
  const selecting = storedUnder(world, PREFIX.poddisruptionbudgets)
    .map((stored) => readAs('poddisruptionbudgets', stored))
    .filter(
      ({ metadata, spec }) => metadata?.namespace === namespace && matchesLabels(labelSelector(spec?.selector), labels),
    );
  const overlaps = selecting.length > 1;
  return selecting
    .filter(({ status }) => overlaps || (status?.disruptionsAllowed ?? 0) === 0)
    .map(({ metadata, status }) => ({
      key: `${PREFIX.poddisruptionbudgets}${namespace}/${metadata?.name}`,
      namespace,
      name: metadata?.name ?? '',
      healthy: status?.currentHealthy ?? 0,
      needed: status?.desiredHealthy ?? 0,
      overlaps,
    }));
}
