import { conditionOf } from '../../api/conditions.ts';
import type { HorizontalPodAutoscalerSpec } from '../../api/types.gen.ts';
import type { ScaleArithmetic } from '../../sim/trace.ts';
import type { Autoscaling, History } from '../../observe/model/history.ts';
import { readAs } from '../../observe/store/stored.ts';
import type { StoredObject, World } from '../../observe/model/world.ts';
import { duration, instant } from '../../observe/selectors/time-text.ts';
import { counted } from '../../observe/selectors/words.ts';
import type { Answer } from './answer.ts';
import { missing } from './duties.ts';

type Range = Pick<HorizontalPodAutoscalerSpec, 'minReplicas' | 'maxReplicas'>;

/** How a HorizontalPodAutoscaler reached its number of replicas. The numbers are those that its controller recorded. */
export function answerOfAutoscaler(world: World, history: History, stored: StoredObject): Answer {
  const { metadata, spec = { maxReplicas: 0 }, status } = readAs('horizontalpodautoscalers', stored);
  const late = missing(world, '', 'reconcile');
  const all = history.autoscalings.get(metadata?.uid ?? '') ?? [];
  const last = all.at(-1);
  for (const type of ['AbleToScale', 'ScalingActive']) {
    const { status: holds, message = '', reason } = conditionOf(status?.conditions, type) ?? {};
    if (holds !== 'False') continue;
    if (reason === 'ScalingDisabled') return { bad: false, says: 'It does nothing while its target has 0 replicas.' };
    return { bad: true, says: `It cannot scale: ${problemOf(message)}.`, details: [message], missing: late };
  }
  if (last === undefined)
    return {
      bad: late.length > 0,
      says: 'It has not calculated yet. Its controller does this every 15 s.',
      missing: late,
    };
  const [says = '', ...details] = calculationOf(last, spec);
  const change = all.findLast(({ current, replicas }) => current !== replicas);
  const earlier =
    change === undefined || change === last
      ? []
      : [`Its last change was at ${instant(change.at)}. ${calculationOf(change, spec).join(' ')}`];
  return {
    bad: late.length > 0,
    says,
    details: [...details, `It calculated this at ${instant(last.at)}.`, ...earlier],
    missing: late,
  };
}

function problemOf(message: string): string {
  const resource = /missing request for (\S+)/.exec(message)?.[1];
  if (resource !== undefined) return `its target is a share of the request, but a container requests no ${resource}`;
  if (message.includes('current scale')) return 'it cannot read the workload that it should scale';
  return message.includes('compute the replica count') ? 'it gets no metrics' : 'its controller reports a problem';
}

/** The decision first, then each step that led to it. */
export function calculationOf(note: Autoscaling, range: Range): string[] {
  const { current, replicas, metric, stabilized, limit } = note;
  const does =
    replicas === current
      ? `It keeps ${counted(current, 'replica')}`
      : `It scales from ${current} to ${counted(replicas, 'replica')}`;
  if (metric === undefined) return [`${does}, because ${current} is outside its range.`];
  const { arithmetic, name } = metric;
  const [value, target] = [arithmetic.value, arithmetic.target].map((one) => amountText(one, arithmetic, name));
  const what = name.replace(/( container)? resource.*/, '').replace(/^cpu$/, 'CPU');
  const of = arithmetic.unit === 'percent' ? ' of the request' : '';
  const steps = [
    `${does}: ${what} is at ${value}${of}, and the target is ${target}${arithmetic.pods === undefined ? ' for each pod' : ''}.`,
  ];
  const { guessed = 0 } = arithmetic;
  if (guessed > 0) steps.push(`This includes a cautious guess for ${counted(guessed, 'pod')} without usable metrics.`);
  steps.push(formulaOf(arithmetic, `${value} ÷ ${target}`, metric.replicas));
  if (stabilized !== undefined && stabilized.replicas !== metric.replicas) {
    const way = stabilized.replicas > metric.replicas ? 'down' : 'up';
    const result = way === 'down' ? 'higher' : 'lower';
    steps.push(
      `It scales ${way} slowly: a ${result} result of the last ${duration(stabilized.window)} min holds it at ${stabilized.replicas}.`,
    );
  }
  if (limit !== undefined) steps.push(limitText(limit, replicas, range));
  return steps;
}

function formulaOf({ value, target, pods, kept }: ScaleArithmetic, ratio: string, replicas: number): string {
  if (kept === 'close') return 'This is within the tolerance around the target, so the metric asks for no change.';
  if (kept === 'uncertain') return 'With this guess the direction is uncertain, so the metric asks for no change.';
  const exact = Number((((pods ?? 1) * value) / target).toFixed(2));
  const rounded = exact === replicas ? '' : `, rounded up to ${replicas}`;
  return `${pods === undefined ? '' : `${counted(pods, 'pod')} × `}${ratio} = ${exact}${rounded}.`;
}

function limitText(limit: string, replicas: number, { minReplicas = 1, maxReplicas }: Range): string {
  if (limit === 'TooManyReplicas') return `Its maximum is ${replicas}.`;
  if (limit === 'TooFewReplicas') return `Its minimum is ${replicas}.`;
  return `Its rate of change allows only ${replicas} now. Its range is ${minReplicas} to ${maxReplicas}.`;
}

const MEBIBYTE = 1_024 * 1_024;

function amountText(amount: number, { unit }: ScaleArithmetic, metric: string): string {
  if (unit === 'percent') return `${amount} %`;
  if (metric.startsWith('memory ')) return `${Number((amount / 1_000 / MEBIBYTE).toFixed(1))}Mi`;
  return metric.startsWith('cpu ') ? `${amount}m` : String(amount / 1_000);
}
