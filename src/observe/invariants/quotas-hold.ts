import { quantityMilliValue } from '../../api/quantity.ts';
import type { ResourceQuota } from '../../api/types.gen.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { PREFIX } from '../store/stored.ts';
import { changesUnder } from './commit.ts';
import type { Invariant } from './invariant.ts';

/** Every API server knows a new quota after this time, even if its watch of etcd is late. */
const PROPAGATION_TIME: Micros = 60 * SECOND;
const QUOTAS = '/registry/resourcequotas/';

interface Quota {
  readonly namespace: string;
  /** The quota limits pods since this time. */
  readonly since: Micros;
  readonly used: number;
  /** Pods that were charged, and pods that came. */
  readonly charged: number;
  readonly created: number;
}

/** API servers charge a quota before they create a pod, so no charge may exceed the limit, and no pod may come without one. */
export const quotasHold: Invariant = {
  name: 'quotas hold',
  says: 'API servers never admit a Pod that exceeds a ResourceQuota.',
  subscribesTo: ['commit'],
  create() {
    const quotas = new Map<string, Quota>();
    return ({ at }, { commit }) => {
      for (const { key, object, created } of changesUnder(commit, QUOTAS, PREFIX.pods)) {
        if (key.startsWith(QUOTAS)) {
          const before = quotas.get(key);
          const next = object === undefined ? undefined : charged(object as ResourceQuota, before, at);
          if (next === undefined) quotas.delete(key);
          else quotas.set(key, next);
          const hard = limitOf(object as ResourceQuota | undefined);
          if (
            next !== undefined &&
            next.used > (before?.used ?? 0) &&
            next.used > hard &&
            isCharge(object as ResourceQuota)
          )
            return `${key} was charged with ${next.used} pods, its limit is ${hard}`;
        }
        if (!created || !key.startsWith(PREFIX.pods)) continue;
        for (const [name, quota] of quotas) {
          if (!key.startsWith(`${PREFIX.pods}${quota.namespace}/`) || at < quota.since + PROPAGATION_TIME) continue;
          const next = { ...quota, created: quota.created + 1 };
          quotas.set(name, next);
          if (next.created > next.charged) return `${key} was created, but ${name} was not charged`;
        }
      }
      return undefined;
    };
  },
};

function limitOf(quota: ResourceQuota | undefined): number {
  return quantityMilliValue(quota?.status?.hard?.['pods'] ?? '0') / 1000;
}

/** Undefined: the quota does not limit all pods of its namespace. */
function charged(quota: ResourceQuota, before: Quota | undefined, at: Micros): Quota | undefined {
  const { spec, status, metadata } = quota;
  const isForSome = (spec.scopes ?? []).length > 0 || spec.scopeSelector !== undefined;
  const text = status?.used?.['pods'];
  if (text === undefined || status?.hard?.['pods'] === undefined || isForSome) return undefined;
  const used = quantityMilliValue(text) / 1000;
  const known = before ?? { namespace: metadata.namespace ?? '', since: at, used, charged: 0, created: 0 };
  return { ...known, used, charged: known.charged + (isCharge(quota) ? Math.max(0, used - known.used) : 0) };
}

/** The controller manager writes what it counts, even if this is more than the limit. */
function isCharge({ metadata }: ResourceQuota): boolean {
  const writer = metadata.managedFields?.find(({ fieldsV1 }) => {
    const fields = fieldsV1 as { readonly 'f:status'?: { readonly 'f:used'?: object } } | undefined;
    return Object.hasOwn(fields?.['f:status']?.['f:used'] ?? {}, 'f:pods');
  });
  return writer?.manager === 'kube-apiserver';
}
