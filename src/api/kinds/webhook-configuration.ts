// The rules of both kinds of webhook configurations. Models pkg/apis/admissionregistration and its registries.
import { deepEqual } from '../../lib/json.ts';
import { validateMatchConditions } from '../cel/admission.ts';
import { define, type Definition } from '../definition.ts';
import type { Kind } from '../kind.ts';
import { dns1035Label, dns1123Subdomain } from '../names.ts';
import { AGE, ageOf, count, NAME } from '../table.ts';
import type { MutatingWebhook, MutatingWebhookConfiguration } from '../types.gen.ts';
import { defaultRule, validateRuleWithOperations } from '../validation/admission-rules.ts';
import { complaints, duplicate, invalid, oneOf, required, type FieldErrors } from '../validation/field.ts';
import { validateLabelSelector } from '../validation/label-selector.ts';
import { validateObjectMeta } from '../validation/metadata.ts';
import { validateClientConfig } from '../validation/webhook-client.ts';

const HTTPS = 443;
const DEFAULT_TIMEOUT_SECONDS = 10;
const MAX_TIMEOUT_SECONDS = 30;
const SIDE_EFFECTS = ['None', 'NoneOnDryRun'];
const REVIEW_VERSIONS = ['v1', 'v1beta1'];

/** A validating webhook has the fields of a mutating one, except `reinvocationPolicy`. */
export function defineWebhookConfiguration(kind: Kind, phase: 'mutating' | 'validating'): Definition {
  const validate = (configuration: MutatingWebhookConfiguration): FieldErrors => [
    ...validateObjectMeta(kind, configuration),
    ...validateWebhooks(configuration.webhooks ?? []),
  ];
  return define<MutatingWebhookConfiguration>({
    kind,
    setDefaults({ webhooks = [] }) {
      for (const webhook of webhooks) {
        webhook.failurePolicy ??= 'Fail';
        webhook.matchPolicy ??= 'Equivalent';
        webhook.namespaceSelector ??= {};
        webhook.objectSelector ??= {};
        webhook.timeoutSeconds ??= DEFAULT_TIMEOUT_SECONDS;
        if (phase === 'mutating') webhook.reinvocationPolicy ??= 'Never';
        if (webhook.clientConfig.service !== undefined) webhook.clientConfig.service.port ??= HTTPS;
        for (const rule of webhook.rules ?? []) defaultRule(rule);
      }
    },
    validate,
    validateUpdate: validate,
    bumpsGeneration: (next, old) => !deepEqual(next.webhooks, old.webhooks),
    table: {
      columns: [NAME, count('Webhooks'), AGE],
      cells: (object, now) => [object.metadata.name, object.webhooks?.length ?? 0, ageOf(object, now)],
    },
  });
}

function validateWebhooks(webhooks: readonly MutatingWebhook[]): FieldErrors {
  const names = new Set<string>();
  return webhooks.flatMap((webhook, i) => {
    const [path, { name }] = [`webhooks[${i}]`, webhook];
    const isRepeated = name !== '' && names.has(name);
    names.add(name);
    return [
      ...validateWebhook(webhook, path),
      ...validateReviewVersions(webhook.admissionReviewVersions ?? [], `${path}.admissionReviewVersions`),
      ...(isRepeated ? [duplicate(`${path}.name`, name)] : []),
    ];
  });
}

function validateWebhook(webhook: MutatingWebhook, path: string): FieldErrors {
  const { rules = [], timeoutSeconds = DEFAULT_TIMEOUT_SECONDS, reinvocationPolicy = 'Never' } = webhook;
  const hasValidTimeout = timeoutSeconds >= 1 && timeoutSeconds <= MAX_TIMEOUT_SECONDS;
  return [
    ...validateName(webhook.name, `${path}.name`),
    ...rules.flatMap((rule, i) => validateRuleWithOperations(rule, `${path}.rules[${i}]`)),
    ...oneOf(`${path}.failurePolicy`, webhook.failurePolicy, ['Fail', 'Ignore']),
    ...oneOf(`${path}.matchPolicy`, webhook.matchPolicy, ['Equivalent', 'Exact']),
    ...(webhook.sideEffects === ''
      ? [required(`${path}.sideEffects`, `must specify one of ${SIDE_EFFECTS.join(', ')}`)]
      : oneOf(`${path}.sideEffects`, webhook.sideEffects, SIDE_EFFECTS)),
    ...(hasValidTimeout
      ? []
      : [invalid(`${path}.timeoutSeconds`, timeoutSeconds, 'the timeout value must be between 1 and 30 seconds')]),
    ...validateLabelSelector(webhook.namespaceSelector, `${path}.namespaceSelector`),
    ...validateLabelSelector(webhook.objectSelector, `${path}.objectSelector`),
    ...oneOf(`${path}.reinvocationPolicy`, reinvocationPolicy, ['IfNeeded', 'Never']),
    ...validateClientConfig(webhook.clientConfig, `${path}.clientConfig`),
    ...validateMatchConditions(webhook.matchConditions, `${path}.matchConditions`),
  ];
}

function validateName(name: string, path: string): FieldErrors {
  if (name === '') return [required(path)];
  const problems = dns1123Subdomain(name);
  if (problems.length > 0) return [invalid(path, name, problems.join(','))];
  if (name.split('.').length >= 3) return [];
  return [invalid(path, name, 'should be a domain with at least three segments separated by dots')];
}

function validateReviewVersions(versions: readonly string[], path: string): FieldErrors {
  const known = REVIEW_VERSIONS.join(', ');
  if (versions.length === 0) return [required(path, `must specify one of ${known}`)];
  const seen = new Set<string>();
  const errors = versions.flatMap((version, i) => {
    const problems = seen.has(version) ? ['duplicate version'] : dns1035Label(version);
    seen.add(version);
    return complaints(`${path}[${i}]`, version, problems);
  });
  if (REVIEW_VERSIONS.some((version) => seen.has(version))) return errors;
  return [...errors, invalid(path, versions, `must include at least one of ${known}`)];
}
