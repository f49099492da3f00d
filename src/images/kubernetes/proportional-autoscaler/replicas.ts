import { isObject } from '../../../lib/json.ts';

interface Size {
  readonly nodes: number;
  readonly cores: number;
}

export interface ClusterSize {
  readonly total: Size;
  readonly schedulable: Size;
}

export type Mode = 'linear' | 'ladder';

export function expectedReplicas(mode: Mode, params: unknown, { total, schedulable }: ClusterSize): number {
  const given = isObject(params) ? params : {};
  const size = given['includeUnschedulableNodes'] === true ? total : schedulable;
  return mode === 'linear' ? linear(given, size) : ladder(given, size);
}

function linear(params: Readonly<Record<string, unknown>>, { nodes, cores }: Size): number {
  const numberOf = (name: string): number => Number(params[name] ?? 0);
  const least = Math.max(numberOf('min'), 1, params['preventSinglePointFailure'] === true && nodes > 1 ? 2 : 1);
  const share = (count: number, each: number): number => (each === 0 ? 1 : Math.ceil(count / each));
  const wanted = Math.max(share(cores, numberOf('coresPerReplica')), share(nodes, numberOf('nodesPerReplica')));
  return Math.max(least, Math.min(numberOf('max') || Infinity, wanted));
}

/** Steps such as `[[1, 1], [64, 3]]`: three replicas from 64 on. */
function ladder(params: Readonly<Record<string, unknown>>, { nodes, cores }: Size): number {
  const step = (steps: unknown, count: number): number =>
    (Array.isArray(steps) ? (steps as readonly (readonly [number, number])[]) : []).reduce(
      (replicas, [from, to]) => (count >= from ? to : replicas),
      0,
    );
  return Math.max(step(params['coresToReplicas'], cores), step(params['nodesToReplicas'], nodes));
}
