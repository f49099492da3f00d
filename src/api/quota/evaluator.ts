// Models apiserver/pkg/quota/v1.
import { sortedKeys, sortedStrings } from '../../lib/order.ts';
import type { KubeObject } from '../meta.ts';
import type { Amount } from '../quantity.ts';
import { addAmounts, formatQuantity, parseQuantity, subtractAmounts } from '../quantity.ts';
import type { ResourceQuota, ScopedResourceSelectorRequirement } from '../types.gen.ts';

/** Amounts by the names that a quota uses: `pods`, `requests.cpu`, `count/deployments.apps`. */
export type Usage = ReadonlyMap<string, Amount>;

/** Measures how much of a quota the objects of one kind use. */
export interface Evaluator {
  /** Whether the objects of this kind use a resource. */
  counts(resource: string): boolean;
  /** Whether the API server checks the quota during this request. */
  handles(operation: string, subresource: string, object: KubeObject, old: KubeObject | undefined): boolean;
  /** `now`: microseconds. */
  usage(object: KubeObject, now: number): Usage;
  /** Absent: a quota with scopes never covers the kind. */
  matchesScope?(scope: ScopedResourceSelectorRequirement, object: KubeObject): boolean;
  /** Says which of the quota's resources the object must specify. */
  missing?(object: KubeObject, resources: readonly string[]): string | undefined;
}

export const ONE: Amount = { nanos: 1_000_000_000n, format: 'decimal' };
export const ZERO: Amount = { nanos: 0n, format: 'decimal' };

export function wholeAmount(count: number): Amount {
  return { nanos: BigInt(count) * ONE.nanos, format: 'decimal' };
}

/** Whether the quota's scopes include the object. */
export function isInScope({ spec }: ResourceQuota, evaluator: Evaluator, object: KubeObject): boolean {
  const scopes = [
    ...(spec.scopes ?? []).map((scopeName) => ({ scopeName, operator: 'Exists' })),
    ...(spec.scopeSelector?.matchExpressions ?? []),
  ];
  return scopes.every((scope) => evaluator.matchesScope?.(scope, object) ?? false);
}

export function usageIn(list: Readonly<Record<string, string>> | undefined): Usage {
  return new Map(sortedKeys(list ?? {}).map((name) => [name, parseQuantity(list?.[name] ?? '0')]));
}

export function quantitiesOf(usage: Usage): Record<string, string> {
  return Object.fromEntries(
    sortedStrings([...usage.keys()]).map((name) => [name, formatQuantity(usage.get(name) ?? ZERO)]),
  );
}

export function sumOf(a: Usage, b: Usage): Usage {
  const sum = new Map(a);
  for (const [name, amount] of b) sum.set(name, addAmounts(sum.get(name) ?? ZERO, amount));
  return sum;
}

export function differenceOf(a: Usage, b: Usage): Usage {
  const difference = new Map(a);
  for (const [name, amount] of b) difference.set(name, subtractAmounts(difference.get(name) ?? ZERO, amount));
  return difference;
}

export function only(usage: Usage, isWanted: (name: string, amount: Amount) => boolean): Usage {
  return new Map([...usage].filter(([name, amount]) => isWanted(name, amount)));
}

/** A quota's usage by the objects of its namespace, without resources that no kind uses. Models CalculateUsage. */
export function measure(
  quota: ResourceQuota,
  kinds: readonly { readonly evaluator: Evaluator; readonly objects: readonly KubeObject[] }[],
  now: number,
): Usage {
  const hard = sortedKeys(quota.spec.hard ?? {});
  const counted = hard.filter((name) => kinds.some(({ evaluator }) => evaluator.counts(name)));
  let total: Usage = new Map(counted.map((name) => [name, ZERO]));
  for (const { evaluator, objects } of kinds)
    for (const object of objects)
      if (isInScope(quota, evaluator, object))
        total = sumOf(
          total,
          only(evaluator.usage(object, now), (name) => total.has(name)),
        );
  return total;
}
