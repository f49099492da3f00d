// Models ValidatePodCreate, ValidatePodUpdate and ValidatePodStatusUpdate of pkg/apis/core/validation.
import type { Int64 } from '../../lib/json-int64.ts';
import { deepEqual } from '../../lib/json.ts';
import { dns1123Subdomain } from '../names.ts';
import type { Container, NodeSelectorTerm, Pod, PodSpec, ResourceRequirements, Toleration } from '../types.gen.ts';
import { POD } from '../kinds/pod/kind.ts';
import { hasPodLevelResources, isMirrorPod, isSidecar, qosClass } from '../pods.ts';
import type { FieldErrors } from './field.ts';
import { complaints, forbiddenField, invalid } from './field.ts';
import { dumpPodSpec, goDump } from './go-dump.ts';
import { validateObjectMeta, validateObjectMetaUpdate } from './metadata.ts';
import { validatePodSpec } from './pod-spec.ts';
import { unifiedDiff } from './unified-diff.ts';
import { hasFeature } from '../features.ts';
import type { KubernetesRelease } from '../releases.ts';
import { validatePodFeatures } from './pod-features.ts';
import { fieldValues } from '../field-values.ts';
import { containersWithPath } from './containers.ts';
import { validateFixedAnnotations, validatePodAnnotations, validateProfilesMatch } from './pod-annotations.ts';

/** The rules for every write of a Pod's spec. Models validatePodMetadataAndSpec. */
function validatePod(pod: Pod): FieldErrors {
  const { metadata, spec } = pod;
  const errors = [
    ...validateObjectMeta(POD, pod),
    ...validatePodAnnotations(metadata.annotations, spec, 'metadata.annotations'),
    ...validatePodSpec(spec, 'spec', metadata.name),
  ];
  if ((spec.serviceAccountName ?? '') === '')
    for (const { field } of fieldValues(pod, 'spec.volumes.projected.sources.serviceAccountToken'))
      errors.push(forbiddenField(field, 'must not be specified when serviceAccountName is not set'));
  // A template may have such an image. Its controller then fails to create Pods.
  for (const [{ image = '' }, at] of containersWithPath(spec, 'spec'))
    if (image.trim() !== image)
      errors.push(invalid(`${at}.image`, image, 'must not have leading or trailing whitespace'));
  return errors;
}

export function validatePodCreate(pod: Pod): FieldErrors {
  const errors = validatePod(pod);
  if ((pod.spec.ephemeralContainers ?? []).length > 0) {
    errors.push(forbiddenField('spec.ephemeralContainers', 'cannot be set on create'));
  }
  if ((pod.spec.schedulingGates ?? []).length > 0 && (pod.spec.nodeName ?? '') !== '') {
    errors.push(forbiddenField('spec.nodeName', 'cannot be set until all schedulingGates have been cleared'));
  }
  return [...errors, ...validateProfilesMatch(pod.metadata.annotations, pod.spec, 'spec')];
}

const UPDATABLE = [
  '`spec.containers[*].image`',
  '`spec.initContainers[*].image`',
  '`spec.activeDeadlineSeconds`',
  '`spec.tolerations` (only additions to existing tolerations)',
  '`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)',
].join(',');

export function validatePodUpdate(next: Pod, old: Pod): FieldErrors {
  const errors = [
    ...validateObjectMetaUpdate(next, old),
    ...validatePod(next),
    ...validateFixedAnnotations(next.metadata.annotations, old.metadata.annotations),
  ];
  for (const key of ['containers', 'initContainers'] as const) {
    if ((next.spec[key] ?? []).length === (old.spec[key] ?? []).length) continue;
    errors.push(forbiddenField(`spec.${key}`, 'pod updates may not add or remove containers'));
    return errors;
  }
  const deadlineErrors = validateDeadline(next.spec.activeDeadlineSeconds, old.spec.activeDeadlineSeconds);
  errors.push(...deadlineErrors);
  if (deadlineErrors.length > 0 && next.spec.activeDeadlineSeconds !== undefined) return errors;
  errors.push(...validateAddedTolerations(next.spec.tolerations ?? [], old.spec.tolerations ?? []));
  errors.push(...validateGatesUpdate(next.spec, old.spec));
  if (deepEqual(next.spec, old.spec)) return errors;
  if ((old.spec.schedulingGates ?? []).length > 0) errors.push(...validateGatedUpdate(next.spec, old.spec));
  const munged = withoutUpdatable(next.spec, old.spec);
  if (!deepEqual(munged, old.spec)) {
    const diff = unifiedDiff(
      JSON.stringify(dumpPodSpec({ ...old.spec }), undefined, 1),
      JSON.stringify(dumpPodSpec({ ...munged }), undefined, 1),
    );
    errors.push(forbiddenField('spec', `pod updates may not change fields other than ${UPDATABLE}\n${diff}`));
  }
  return errors;
}

const MAX_INT32 = 2_147_483_647;

function validateDeadline(next: Int64 | undefined, old: Int64 | undefined): FieldErrors {
  const path = 'spec.activeDeadlineSeconds';
  if (next === undefined) {
    return old === undefined ? [] : [invalid(path, next, 'must not update from a positive integer to nil value')];
  }
  if (next < 0 || next > MAX_INT32) return [invalid(path, next, 'must be between 0 and 2147483647, inclusive')];
  return old !== undefined && next > old ? [invalid(path, next, 'must be less than or equal to previous value')] : [];
}

function validateGatesUpdate(next: PodSpec, old: PodSpec): FieldErrors {
  const known = new Set((old.schedulingGates ?? []).map((gate) => gate.name));
  return (next.schedulingGates ?? []).flatMap((gate, i) =>
    known.has(gate.name)
      ? []
      : [
          forbiddenField(
            `spec.schedulingGates[${i}].name`,
            `only deletion is allowed, but found new scheduling gate '${gate.name}'`,
          ),
        ],
  );
}

/** A pod that may not be scheduled yet can ask for fewer nodes. */
function validateGatedUpdate(next: PodSpec, old: PodSpec): FieldErrors {
  const errors: FieldErrors = [];
  if (Object.entries(old.nodeSelector ?? {}).some(([key, value]) => next.nodeSelector?.[key] !== value)) {
    const text = 'only additions to spec.nodeSelector are allowed (no mutations or deletions)';
    errors.push(invalid('spec.nodeSelector', next.nodeSelector, text));
  }
  const termsOf = ({ affinity }: PodSpec): readonly NodeSelectorTerm[] =>
    affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
  const [after, before] = [termsOf(next), termsOf(old)];
  const path = 'spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms';
  if (before.length === 0) return errors;
  if (after.length !== before.length) {
    const text = 'no additions/deletions to non-empty NodeSelectorTerms list are allowed';
    return [
      ...errors,
      invalid(path, after.length === 0 ? null : after.map((term) => goDump('NodeSelectorTerm', term)), text),
    ];
  }
  before.forEach((term, i) => {
    const kept = (['matchExpressions', 'matchFields'] as const).every((list) =>
      (term[list] ?? []).every((requirement, j) => deepEqual(requirement, after[i]?.[list]?.[j])),
    );
    // An empty term matches no node, so any addition would widen it.
    if (deepEqual(term, {}) ? deepEqual(after[i], {}) : kept) return;
    const text = 'only additions are allowed (no mutations or deletions)';
    errors.push(invalid(`${path}[${i}]`, goDump('NodeSelectorTerm', after[i]), text));
  });
  return errors;
}

function validateAddedTolerations(next: readonly Toleration[], old: readonly Toleration[]): FieldErrors {
  const same = (a: Toleration, b: Toleration): boolean =>
    deepEqual({ ...a, tolerationSeconds: undefined }, { ...b, tolerationSeconds: undefined });
  return old.every((before) => next.some((after) => same(before, after)))
    ? []
    : [forbiddenField('spec.tolerations', 'existing toleration can not be modified except its tolerationSeconds')];
}

/** Restores all fields that may change. Any remaining difference is an error. */
function withoutUpdatable(next: PodSpec, old: PodSpec): PodSpec {
  const images = (
    containers: readonly Container[] | undefined,
    before: readonly Container[] | undefined,
  ): Container[] =>
    (containers ?? []).map((container, i) => ({ ...container, image: before?.[i]?.image ?? container.image ?? '' }));
  const shortened = (old.terminationGracePeriodSeconds ?? 0) < 0 && next.terminationGracePeriodSeconds === 1;
  const munged: Record<string, unknown> = {
    ...next,
    containers: images(next.containers, old.containers),
    ...(next.initContainers === undefined ? {} : { initContainers: images(next.initContainers, old.initContainers) }),
    activeDeadlineSeconds: old.activeDeadlineSeconds,
    tolerations: old.tolerations,
    schedulingGates: old.schedulingGates,
    ...(shortened ? { terminationGracePeriodSeconds: old.terminationGracePeriodSeconds } : {}),
  };
  if ((old.schedulingGates ?? []).length > 0) {
    munged['nodeSelector'] = old.nodeSelector;
    const { nodeAffinity: _, ...rest } = next.affinity ?? {};
    const { nodeAffinity } = old.affinity ?? {};
    const affinity = { ...rest, ...(nodeAffinity === undefined ? {} : { nodeAffinity }) };
    munged['affinity'] = old.affinity === undefined && deepEqual(affinity, {}) ? undefined : affinity;
  }
  for (const key of Object.keys(munged)) if (munged[key] === undefined) delete munged[key];
  return munged as unknown as PodSpec;
}

export function validatePodStatusUpdate(next: Pod, old: Pod): FieldErrors {
  const errors = validateObjectMetaUpdate(next, old);
  const nominated = next.status?.nominatedNodeName ?? '';
  if (nominated !== '') errors.push(...complaints('status.nominatedNodeName', nominated, dns1123Subdomain(nominated)));
  if ((old.spec.nodeName ?? '') !== '' && (next.spec.nodeName ?? '') !== old.spec.nodeName) {
    errors.push(forbiddenField('status.nodeName', 'may not be changed directly'));
  }
  return errors;
}

/** Ephemeral containers can be added but not changed. */
export function validateEphemeralContainersUpdate(next: Pod, old: Pod): FieldErrors {
  if (isMirrorPod(old)) return [forbiddenField(WHOLE, 'static pods do not support ephemeral containers')];
  const errors = [...validateObjectMetaUpdate(next, old), ...validatePod(next)];
  for (const before of old.spec.ephemeralContainers ?? []) {
    const after = (next.spec.ephemeralContainers ?? []).find((container) => container.name === before.name);
    if (after === undefined) {
      errors.push(
        forbiddenField(
          'spec.ephemeralContainers',
          `existing ephemeral containers ${JSON.stringify(before.name)} may not be removed\n`,
        ),
      );
    } else if (!deepEqual(after, before)) {
      errors.push(
        forbiddenField(
          'spec.ephemeralContainers',
          `existing ephemeral containers ${JSON.stringify(before.name)} may not be changed\n`,
        ),
      );
    }
  }
  return errors;
}

/** Pods without this subresource get one error that names no field. */
const WHOLE = '[]';

/** The resize subresource changes only resources. */
export function validatePodResize(next: Pod, old: Pod, release: KubernetesRelease): FieldErrors {
  const errors = [...validateObjectMetaUpdate(next, old), ...validatePod(next)];
  errors.push(...validatePodFeatures(release, POD, next, old));
  if (isMirrorPod(old)) return [forbiddenField(WHOLE, 'static pods cannot be resized')];
  if (old.spec.os?.name === 'windows') return [forbiddenField(WHOLE, 'windows pods cannot be resized')];
  if (qosClass(next.spec) !== qosClass(old.spec)) {
    const text = 'Pod QOS Class may not change as a result of resizing';
    errors.push(invalid('spec', next.status?.qosClass ?? '', text));
  }
  if (hasPodLevelResources(old.spec) && !hasFeature(release, 'InPlacePodLevelResourcesVerticalScaling')) {
    const text =
      'resize of pods with pod-level resources is forbidden when InPlacePodLevelResourcesVerticalScalingEnabled feature gate is disabled';
    return [...errors, forbiddenField(WHOLE, text)];
  }
  if (old.spec.resources !== undefined && next.spec.resources === undefined)
    errors.push(forbiddenField('spec.resources', 'pod-level resources cannot be removed'));
  else errors.push(...validateNoneRemoved(next.spec.resources, old.spec.resources, 'spec', 'pod-level resource'));
  if (!deepEqual(fixedPartOf(next.spec), fixedPartOf(old.spec)))
    errors.push(forbiddenField('spec', 'only cpu and memory resources are mutable at pod-level'));
  return [...errors, ...validateContainersResize(next.spec, old.spec, release)];
}

function validateContainersResize(next: PodSpec, old: PodSpec, release: KubernetesRelease): FieldErrors {
  const pairsIn = (list: 'containers' | 'initContainers') =>
    (old[list] ?? []).map((before, i) => ({ before, after: next[list]?.[i] ?? before, path: `spec.${list}[${i}]` }));
  const [containers, initContainers] = [pairsIn('containers'), pairsIn('initContainers')];
  const resizesAnyInit = hasFeature(release, 'InPlacePodVerticalScalingInitContainers');
  const resizable = [...initContainers.filter(({ before }) => resizesAnyInit || isSidecar(before)), ...containers];
  const errors = resizable.flatMap(({ before, after, path }) =>
    validateNoneRemoved(after.resources, before.resources, path, 'resource'),
  );
  const changesFixedPart = (before: Container, after: Container): boolean =>
    !deepEqual(fixedPartOf(before), fixedPartOf(after)) || !deepEqual(before.resizePolicy, after.resizePolicy);
  if (containers.some(({ before, after }) => changesFixedPart(before, after)))
    errors.push(forbiddenField('spec', 'only cpu and memory resources are mutable'));
  for (const { before, after, path } of initContainers) {
    if (deepEqual(before, after)) continue;
    if (resizesAnyInit) {
      if (changesFixedPart(before, after))
        errors.push(forbiddenField(path, 'only cpu and memory resources for init or sidecar containers are mutable'));
      if (!isSidecar(before) && before.resizePolicy?.some(({ restartPolicy }) => restartPolicy === 'RestartContainer'))
        errors.push(
          forbiddenField(
            path,
            'non-sidecar init containers with a resize policy of RestartContainer cannot be resized',
          ),
        );
    } else if (!isSidecar(before)) {
      errors.push(forbiddenField('spec', 'resources for non-sidecar init containers are immutable'));
    } else if (changesFixedPart(before, after)) {
      errors.push(forbiddenField('spec', 'only cpu and memory resources for sidecar containers are mutable'));
    }
  }
  return errors;
}

/** The resources that a resize can't change. */
function fixedPartOf({ resources }: Pick<Container, 'resources'>): unknown {
  return [resources?.requests, resources?.limits].map(({ cpu: _, memory: __, ...others } = {}) => others);
}

function validateNoneRemoved(
  next: ResourceRequirements | undefined,
  old: ResourceRequirements | undefined,
  path: string,
  noun: string,
): FieldErrors {
  return (['requests', 'limits'] as const)
    .filter((list) => Object.keys(old?.[list] ?? {}).some((name) => next?.[list]?.[name] === undefined))
    .map((list) => forbiddenField(`${path}.resources.${list}`, `${noun} ${list} cannot be removed`));
}
