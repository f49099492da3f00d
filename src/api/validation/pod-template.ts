// Rules for the pod templates of all workloads. Models ValidatePodTemplateSpec of pkg/apis/core/validation.
import type { Selector } from '../selector.ts';
import { labelSelector, matchesLabels, SelectorError } from '../selector.ts';
import type { LabelSelector, PodTemplateSpec } from '../types.gen.ts';
import type { FieldErrors } from './field.ts';
import { forbiddenField, invalid, notSupported } from './field.ts';
import { validateAnnotations, validateLabels } from './metadata.ts';
import { validatePodSpec } from './pod-spec.ts';
import { validatePodAnnotations, validateProfilesMatch } from './pod-annotations.ts';

export function validatePodTemplate(template: PodTemplateSpec, path: string): FieldErrors {
  const { labels, annotations } = template.metadata ?? {};
  const errors = [
    ...validateLabels(labels, `${path}.labels`),
    ...validateAnnotations(annotations, `${path}.annotations`),
    ...validatePodAnnotations(annotations, template.spec, `${path}.annotations`),
    ...validatePodSpec(template.spec, `${path}.spec`),
    ...validateProfilesMatch(annotations, template.spec, `${path}.spec`),
  ];
  if ((template.spec.ephemeralContainers ?? []).length > 0) {
    errors.push(forbiddenField(`${path}.spec.ephemeralContainers`, 'ephemeral containers not allowed in pod template'));
  }
  return errors;
}

/** A workload must select the pods that it creates. */
export function validateTemplateLabels(selector: Selector, template: PodTemplateSpec, path: string): FieldErrors {
  const labels = template.metadata?.labels;
  return matchesLabels(selector, labels)
    ? []
    : [invalid(`${path}.metadata.labels`, labels, '`selector` does not match template `labels`')];
}

/** Pods of these workloads run until somebody deletes them. */
export function validateEndless(template: PodTemplateSpec, path: string, kind: string): FieldErrors {
  const { restartPolicy = '', activeDeadlineSeconds } = template.spec;
  const errors =
    restartPolicy === 'Always' ? [] : [notSupported(`${path}.spec.restartPolicy`, restartPolicy, ['Always'])];
  if (activeDeadlineSeconds !== undefined) {
    errors.push(
      forbiddenField(`${path}.spec.activeDeadlineSeconds`, `activeDeadlineSeconds in ${kind} is not Supported`),
    );
  }
  return errors;
}

/** Returns undefined for an invalid selector. */
export function tryLabelSelector(selector: LabelSelector | undefined): Selector | undefined {
  try {
    return labelSelector(selector);
  } catch (error) {
    if (error instanceof SelectorError) return undefined;
    throw error;
  }
}
