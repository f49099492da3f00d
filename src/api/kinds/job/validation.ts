// Models ValidateJob and ValidateJobUpdate of pkg/apis/batch/validation.
import { deepEqual } from '../../../lib/json.ts';
import { dns1123Label } from '../../names.ts';
import { matchesLabels } from '../../selector.ts';
import type { Container, Job, JobSpec, PodTemplateSpec } from '../../types.gen.ts';
import type { FieldError, FieldErrors } from '../../validation/field.ts';
import { IMMUTABLE, invalid, required } from '../../validation/field.ts';
import { dumpPodSpec, dumpPodTemplate, goDump } from '../../validation/go-dump.ts';
import { validateJobSpec } from '../../validation/job-spec.ts';
import { validateLabelSelector } from '../../validation/label-selector.ts';
import { validateObjectMeta, validateObjectMetaUpdate } from '../../validation/metadata.ts';
import { tryLabelSelector, validateTemplateLabels } from '../../validation/pod-template.ts';
import { JOB } from './kind.ts';
import { generatedLabels } from './selector.ts';
import { hasFeature } from '../../features.ts';
import type { KubernetesRelease } from '../../releases.ts';
import { isConditionTrue } from '../../conditions.ts';

export function validateJob(job: Job): FieldErrors {
  return validateWith(job, validateSpec(job.spec));
}

function validateWith(job: Job, specErrors: FieldErrors): FieldErrors {
  // Upstream copies generated labels to a Job without labels only after it has validated the Job.
  const { labels, ...unlabelled } = job.metadata;
  const metadata = deepEqual(labels, generatedLabels(job)) ? unlabelled : job.metadata;
  return [
    ...validateObjectMeta(JOB, { ...job, metadata }),
    ...validateGenerated(job),
    ...specErrors,
    ...validateHostnames(job),
  ];
}

function validateSpec(spec: JobSpec): FieldErrors {
  const { selector, template } = spec;
  const errors = validateJobSpec(spec, 'spec');
  if (selector === undefined) errors.push(required('spec.selector'));
  else errors.push(...validateLabelSelector(selector, 'spec.selector'));
  const parsed = tryLabelSelector(selector);
  return parsed === undefined ? errors : [...errors, ...validateTemplateLabels(parsed, template, 'spec.template')];
}

/** The server makes the selector, unless the user wants to. */
function validateGenerated(job: Job): FieldErrors {
  const { manualSelector, selector, template } = job.spec;
  if (manualSelector === true || selector === undefined) return [];
  const path = 'spec.template.metadata.labels';
  const given = template.metadata?.labels ?? {};
  const wanted = generatedLabels(job);
  const errors: FieldErrors = [];
  for (const [key, value] of Object.entries(wanted)) {
    const detail = `must be '${value}'`;
    if (given[key] === undefined) errors.push(required(`${path}[${key}]`, detail));
    else if (given[key] !== value) errors.push(invalid(`${path}[${key}]`, given, detail));
  }
  const parsed = tryLabelSelector(selector);
  if (parsed !== undefined && !matchesLabels(parsed, wanted)) {
    errors.push(invalid('spec.selector', selector, '`selector` not auto-generated'));
  }
  return errors;
}

/** Pods of an Indexed Job have hostnames with their index. */
function validateHostnames({ metadata: { name }, spec }: Job): FieldErrors {
  const { completionMode, completions = 0 } = spec;
  if (completionMode !== 'Indexed' || completions <= 0) return [];
  const longest = `${name}-${completions - 1}`;
  return dns1123Label(longest).length === 0
    ? []
    : [invalid('metadata.name', name, `will not able to create pod with invalid DNS label: ${longest}`)];
}

/** Upstream checks the spec twice, and an error's details list both. */
export function validateJobUpdate(next: Job, old: Job, release: KubernetesRelease): FieldErrors {
  const spec = validateSpec(next.spec);
  return [
    ...validateWith(next, spec),
    ...validateObjectMetaUpdate(next, old),
    ...spec,
    ...validateCompletions(next.spec, old.spec),
    ...fixed('selector', next, old),
    ...validateTemplate(next, old, release),
    ...fixed('completionMode', next, old),
    ...fixed('podFailurePolicy', next, old, (policy) => goDump('PodFailurePolicy', policy)),
    ...fixed('backoffLimitPerIndex', next, old),
    ...fixed('managedBy', next, old),
    ...fixed('successPolicy', next, old, (policy) => goDump('SuccessPolicy', policy)),
  ];
}

function fixed(
  name: keyof JobSpec,
  { spec: next }: Job,
  { spec: old }: Job,
  dump: (value: unknown) => unknown = (value) => value,
): FieldErrors {
  if (deepEqual(next[name], old[name])) return [];
  return [invalid(`spec.${name}`, next[name] === undefined ? undefined : dump(next[name]), IMMUTABLE)];
}

/** An Indexed Job can grow and shrink, with as many pods as completions. */
function validateCompletions(next: JobSpec, old: JobSpec): FieldErrors {
  const { completions, parallelism } = next;
  if (completions === old.completions) return [];
  const error = (detail: string): FieldError => invalid('spec.completions', completions, detail);
  if (next.completionMode !== 'Indexed') return [error(IMMUTABLE)];
  return completions === undefined || completions === parallelism
    ? []
    : [error('can only be modified in tandem with spec.parallelism')];
}

/** A queue can change where a suspended Job's Pods will run and, in later releases, what they request. */
function validateTemplate(next: Job, old: Job, release: KubernetesRelease): FieldErrors {
  const { startTime, conditions, active = 0 } = old.status ?? {};
  const isIdle = hasFeature(release, 'MutableSchedulingDirectivesForSuspendedJobs')
    ? active === 0 && (startTime === undefined || isConditionTrue(conditions, 'Suspended'))
    : startTime === undefined;
  const isMutable = old.spec.suspend === true && isIdle;
  if (isMutable && hasFeature(release, 'MutablePodResourcesForSuspendedJobs')) {
    const [after, before] = [next, old].map(({ spec }) => withoutScheduling(withoutResources(spec.template)));
    return deepEqual(after, before)
      ? []
      : [invalid('spec.template.spec', dumpPodSpec({ ...next.spec.template.spec }), IMMUTABLE)];
  }
  const compared = isMutable ? withoutScheduling : (template: PodTemplateSpec): unknown => template;
  return deepEqual(compared(next.spec.template), compared(old.spec.template))
    ? []
    : [invalid('spec.template', dumpPodTemplate(next.spec.template), IMMUTABLE)];
}

function withoutResources({ spec }: PodTemplateSpec): PodTemplateSpec {
  const strip = (containers: readonly Container[] = []) =>
    containers.map((container) => ({ ...container, resources: {} }));
  return { spec: { ...spec, containers: strip(spec.containers), initContainers: strip(spec.initContainers) } };
}

function withoutScheduling({ metadata, spec }: PodTemplateSpec): unknown {
  const { labels: _labels, annotations: _annotations, ...meta } = metadata ?? {};
  const { affinity, nodeSelector: _selector, tolerations: _tolerations, schedulingGates: _gates, ...rest } = spec;
  const { nodeAffinity: _affinity, ...others } = affinity ?? {};
  return { meta, rest, others };
}
