// Chains of causes, extended back across a node's missed heartbeats.
import type { Pod } from '../../api/types.gen.ts';
import { SECOND } from '../../sim/env.ts';
import { parseObject, PREFIX } from '../../observe/store/stored.ts';
import type { Cause, Revision } from '../../observe/model/world.ts';
import { writesOf } from '../../observe/model/writes.ts';
import { isDecision, type Step } from '../why.ts';
import type { Facts } from './question.ts';
import { heartbeatGapAt, heartbeatGapSteps, type HeartbeatGap } from './heartbeat-gap.ts';
import { causesOf, stepOfCause, waitStep } from './steps.ts';

export const podIn = (write: Revision | undefined): Partial<Pod> =>
  readWrite(write?.value ?? write?.before, write?.key ?? '');

function readWrite<T>(value: string | undefined, key: string): Partial<T> {
  return parseObject(value, key) as Partial<T>;
}

export const isBy = ({ action }: Cause, component: string): boolean =>
  action.by === 'component' && action.component === component;

/** The steps that led to a write, oldest first. */
export function stepsToWrite(facts: Facts, write: Revision | undefined, about = write): Step[] {
  return stepsToCause(facts, write?.cause, about);
}

/** The steps that led to an action, oldest first. */
export function stepsToCause(facts: Facts, id: string | undefined, about?: Revision): Step[] {
  const causes = causesOf(facts.history, id);
  const gap = heartbeatGapBehind(facts, causes[0]);
  const steps = causes.flatMap((cause, i) => {
    const step = stepOfCause(facts.history, cause, about);
    const before = causes[i - 1]?.at ?? cause.at;
    const waits = isBy(cause, 'taint-eviction-controller') && cause.at - before >= SECOND;
    return waits ? [waitStep(before, cause.at, 'the Pod tolerates the taint'), step] : [step];
  });
  return gap === undefined ? steps : [...heartbeatGapSteps(facts, gap), ...steps];
}

/** The node controller acts on a timer, so its action has no recorded cause. */
export function heartbeatGapBehind(facts: Facts, cause: Cause | undefined): HeartbeatGap | undefined {
  if (cause?.action.by !== 'component' || !isBy(cause, 'node-lifecycle-controller')) return undefined;
  const { kind, namespace = '', name = '' } = cause.action;
  const pod = facts.history.byKey.get(`${PREFIX.pods}${namespace}/${name}`)?.findLast(({ at }) => at <= cause.at);
  const node = kind === 'Node' ? name : (podIn(pod).spec?.nodeName ?? '');
  const gap = heartbeatGapAt(facts, node, Math.min(facts.world.now, cause.at + SECOND));
  return gap?.noticed === undefined ? undefined : gap;
}

/** The last write up to `at` that changed the object's desired state. */
export function lastDecision({ history }: Facts, key: string, uid?: string, at = Infinity): Revision | undefined {
  return writesOf(history, key, uid).findLast((write) => write.at <= at && isDecision(write));
}
