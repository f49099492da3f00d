// Slows down changes of the number of replicas. Models normalizeDesiredReplicas of pkg/controller/podautoscaler/horizontal.go.
import type { HorizontalPodAutoscaler, HPAScalingRules } from '../../../../api/types.gen.ts';
import { SECOND, type Micros } from '../../../../sim/env.ts';

const RANGE: Note = ['DesiredWithinRange', 'the desired count is within the acceptable range'];
const LEAST_LIMIT = 4;

/** Reason and message of a condition. */
export type Note = readonly [reason: string, message: string];

export interface History {
  /** Wanted numbers before any limit. */
  readonly recommendations: { readonly replicas: number; readonly at: Micros }[];
  /** Positive: added pods. */
  readonly changes: { readonly change: number; readonly at: Micros }[];
}

export interface Limited {
  readonly replicas: number;
  /** The number before the limits, and the window whose recommendations led to it. */
  readonly stabilized: { readonly replicas: number; readonly window: Micros };
  readonly stable: Note;
  readonly limited: boolean;
  readonly limit: Note;
}

interface Request {
  readonly current: number;
  readonly wanted: number;
  readonly now: Micros;
  /** The window for scaling down, unless the autoscaler has its own. */
  readonly window: Micros;
}

const READY: Note = ['ReadyForNewScale', 'recommended size matches current size'];

export function limited({ spec }: HorizontalPodAutoscaler, history: History, request: Request): Limited {
  const { current, wanted, now, window } = request;
  const [minimum, maximum] = [spec.minReplicas ?? 1, spec.maxReplicas];
  const { scaleUp, scaleDown } = spec.behavior ?? {};
  const windowOf = (rules: HPAScalingRules | undefined, fallback: Micros): Micros =>
    rules?.stabilizationWindowSeconds === undefined ? fallback : rules.stabilizationWindowSeconds * SECOND;
  const [up, down] = [windowOf(scaleUp, 0), windowOf(scaleDown, window)];
  const recent = (span: Micros): number[] =>
    history.recommendations.flatMap(({ replicas, at }) => (at > now - span ? [replicas] : []));
  const [lowest, highest] = [Math.min(wanted, ...recent(up)), Math.max(wanted, ...recent(down))];
  const behaves = spec.behavior !== undefined;
  const replicas = behaves ? Math.min(Math.max(current, lowest), highest) : highest;
  remember(history.recommendations, { replicas: wanted, at: now }, now - Math.max(up, down));
  const stable = replicas === wanted ? READY : stabilized(!behaves || wanted < current);
  const [allowed, limit] = behaves
    ? withRules({ current, replicas, minimum, maximum, now }, history, scaleUp, scaleDown)
    : withoutRules({ current, replicas, minimum, maximum });
  return {
    replicas: allowed,
    stabilized: { replicas, window: replicas < wanted ? up : down },
    stable,
    limited: allowed !== replicas,
    limit,
  };
}

function stabilized(down: boolean): Note {
  const [way, theirs, ours] = down ? ['Down', 'higher', 'highest'] : ['Up', 'lower', 'lowest'];
  return [
    `Scale${way ?? ''}Stabilized`,
    `recent recommendations were ${theirs ?? ''} than current one, applying the ${ours ?? ''} recent recommendation`,
  ];
}

/** Remembers a rescale for the policies' periods. */
export function noteChange({ changes }: History, change: number, now: Micros, { spec }: HorizontalPodAutoscaler): void {
  const { scaleUp, scaleDown } = spec.behavior ?? {};
  const periods = [...(scaleUp?.policies ?? []), ...(scaleDown?.policies ?? [])].map((policy) => policy.periodSeconds);
  if (periods.length > 0) remember(changes, { change, at: now }, now - Math.max(...periods) * SECOND);
}

function remember<T extends { readonly at: Micros }>(list: T[], item: T, since: Micros): void {
  const kept = list.filter(({ at }) => at >= since);
  list.splice(0, list.length, ...kept, item);
}

interface Bounds {
  readonly current: number;
  readonly replicas: number;
  readonly minimum: number;
  readonly maximum: number;
}

const TOO_MANY: Note = ['TooManyReplicas', 'the desired replica count is more than the maximum replica count'];
const TOO_FEW: Note = ['TooFewReplicas', 'the desired replica count is less than the minimum replica count'];
const TOO_FAST_UP: Note = [
  'ScaleUpLimit',
  'the desired replica count is increasing faster than the maximum scale rate',
];
const TOO_FAST_DOWN: Note = [
  'ScaleDownLimit',
  'the desired replica count is decreasing faster than the maximum scale rate',
];

function withoutRules({ current, replicas, minimum, maximum }: Bounds): readonly [number, Note] {
  const fastest = Math.max(2 * current, LEAST_LIMIT);
  const most = Math.min(maximum, fastest);
  if (replicas < minimum) return [minimum, TOO_FEW];
  if (replicas > most) return [most, maximum > fastest ? TOO_FAST_UP : TOO_MANY];
  return [replicas, RANGE];
}

function withRules(
  { current, replicas, minimum, maximum, now }: Bounds & { readonly now: Micros },
  { changes }: History,
  scaleUp: HPAScalingRules | undefined,
  scaleDown: HPAScalingRules | undefined,
): readonly [number, Note] {
  if (replicas > current) {
    const fastest = Math.max(current, rate(current, changes, scaleUp, 1, now));
    const most = Math.min(maximum, fastest);
    if (replicas > most) return [most, maximum > fastest ? TOO_FAST_UP : TOO_MANY];
  } else if (replicas < current) {
    const fastest = Math.min(current, rate(current, changes, scaleDown, -1, now));
    const least = Math.max(minimum, fastest);
    if (replicas < least) return [least, minimum < fastest ? TOO_FAST_DOWN : TOO_FEW];
  }
  return [replicas, RANGE];
}

/** The farthest number of replicas that the policies allow. `way`: 1 up, -1 down. */
function rate(
  current: number,
  changes: History['changes'],
  rules: HPAScalingRules | undefined,
  way: 1 | -1,
  now: Micros,
): number {
  if (rules?.selectPolicy === 'Disabled') return current;
  const proposals = (rules?.policies ?? []).map(({ type, value, periodSeconds }) => {
    const since = now - periodSeconds * SECOND;
    const start = current - changes.reduce((sum, { change, at }) => sum + (at > since ? change : 0), 0);
    if (type === 'Pods') return start + way * value;
    const share = start * (1 + (way * value) / 100);
    return way > 0 ? Math.ceil(share) : Math.trunc(share);
  });
  const far = rules?.selectPolicy !== 'Min';
  return far === way > 0 ? Math.max(...proposals) : Math.min(...proposals);
}
