// The admission plugin ValidatingAdmissionPolicy. Models admission/plugin/policy/validating/dispatcher.go.
import { judge, type Failure, type PolicyResult } from '../../../api/cel/policy.ts';
import type { Kind } from '../../../api/kind.ts';
import { VALIDATING_ADMISSION_POLICY, VALIDATING_ADMISSION_POLICY_BINDING } from '../../../api/kinds/index.ts';
import { ApiError, forbidden } from '../../../api/status.ts';
import type {
  KubeObject,
  MatchResources,
  ValidatingAdmissionPolicy as Policy,
  ValidatingAdmissionPolicyBinding as Binding,
} from '../../../api/types.gen.ts';
import { paramResourceOf } from '../resources/admission-policy.ts';
import type { AdmissionAttributes, Server } from '../server.ts';
import { authorizeFor } from '../webhooks/authorize.ts';
import { matchesNamespace, matchesObject, matchingKind, namespaceOf, storedObjects } from '../webhooks/matching.ts';
import { admissionRequest, noteAdmission } from '../webhooks/request.ts';
import { paramsOf } from './params.ts';

const CODES: Readonly<Record<string, number>> = { Forbidden: 403, RequestEntityTooLarge: 413, Invalid: 422 };
const FAILURE_ANNOTATION = 'validation.policy.admission.k8s.io/validation_failure';
const MAX_ANNOTATION_LENGTH = 10 * 1024;

/** One request on its way through all policies. */
interface Review {
  readonly server: Server;
  readonly attributes: AdmissionAttributes;
  readonly object: KubeObject | undefined;
  readonly old: KubeObject | undefined;
  readonly denials: Denial[];
  /** The values for each key in the audit log. */
  readonly annotations: Map<string, Set<string>>;
}

/** `binding` is absent if the policy itself is unusable. */
type Denial = Omit<Failure, 'index'> & { readonly policy: Policy; readonly binding?: Binding | undefined };

/** All policies run, so that their warnings and annotations appear. The client gets the first denial. */
export async function validate(
  server: Server,
  attributes: AdmissionAttributes,
  object: KubeObject | undefined,
  old: KubeObject | undefined,
): Promise<void> {
  const { cache } = server.storage(VALIDATING_ADMISSION_POLICY);
  if (cache.generation === 0 && !(await cache.fresh(0)))
    throw forbidden(attributes.kind, attributes.name, 'not yet ready to handle request');
  const review: Review = { server, attributes, object, old, denials: [], annotations: new Map() };
  const bindings = storedObjects<Binding>(server, VALIDATING_ADMISSION_POLICY_BINDING);
  for (const policy of storedObjects<Policy>(server, VALIDATING_ADMISSION_POLICY)) {
    const own = bindings.filter(({ spec }) => spec.policyName === policy.metadata.name);
    if (own.length > 0) await applyPolicy(review, policy, own);
  }
  for (const [key, values] of review.annotations) attributes.audit?.annotate(key, [...values].join(', '));
  const [denial] = review.denials;
  if (denial !== undefined) throw refusal(review, denial);
}

async function applyPolicy(review: Review, policy: Policy, bindings: readonly Binding[]): Promise<void> {
  const { server, attributes, object, old } = review;
  const { paramKind, matchConstraints } = policy.spec;
  const kind = await matchedKind(review, matchConstraints);
  if (kind === undefined) return;
  const resource = paramKind && paramResourceOf(server, paramKind);
  if (paramKind !== undefined && resource === undefined) {
    const shown = `${paramKind.apiVersion?.includes('/') ? '' : '/'}${paramKind.apiVersion}, Kind=${paramKind.kind}`;
    return misconfigured(review, policy, undefined, `failed to find resource referenced by paramKind: '${shown}'`);
  }
  for (const binding of bindings) {
    const { matchResources, paramRef } = binding.spec;
    if ((await matchedKind(review, matchResources)) === undefined) continue;
    const home = attributes.kind.namespaced ? attributes.namespace : '';
    const found = resource && paramRef ? await paramsOf(resource, paramRef, home) : [null];
    if (typeof found === 'string') misconfigured(review, policy, binding, found);
    if (typeof found === 'string' || found.length === 0) continue;
    const request = await admissionRequest(server, attributes, kind, object, old);
    const namespaceObject = home === '' ? null : await namespaceOf(server, home);
    const input = {
      request,
      object: request.object,
      oldObject: request.oldObject,
      namespaceObject,
      authorize: authorizeFor(server),
    };
    for (const params of found) act(review, policy, binding, judge(policy.spec, { ...input, params }));
  }
}

/** The version in which the request matches. A binding without rules matches all that its policy matches. */
async function matchedKind(
  { server, attributes, object, old }: Review,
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

function misconfigured({ denials }: Review, policy: Policy, binding: Binding | undefined, problem: string): void {
  if (policy.spec.failurePolicy === 'Ignore') return;
  denials.push({ policy, binding, message: `failed to configure ${binding ? 'binding' : 'policy'}: ${problem}` });
}

function act(
  { server, attributes, denials, annotations }: Review,
  policy: Policy,
  binding: Binding,
  verdict: PolicyResult,
): void {
  const { validationActions } = binding.spec;
  const [name, configuration] = [policy.metadata.name, binding.metadata.name];
  for (const { index, message, reason } of verdict.failures) {
    if (validationActions.includes('Deny')) denials.push({ policy, binding, message, reason });
    if (validationActions.includes('Warn')) {
      // A header has one line, and the text of an expression may have several.
      const line = message.replace(/\p{Cc}+/gu, ' ');
      attributes.warnings.push(
        `Validation failed for ValidatingAdmissionPolicy '${name}' with binding '${configuration}': ${line}`,
      );
      noteAdmission(server, attributes, { by: 'policy', name, configuration, verdict: 'warned', text: message });
    }
    if (validationActions.includes('Audit') && !annotations.has(FAILURE_ANNOTATION)) {
      const failure = { message, policy: name, binding: configuration, expressionIndex: index, validationActions };
      annotations.set(FAILURE_ANNOTATION, new Set([JSON.stringify([failure])]));
    }
  }
  for (const message of verdict.errors) denials.push({ policy, binding, message });
  for (const [key, value] of verdict.annotations) {
    const values = annotations.get(`${name}/${key}`) ?? new Set<string>();
    annotations.set(`${name}/${key}`, values.add(value.slice(0, MAX_ANNOTATION_LENGTH)));
  }
}

function refusal(
  { server, attributes, object }: Review,
  { policy, binding, message: text, reason = 'Invalid' }: Denial,
): ApiError {
  const [name, configuration] = [policy.metadata.name, binding?.metadata.name ?? ''];
  noteAdmission(server, attributes, { by: 'policy', name, configuration, verdict: 'denied', text });
  const message = `ValidatingAdmissionPolicy '${name}'${binding ? ` with binding '${configuration}'` : ''} denied request: ${text}`;
  const { status } = forbidden(attributes.kind, attributes.name || (object?.metadata.name ?? ''), message);
  return new ApiError({
    ...status,
    reason,
    details: { ...status.details, causes: [{ message }] },
    code: CODES[reason] ?? 422,
  });
}
