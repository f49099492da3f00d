// The admission plugin ValidatingAdmissionPolicy. Models admission/plugin/policy/validating/dispatcher.go.
import { judge, type Failure, type PolicyResult } from '../../../api/cel/policy.ts';
import { VALIDATING_ADMISSION_POLICY, VALIDATING_ADMISSION_POLICY_BINDING } from '../../../api/kinds/index.ts';
import { ApiError, forbidden } from '../../../api/status.ts';
import type {
  KubeObject,
  ValidatingAdmissionPolicy as Policy,
  ValidatingAdmissionPolicyBinding as Binding,
} from '../../../api/types.gen.ts';
import type { AdmissionAttributes, Server } from '../server.ts';
import { noteAdmission } from '../webhooks/request.ts';
import { inputFor, matchPolicies, type PolicyRequest } from './matching.ts';

const CODES: Readonly<Record<string, number>> = { Forbidden: 403, RequestEntityTooLarge: 413, Invalid: 422 };
const FAILURE_ANNOTATION = 'validation.policy.admission.k8s.io/validation_failure';
const MAX_ANNOTATION_LENGTH = 10 * 1024;

/** One request on its way through all policies. */
interface Review extends PolicyRequest {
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
  const review: Review = { server, attributes, object, old, denials: [], annotations: new Map() };
  const matches = await matchPolicies<Policy, Binding>(
    review,
    VALIDATING_ADMISSION_POLICY,
    VALIDATING_ADMISSION_POLICY_BINDING,
  );
  for (const match of matches) {
    const { policy } = match;
    if ('params' in match) {
      const input = await inputFor(review, match.kind);
      for (const params of match.params) act(review, policy, match.binding, judge(policy.spec, { ...input, params }));
    } else if (policy.spec.failurePolicy !== 'Ignore') review.denials.push(match);
  }
  for (const [key, values] of review.annotations) attributes.audit?.annotate(key, [...values].join(', '));
  const [denial] = review.denials;
  if (denial !== undefined) throw refusal(review, denial);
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
