// The rules for Pods and templates that depend on the release. What a stored spec already uses stays valid, because
// a server of another release may have accepted it. Models GetValidationOptionsFromPodSpecAndMeta of pkg/api/pod.
import { hasFeature } from '../features.ts';
import { fieldValues, type FieldValue } from '../field-values.ts';
import type { Kind } from '../kind.ts';
import type { KubeObject } from '../meta.ts';
import { podSpecOf } from '../pod-templates.ts';
import { isSidecar } from '../pods.ts';
import type { KubernetesRelease } from '../releases.ts';
import type { PodSpec } from '../types.gen.ts';
import { forbiddenField, invalid, oneOf, type FieldErrors } from './field.ts';

const RESTART_ALL = 'RestartAllContainers';

export function validatePodFeatures(
  release: KubernetesRelease,
  kind: Kind,
  object: KubeObject,
  old?: KubeObject,
): FieldErrors {
  const found = podSpecOf(kind, object);
  const stored = old && podSpecOf(kind, old)?.spec;
  if (found === undefined || found.spec === stored) return [];
  const { spec, path } = found;
  const mayRestartAll =
    hasFeature(release, 'RestartAllContainersOnContainerExits') ||
    restartActions(stored).some(({ value }) => value === RESTART_ALL);
  const actions = mayRestartAll ? ['Restart', RESTART_ALL] : ['Restart'];
  const errors = restartActions(spec).flatMap(({ field, value }) => oneOf(`${path}.${field}`, String(value), actions));
  if (!mayRestartAll) errors.push(...validateSidecarRules(spec, path));
  if (hasFeature(release, 'InPlacePodVerticalScalingInitContainers') && validateInitResize(stored, path).length === 0)
    errors.push(...validateInitResize(spec, path));
  return errors;
}

const restartActions = (spec: PodSpec | undefined): FieldValue[] =>
  ['containers', 'initContainers'].flatMap((list) => fieldValues(spec, `${list}.restartPolicyRules.action`));

function validateSidecarRules({ initContainers = [] }: PodSpec, path: string): FieldErrors {
  const detail = 'restartPolicyRules are not allowed for init containers with restart policy Always';
  return initContainers.flatMap((container, i) =>
    isSidecar(container) && container.restartPolicyRules !== undefined
      ? [forbiddenField(`${path}.initContainers[${i}].restartPolicyRules`, detail)]
      : [],
  );
}

function validateInitResize(spec: PodSpec | undefined, path: string): FieldErrors {
  const detail = "must not be set to 'RestartContainer' for non-sidecar initContainers";
  return (spec?.initContainers ?? []).flatMap((container, i) =>
    fieldValues(container, 'resizePolicy.restartPolicy')
      .filter(({ value }) => value === 'RestartContainer' && !isSidecar(container))
      .map(({ field, value }) => invalid(`${path}.initContainers[${i}].${field}`, value, detail)),
  );
}
