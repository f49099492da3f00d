import { formatTaint, TAINT_NOT_READY, TAINT_UNREACHABLE, tolerates } from '../../api/taints.ts';
import type { Pod } from '../../api/types.gen.ts';
import { secondsOf } from '../../lib/json-int64.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import type { World } from '../../observe/model/world.ts';
import { evictingTaints, toleratedSince } from '../../observe/diagnosis/node-loss.ts';
import type { Answer } from './answer.ts';
import { missingWork } from './duties.ts';

const STATES: Readonly<Record<string, string>> = {
  [TAINT_UNREACHABLE]: 'is unreachable',
  [TAINT_NOT_READY]: 'is NotReady',
};

/** The future of a pod on a tainted node, from the node's present taints and the pod's tolerations. */
export function evictionOf(world: World, pod: Partial<Pod>, node: string, epoch: Micros): Answer | undefined {
  const [taint] = evictingTaints(world, node);
  if (taint === undefined) return undefined;
  const late = { missing: missingWork(world, node, 'node lease') };
  const says = `${node} ${STATES[taint.key] ?? `has the taint ${formatTaint(taint)}`}`;
  const tolerations = (pod.spec?.tolerations ?? []).filter((toleration) => tolerates(toleration, taint));
  if (tolerations.length === 0)
    return { bad: true, says: `${says}. This Pod doesn't tolerate the taint, so it is being evicted.`, ...late };
  const limits = tolerations.flatMap(({ tolerationSeconds }) =>
    tolerationSeconds === undefined ? [] : [secondsOf(tolerationSeconds)],
  );
  if (limits.length === 0) return { bad: false, says: `${says}. This Pod tolerates the taint indefinitely.`, ...late };
  const since = toleratedSince({ world, epoch }, node);
  const seconds = Math.min(...limits);
  return {
    bad: true,
    says: `${says}. This Pod tolerates the taint for ${seconds} s.`,
    next: { text: 'Will be evicted', at: since + seconds * SECOND, since },
    ...late,
  };
}
