// Models pkg/registry/core/pod/storage/eviction.go.
import type { Eviction, KubeObject, Pod } from '../../../api/types.gen.ts';
import type { DeleteRequest } from '../request-options.ts';
import { withCondition } from '../../../api/conditions.ts';
import { isPodTerminal } from '../../../api/pods.ts';
import { keyOf } from '../../../api/scheme.ts';
import { badRequest, isConflict, notFound } from '../../../api/status.ts';
import { isObject } from '../../../lib/json.ts';
import { formatTime } from '../../../lib/time.ts';
import { admitAction } from '../admission/admission.ts';
import { decodeRequestBody } from '../decode.ts';
import { deleteObject, Deletion } from '../handlers/delete.ts';
import { deleteOptions, writeOptions } from '../request-options.ts';
import { asPod } from '../resources/pod.ts';
import { respondStatus } from '../respond.ts';
import type { Handler } from '../server.ts';
import { spendDisruption, stillProcessing } from './disruption-budget.ts';
import { EMPTY_SUCCESS } from './success.ts';

const EVICTION = { group: 'policy', version: 'v1', kind: 'Eviction', type: 'Eviction' };
/** The steps of upstream's EvictionsRetry. */
const MAX_ATTEMPTS = 20;

export const handleEviction: Handler = async (server, ctx, resource) => {
  const { namespace, name } = ctx.info;
  const { dryRun, fieldValidation } = writeOptions('CreateOptions', ctx.query);
  const body = decodeRequestBody(ctx, EVICTION, fieldValidation);
  const action = { kind: resource.kind, subresource: 'eviction', name, dryRun };
  const eviction = asEviction(await admitAction(server, ctx, action, body));
  if (eviction.metadata.name !== name) throw badRequest('name in URL does not match name in Eviction object');
  const key = keyOf(resource.kind, namespace, name);
  for (let attempt = 1; ; attempt++) {
    const current = await server.store.get(key, resource.cache.get(key));
    if (current === undefined) throw notFound(resource.kind, name);
    const options = optionsOf(eviction, dryRun);
    const pod = asPod(current);
    const exemption = await spendDisruption(server, pod, options.dryRun);
    // An exempt Pod must not change until it is deleted, or it could become Ready without being charged.
    const isPinned = exemption !== undefined && options.resourceVersion === undefined;
    try {
      let resourceVersion = isPinned ? current.metadata.resourceVersion : options.resourceVersion;
      // Models PodDisruptionConditions: the server records the reason before it deletes the pod.
      if (!options.dryRun && !isPodTerminal(pod) && pod.metadata.deletionTimestamp === undefined) {
        const updated = await server.store.update(key, current, (latest) => {
          if (latest === undefined) throw notFound(resource.kind, name);
          new Deletion(server, resource, name, { ...options, resourceVersion }).checkPreconditions(latest);
          return disrupted(asPod(latest), formatTime(server.env.now()));
        });
        // That write must not make the deletion fail its precondition.
        if (resourceVersion !== undefined) resourceVersion = updated.object.metadata.resourceVersion;
      }
      await deleteObject(server, ctx, resource, namespace, name, { ...options, resourceVersion });
      return respondStatus(ctx, 201, EMPTY_SUCCESS);
    } catch (error) {
      if (!isPinned || !isConflict(error)) throw error;
      if (exemption.reason === 'unhealthy') throw stillProcessing(exemption.budget);
      if (attempt === MAX_ATTEMPTS) throw error;
    }
  }
};

function asEviction(object: KubeObject): Eviction {
  return object as Eviction;
}

function optionsOf(eviction: Eviction, dryRun: boolean): DeleteRequest {
  const given: unknown = eviction.deleteOptions;
  const options = deleteOptions(isObject(given) ? JSON.stringify(given) : '', new URLSearchParams());
  return { ...options, dryRun: options.dryRun || dryRun };
}

function disrupted(pod: Pod, now: string): Pod {
  const condition = {
    type: 'DisruptionTarget',
    status: 'True',
    lastTransitionTime: now,
    reason: 'EvictionByEvictionAPI',
    message: 'Eviction API: evicting',
  };
  // Go always writes this time.
  Object.assign(condition, { lastProbeTime: null });
  const conditions = withCondition(pod.status?.conditions, condition);
  return { ...pod, status: { ...pod.status, conditions } } as Pod;
}
