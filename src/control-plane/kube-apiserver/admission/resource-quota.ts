// Models apiserver/pkg/admission/plugin/resourcequota.
import type { Kind } from '../../../api/kind.ts';
import { RESOURCE_QUOTA } from '../../../api/kinds/index.ts';
import {
  differenceOf,
  evaluatorOf,
  isInScope,
  only,
  quantitiesOf,
  sumOf,
  usageIn,
  type Usage,
} from '../../../api/quota/index.ts';
import { prefixOf } from '../../../api/scheme.ts';
import { forbidden, isNotFound } from '../../../api/status.ts';
import type { KubeObject, ResourceQuota } from '../../../api/types.gen.ts';
import { sortedStrings } from '../../../lib/order.ts';
import { LOOPBACK } from '../controllers/system-objects.ts';
import { updateObject } from '../handlers/update.ts';
import type { AdmissionAttributes, AdmissionPlugin, Server } from '../server.ts';

/** Charges the quotas of the namespace before the object is stored. It is the last plugin, so that no later one can reject the object. */
export const resourceQuota: AdmissionPlugin = {
  name: 'ResourceQuota',
  async validate(server, attributes, object, old) {
    const { operation, kind, namespace, subresource, dryRun } = attributes;
    // Events are too many to be charged.
    if (object === undefined || !kind.namespaced || kind.expires) return;
    const evaluator = evaluatorOf(kind);
    if (!evaluator.handles(operation, subresource, object, old)) return;
    const quotas = (await quotasIn(server, namespace)).filter((quota) => covers(quota, attributes, object));
    if (quotas.length === 0) return;
    const now = server.env.now();
    const usage = evaluator.usage(object, now);
    const withCharge = (quota: ResourceQuota): ResourceQuota => {
      // An update can move an object into a quota's scope. Only the controller lowers the usage.
      const isCounted = old !== undefined && isInScope(quota, evaluator, old);
      const change = isCounted ? differenceOf(usage, evaluator.usage(old, now)) : usage;
      const requested = only(change, (name, { nanos }) => nanos > 0n && quota.status?.hard?.[name] !== undefined);
      // A status reports what has already happened, so it is charged but never rejected.
      const problem = subresource === 'status' ? undefined : excessOf(quota, requested);
      if (problem !== undefined) refuse(kind, object, problem);
      if (requested.size === 0) return quota;
      const used = quantitiesOf(sumOf(usageIn(quota.status?.used), requested));
      return { ...quota, status: { ...quota.status, used } };
    };
    for (const quota of quotas) withCharge(quota);
    if (dryRun) return;
    for (const quota of quotas) await charge(server, quota, withCharge);
  },
};

function refuse(kind: Kind, { metadata }: KubeObject, cause: string): never {
  throw forbidden(kind, metadata.name, cause);
}

async function quotasIn(server: Server, namespace: string): Promise<readonly ResourceQuota[]> {
  const { cache } = server.storage(RESOURCE_QUOTA);
  if (!cache.ready) await cache.fresh(0);
  return [...cache.range(prefixOf(RESOURCE_QUOTA, namespace))].map(([, object]) => asQuota(object));
}

function asQuota(object: KubeObject): ResourceQuota {
  return object as ResourceQuota;
}

/** Whether the quota limits this object. The object must then specify the limited resources. */
function covers(quota: ResourceQuota, { kind }: AdmissionAttributes, object: KubeObject): boolean {
  const evaluator = evaluatorOf(kind);
  const { hard = {}, used = {} } = quota.status ?? {};
  const resources = sortedStrings(Object.keys(hard).filter((name) => evaluator.counts(name)));
  if (resources.length === 0 || !isInScope(quota, evaluator, object)) return false;
  const { name } = quota.metadata;
  const missing = evaluator.missing?.(object, resources);
  if (missing !== undefined) refuse(kind, object, `failed quota: ${name}: ${missing}`);
  if (resources.some((resource) => used[resource] === undefined))
    refuse(kind, object, `status unknown for quota: ${name}, resources: ${resources.join(',')}`);
  return true;
}

function excessOf({ metadata, status }: ResourceQuota, requested: Usage): string | undefined {
  const [hard, used] = [usageIn(status?.hard), usageIn(status?.used)];
  const total = sumOf(used, requested);
  const over = only(requested, (name) => (total.get(name)?.nanos ?? 0n) > (hard.get(name)?.nanos ?? 0n));
  if (over.size === 0) return undefined;
  const show = (usage: Usage): string =>
    Object.entries(quantitiesOf(only(usage, (name) => over.has(name))))
      .map(([name, amount]) => `${name}=${amount}`)
      .join(',');
  return `exceeded quota: ${metadata.name}, requested: ${show(requested)}, used: ${show(used)}, limited: ${show(hard)}`;
}

/** The write fails if another server has charged the quota meanwhile. Then it starts again with the new usage. */
async function charge(
  server: Server,
  { metadata: { namespace = '', name } }: ResourceQuota,
  withCharge: (quota: ResourceQuota) => ResourceQuota,
): Promise<void> {
  try {
    await updateObject(server, LOOPBACK, server.storage(RESOURCE_QUOTA), {
      namespace,
      name,
      subresource: 'status',
      dryRun: false,
      mayCreate: false,
      transform: (current) => withCharge(asQuota(current as KubeObject)),
    });
  } catch (error) {
    // A deleted quota limits nothing.
    if (!isNotFound(error)) throw error;
  }
}
