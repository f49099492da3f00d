// Chains of causes, continued across the silence of a node.
import type { Pod } from '../../api/types.gen.ts';
import { SECOND } from '../../sim/env.ts';
import { parseObject, PREFIX } from '../../observe/store/stored.ts';
import type { Cause, Revision } from '../../observe/model/world.ts';
import { writesOf } from '../../observe/model/writes.ts';
import { isDecision, type Step } from '../why.ts';
import type { Facts } from './question.ts';
import { silenceAt, silenceSteps, type Silence } from './silence.ts';
import { causesOf, stepOfCause, waited } from './steps.ts';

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
  const silence = silenceBehind(facts, causes[0]);
  const steps = causes.flatMap((cause, i) => {
    const step = stepOfCause(facts.history, cause, about);
    const before = causes[i - 1]?.at ?? cause.at;
    const waits = isBy(cause, 'taint-eviction-controller') && cause.at - before >= SECOND;
    return waits ? [waited(before, cause.at, 'the pod tolerates the taint'), step] : [step];
  });
  return silence === undefined ? steps : [...silenceSteps(facts, silence), ...steps];
}

/** The node controller acts on a timer, so its action has no recorded cause. */
export function silenceBehind(facts: Facts, cause: Cause | undefined): Silence | undefined {
  if (cause?.action.by !== 'component' || !isBy(cause, 'node-lifecycle-controller')) return undefined;
  const { kind, namespace = '', name = '' } = cause.action;
  const pod = facts.history.byKey.get(`${PREFIX.pods}${namespace}/${name}`)?.findLast(({ at }) => at <= cause.at);
  const node = kind === 'Node' ? name : (podIn(pod).spec?.nodeName ?? '');
  const silence = silenceAt(facts, node, Math.min(facts.world.now, cause.at + SECOND));
  return silence?.noticed === undefined ? undefined : silence;
}

/** The last write up to a moment that changed what is wanted of an object. */
export function lastDecision({ history }: Facts, key: string, uid?: string, at = Infinity): Revision | undefined {
  return writesOf(history, key, uid).findLast((write) => write.at <= at && isDecision(write));
}
