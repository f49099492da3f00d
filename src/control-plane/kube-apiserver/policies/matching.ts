// Finds the policies, bindings and parameters that apply to a request. Models admission/plugin/policy/generic.
import type { Kind } from '../../../api/kind.ts';
import type { AdmissionPolicy } from '../../../api/kinds/admission-policy.ts';
import { forbidden } from '../../../api/status.ts';
import type { KubeObject, MatchResources, MutatingAdmissionPolicyBinding } from '../../../api/types.gen.ts';
import { paramResourceOf } from '../resources/admission-policy.ts';
import type { AdmissionAttributes, Server } from '../server.ts';
import { authorizeFor } from '../webhooks/authorize.ts';
import { matchesNamespace, matchesObject, matchingKind, namespaceOf, storedObjects } from '../webhooks/matching.ts';
import { admissionRequest } from '../webhooks/request.ts';
import { paramsOf } from './params.ts';

export interface PolicyRequest {
  readonly server: Server;
  readonly attributes: AdmissionAttributes;
  readonly object: KubeObject | undefined;
  readonly old: KubeObject | undefined;
}

export interface Match<Policy, Binding> {
  readonly policy: Policy;
  readonly binding: Binding;
  /** The version that the policy expects. */
  readonly kind: Kind;
  /** The policy runs once for each, or once with null if it takes none. */
  readonly params: readonly (KubeObject | null)[];
}

export interface Misconfiguration<Policy, Binding> {
  readonly policy: Policy;
  /** Absent if the policy itself is unusable. */
  readonly binding?: Binding;
  readonly message: string;
}

const namespaceNameOf = ({ kind, namespace }: AdmissionAttributes): string => (kind.namespaced ? namespace : '');

/** Ordered by policy name, then by binding name. Throws ApiError. */
export async function matchPolicies<Policy extends AdmissionPolicy, Binding extends MutatingAdmissionPolicyBinding>(
  request: PolicyRequest,
  policyKind: Kind,
  bindingKind: Kind,
): Promise<(Match<Policy, Binding> | Misconfiguration<Policy, Binding>)[]> {
  const { server, attributes } = request;
  const { cache } = server.storage(policyKind);
  if (cache.generation === 0 && !(await cache.fresh(0)))
    throw forbidden(attributes.kind, attributes.name, 'not yet ready to handle request');
  const results: (Match<Policy, Binding> | Misconfiguration<Policy, Binding>)[] = [];
  const allBindings = storedObjects<Binding>(server, bindingKind);
  for (const policy of storedObjects<Policy>(server, policyKind)) {
    const { paramKind, matchConstraints } = policy.spec;
    const bindings = allBindings.filter(({ spec }) => spec.policyName === policy.metadata.name);
    const kind = bindings.length > 0 ? await matchedKind(request, matchConstraints) : undefined;
    if (kind === undefined) continue;
    const resource = paramKind && paramResourceOf(server, paramKind);
    if (paramKind !== undefined && resource === undefined) {
      const shown = `${paramKind.apiVersion?.includes('/') ? '' : '/'}${paramKind.apiVersion}, Kind=${paramKind.kind}`;
      const message = `failed to configure policy: failed to find resource referenced by paramKind: '${shown}'`;
      results.push({ policy, message });
      continue;
    }
    for (const binding of bindings) {
      const { matchResources, paramRef } = binding.spec;
      if ((await matchedKind(request, matchResources)) === undefined) continue;
      const params = resource && paramRef ? await paramsOf(resource, paramRef, namespaceNameOf(attributes)) : [null];
      if (typeof params === 'string')
        results.push({ policy, binding, message: `failed to configure binding: ${params}` });
      else if (params.length > 0) results.push({ policy, binding, kind, params });
    }
  }
  return results;
}

/** The version in which the request matches. A binding without rules matches all that its policy matches. */
async function matchedKind(
  { server, attributes, object, old }: PolicyRequest,
  match: MatchResources = {},
): Promise<Kind | undefined> {
  const { resourceRules = [], excludeResourceRules, matchPolicy, namespaceSelector, objectSelector } = match;
  if (matchingKind(server, attributes, excludeResourceRules, matchPolicy) !== undefined) return undefined;
  const kind =
    resourceRules.length === 0 ? attributes.kind : matchingKind(server, attributes, resourceRules, matchPolicy);
  // A Scale and the options of a connection have no labels.
  const hasLabels = attributes.subresource !== 'scale' && attributes.operation !== 'CONNECT';
  if (kind === undefined || !matchesObject(objectSelector, ...(hasLabels ? [object, old] : []))) return undefined;
  return (await matchesNamespace(server, attributes, namespaceSelector, object, old)) ? kind : undefined;
}

/** What a policy's expressions see, apart from `params`. Throws ApiError. */
export async function inputFor({ server, attributes, object, old }: PolicyRequest, kind: Kind) {
  const request = await admissionRequest(server, attributes, kind, object, old);
  const namespace = namespaceNameOf(attributes);
  return {
    request,
    object: request.object,
    oldObject: request.oldObject,
    namespaceObject: namespace === '' ? null : await namespaceOf(server, namespace),
    authorize: authorizeFor(server),
  };
}
