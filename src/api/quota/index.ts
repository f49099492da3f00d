// Models pkg/quota/v1/install and evaluator/core/registry.go.
import { groupResource } from '../group-names.ts';
import type { Evaluator } from './evaluator.ts';
import { ONE } from './evaluator.ts';
import { podEvaluator } from './pods.ts';
import { resourceClaimEvaluator } from './resource-claims.ts';
import { serviceEvaluator } from './services.ts';
import { volumeClaimEvaluator } from './volume-claims.ts';

const BY_RESOURCE: Readonly<Record<string, Evaluator>> = {
  persistentvolumeclaims: volumeClaimEvaluator,
  pods: podEvaluator,
  'resourceclaims.resource.k8s.io': resourceClaimEvaluator,
  services: serviceEvaluator,
};

/** Kinds that quotas could count before `count/…` existed. */
const ALIASES: ReadonlySet<string> = new Set(['configmaps', 'resourcequotas', 'replicationcontrollers', 'secrets']);

/** Every namespaced kind has an evaluator, which counts at least its objects. */
export function evaluatorOf(kind: { readonly group: string; readonly plural: string }): Evaluator {
  const name = groupResource(kind);
  const own = BY_RESOURCE[name];
  if (own !== undefined) return own;
  const names = ALIASES.has(name) ? [`count/${name}`, name] : [`count/${name}`];
  const usage = new Map(names.map((name) => [name, ONE]));
  return {
    counts: (resource) => names.includes(resource),
    handles: (operation, subresource) => operation === 'CREATE' && subresource === '',
    usage: () => usage,
  };
}

export * from './evaluator.ts';
