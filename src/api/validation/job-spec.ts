// Models validateJobSpec of pkg/apis/batch/validation, which Jobs and CronJobs share.
import { IndexesError, parseIndexes } from '../job-indexes.ts';
import { qualifiedName } from '../names.ts';
import { quote } from '../status.ts';
import type {
  JobSpec,
  PodFailurePolicyOnExitCodesRequirement,
  PodFailurePolicyOnPodConditionsPattern,
  PodFailurePolicyRule,
  SuccessPolicyRule,
} from '../types.gen.ts';
import type { FieldErrors } from './field.ts';
import {
  complaints,
  duplicate,
  invalid,
  invalidPart,
  notNegative,
  notSupported,
  required,
  tooLong,
  tooMany,
} from './field.ts';
import { goDump } from './go-dump.ts';
import { validatePodTemplate } from './pod-template.ts';
import { validateDomainPath } from './paths.ts';

const COUNTS = [
  'parallelism',
  'completions',
  'activeDeadlineSeconds',
  'backoffLimit',
  'ttlSecondsAfterFinished',
  'backoffLimitPerIndex',
  'maxFailedIndexes',
] as const;
const MAX_MANAGED_BY = 63;
const MAX_RULES = 20;
const MAX_EXIT_CODES = 255;
const MAX_INDEXES_TEXT = 64 * 1024;
/** An Indexed Job with more completions has lower limits, so that its status stays small. */
const MANY_COMPLETIONS = 100_000;
const MAX_PARALLELISM = 100_000;
const MAX_FAILED_INDEXES = 100_000;
const LOWER_LIMIT = 10_000;

export function validateJobSpec(spec: JobSpec, path: string): FieldErrors {
  const errors = COUNTS.flatMap((name) => notNegative(`${path}.${name}`, spec[name]));
  if (spec.maxFailedIndexes !== undefined && spec.backoffLimitPerIndex === undefined) {
    errors.push(required(`${path}.backoffLimitPerIndex`, 'when maxFailedIndexes is specified'));
  }
  if (spec.managedBy !== undefined) {
    errors.push(...validateDomainPath(spec.managedBy, `${path}.managedBy`));
    if (spec.managedBy.length > MAX_MANAGED_BY) errors.push(tooLong(`${path}.managedBy`, MAX_MANAGED_BY));
  }
  const { completionMode = 'NonIndexed' } = spec;
  if (completionMode === 'Indexed') errors.push(...validateIndexed(spec, path));
  else if (completionMode !== 'NonIndexed') {
    errors.push(notSupported(`${path}.completionMode`, completionMode, ['NonIndexed', 'Indexed']));
  } else {
    for (const name of ['backoffLimitPerIndex', 'maxFailedIndexes'] as const) {
      if (spec[name] !== undefined)
        errors.push(invalid(`${path}.${name}`, spec[name], 'requires indexed completion mode'));
    }
  }
  return [...errors, ...validatePolicies(spec, path), ...validateTemplate(spec, `${path}.template`)];
}

function validateIndexed(spec: JobSpec, path: string): FieldErrors {
  const errors: FieldErrors = [];
  const { completions, parallelism = 0, maxFailedIndexes } = spec;
  const failed = maxFailedIndexes ?? 0;
  const atMost = (name: 'parallelism' | 'maxFailedIndexes', limit: number, when: string): void => {
    errors.push(invalid(`${path}.${name}`, spec[name], `must be less than or equal to ${limit}${when}`));
  };
  if (completions === undefined) errors.push(required(`${path}.completions`, 'when completion mode is Indexed'));
  if (parallelism > MAX_PARALLELISM) atMost('parallelism', MAX_PARALLELISM, ' when completion mode is Indexed');
  if (completions !== undefined && maxFailedIndexes !== undefined && failed > completions) {
    errors.push(invalid(`${path}.maxFailedIndexes`, maxFailedIndexes, 'must be less than or equal to completions'));
  }
  if (failed > MAX_FAILED_INDEXES) atMost('maxFailedIndexes', MAX_FAILED_INDEXES, '');
  if ((completions ?? 0) <= MANY_COMPLETIONS || spec.backoffLimitPerIndex === undefined) return errors;
  if (maxFailedIndexes === undefined) {
    errors.push(
      required(`${path}.maxFailedIndexes`, `must be specified when completions is above ${MANY_COMPLETIONS}`),
    );
  }
  const when = ` when completions are above ${MANY_COMPLETIONS} and used with backoff limit per index`;
  if (parallelism > LOWER_LIMIT) atMost('parallelism', LOWER_LIMIT, when);
  if (failed > LOWER_LIMIT) atMost('maxFailedIndexes', LOWER_LIMIT, when);
  return errors;
}

function validatePolicies(spec: JobSpec, path: string): FieldErrors {
  const { podFailurePolicy, successPolicy, podReplacementPolicy } = spec;
  const errors: FieldErrors = [];
  if (podFailurePolicy !== undefined) {
    const at = `${path}.podFailurePolicy.rules`;
    const rules = podFailurePolicy.rules ?? [];
    if (rules.length > MAX_RULES) errors.push(tooMany(at, rules.length, MAX_RULES));
    rules.forEach((rule, i) => errors.push(...validateFailureRule(rule, spec, `${at}[${i}]`)));
  }
  if (successPolicy !== undefined) {
    const at = `${path}.successPolicy`;
    const rules = successPolicy.rules ?? [];
    if (spec.completionMode !== 'Indexed') {
      errors.push(invalid(at, goDump('SuccessPolicy', successPolicy), 'requires indexed completion mode'));
    } else {
      if (rules.length === 0) {
        errors.push(
          required(`${at}.rules`, 'at least one rules must be specified when the successPolicy is specified'),
        );
      }
      if (rules.length > MAX_RULES) errors.push(tooMany(`${at}.rules`, rules.length, MAX_RULES));
      rules.forEach((rule, i) => errors.push(...validateSuccessRule(rule, spec.completions ?? 0, `${at}.rules[${i}]`)));
    }
  }
  const policies = podFailurePolicy === undefined ? ['Failed', 'TerminatingOrFailed'] : ['Failed'];
  if (podReplacementPolicy !== undefined && !policies.includes(podReplacementPolicy)) {
    errors.push(notSupported(`${path}.podReplacementPolicy`, podReplacementPolicy, policies));
  }
  return errors;
}

const ACTIONS = ['Count', 'FailIndex', 'FailJob', 'Ignore'];

function validateFailureRule(rule: PodFailurePolicyRule, spec: JobSpec, path: string): FieldErrors {
  const { action, onExitCodes, onPodConditions = [] } = rule;
  const errors: FieldErrors = [];
  if (action === 'FailIndex' && spec.backoffLimitPerIndex === undefined) {
    errors.push(invalid(`${path}.action`, action, 'requires the backoffLimitPerIndex to be set'));
  } else errors.push(...validateChoice(action, ACTIONS, `${path}.action`));
  if (onExitCodes !== undefined) errors.push(...validateExitCodes(onExitCodes, spec, `${path}.onExitCodes`));
  errors.push(...validateConditions(onPodConditions, `${path}.onPodConditions`));
  if (onExitCodes !== undefined && onPodConditions.length > 0) {
    errors.push(invalidPart(path, 'specifying both OnExitCodes and OnPodConditions is not supported'));
  }
  if (onExitCodes === undefined && onPodConditions.length === 0) {
    errors.push(invalidPart(path, 'specifying one of OnExitCodes and OnPodConditions is required'));
  }
  return errors;
}

/** An empty value has its own text, which lists the valid ones. */
function validateChoice(value: string | undefined, choices: readonly string[], path: string): FieldErrors {
  if ((value ?? '') === '') return [required(path, `valid values: [${choices.map(quote).join(' ')}]`)];
  return choices.includes(value ?? '') ? [] : [notSupported(path, value, choices)];
}

function validateConditions(patterns: readonly PodFailurePolicyOnPodConditionsPattern[], path: string): FieldErrors {
  const errors = patterns.length > MAX_RULES ? [tooMany(path, patterns.length, MAX_RULES)] : [];
  patterns.forEach(({ type, status }, i) => {
    errors.push(...complaints(`${path}[${i}].type`, type, qualifiedName(type)));
    errors.push(...validateChoice(status, ['False', 'True', 'Unknown'], `${path}[${i}].status`));
  });
  return errors;
}

function validateExitCodes(
  { operator, containerName, values = [] }: PodFailurePolicyOnExitCodesRequirement,
  { template }: JobSpec,
  path: string,
): FieldErrors {
  const errors = validateChoice(operator, ['In', 'NotIn'], `${path}.operator`);
  const containers = [...(template.spec.containers ?? []), ...(template.spec.initContainers ?? [])];
  if (containerName !== undefined && !containers.some(({ name }) => name === containerName)) {
    errors.push(
      invalid(
        `${path}.containerName`,
        containerName,
        'must be one of the container or initContainer names in the pod template',
      ),
    );
  }
  const at = `${path}.values`;
  if (values.length === 0) errors.push(invalid(at, values, 'at least one value is required'));
  else if (values.length > MAX_EXIT_CODES) errors.push(tooMany(at, values.length, MAX_EXIT_CODES));
  values.forEach((code, i) => {
    if (operator === 'In' && code === 0) errors.push(invalid(`${at}[${i}]`, code, 'must not be 0 for the In operator'));
    if (values.indexOf(code) < i) errors.push(duplicate(`${at}[${i}]`, code));
  });
  if (values.some((code, i) => code < (values[i - 1] ?? code))) errors.push(invalid(at, values, 'must be ordered'));
  return errors;
}

function validateSuccessRule(rule: SuccessPolicyRule, completions: number, path: string): FieldErrors {
  const { succeededCount, succeededIndexes } = rule;
  if (succeededCount === undefined && succeededIndexes === undefined) {
    return [required(path, 'at least one of succeededCount or succeededIndexes must be specified')];
  }
  const errors: FieldErrors = [];
  let listed = 0;
  if (succeededIndexes !== undefined) {
    const at = `${path}.succeededIndexes`;
    if (succeededIndexes.length > MAX_INDEXES_TEXT) errors.push(tooLong(at, MAX_INDEXES_TEXT));
    try {
      for (const [first, last] of parseIndexes(succeededIndexes, completions)) listed += last - first + 1;
    } catch (error) {
      if (!(error instanceof IndexesError)) throw error;
      errors.push(invalid(at, succeededIndexes, `error parsing succeededIndexes: ${error.message}`));
    }
  }
  if (succeededCount === undefined) return errors;
  const at = `${path}.succeededCount`;
  const atMost = (limit: number, of: string): void => {
    if (succeededCount > limit)
      errors.push(invalid(at, succeededCount, `must be less than or equal to ${limit} (${of})`));
  };
  errors.push(...notNegative(at, succeededCount));
  atMost(completions, 'the number of specified completions');
  if (succeededIndexes !== undefined) {
    atMost(listed, 'the number of indexes in the specified succeededIndexes field');
  }
  return errors;
}

function validateTemplate({ template, podFailurePolicy }: JobSpec, path: string): FieldErrors {
  const errors = validatePodTemplate(template, path);
  const at = `${path}.spec.restartPolicy`;
  const { restartPolicy = '' } = template.spec;
  if (restartPolicy === '' || restartPolicy === 'Always') {
    errors.push(required(at, 'valid values: "OnFailure", "Never"'));
  } else if (restartPolicy !== 'OnFailure' && restartPolicy !== 'Never') {
    errors.push(notSupported(at, restartPolicy, ['OnFailure', 'Never']));
  } else if (podFailurePolicy !== undefined && restartPolicy !== 'Never') {
    errors.push(invalid(at, restartPolicy, 'only "Never" is supported when podFailurePolicy is specified'));
  }
  return errors;
}
