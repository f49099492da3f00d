// Models pkg/quota/v1/evaluator/core/pods.go.
import { deepEqual } from '../../lib/json.ts';
import { sortedStrings } from '../../lib/order.ts';
import { parseTime, SECOND } from '../../lib/time.ts';
import {
  hasPodLevelResources,
  isPodTerminal,
  isSidecar,
  podCondition,
  podLimitAmounts,
  podRequestAmounts,
  qosClass,
} from '../pods.ts';
import { compareQuantities, type Amount } from '../quantity.ts';
import { isExtendedResource } from '../resource-names.ts';
import { labelSelector, matchesLabels } from '../selector.ts';
import type { Container, Pod, PodAffinityTerm, PodSpec, ScopedResourceSelectorRequirement } from '../types.gen.ts';
import type { Evaluator } from './evaluator.ts';
import { ONE, quantitiesOf } from './evaluator.ts';

const COUNT = 'count/pods';
const COMPUTE = ['cpu', 'memory', 'ephemeral-storage'];
const COUNTED: ReadonlySet<string> = new Set([
  COUNT,
  'pods',
  ...COMPUTE.flatMap((name) => [name, `requests.${name}`, `limits.${name}`]),
]);
/** If a quota limits one of these, every container must specify it. */
const REQUIRED: ReadonlySet<string> = new Set(
  ['cpu', 'memory'].flatMap((name) => [name, `requests.${name}`, `limits.${name}`]),
);

export const podEvaluator: Evaluator = {
  counts: (resource) =>
    COUNTED.has(resource) ||
    /^(requests\.)?hugepages-/.test(resource) ||
    (resource.startsWith('requests.') && isDevice(resource.slice('requests.'.length))),
  handles(operation, subresource, object, old) {
    if (operation === 'CREATE') return subresource === '';
    // A new deadline moves the Pod to the quotas with the scope Terminating.
    return subresource === 'resize' || (subresource === '' && hasDeadline(object as Pod) !== hasDeadline(old as Pod));
  },
  usage(object, now) {
    const pod = object as Pod;
    const usage = new Map<string, Amount>([[COUNT, ONE]]);
    if (!isCharged(pod, now)) return usage;
    usage.set('pods', ONE);
    const spec = chargedSpec(pod);
    for (const [name, amount] of podRequestAmounts(spec)) {
      const isStandard = COMPUTE.includes(name) || name.startsWith('hugepages-');
      if (isStandard) usage.set(name, amount);
      if (isStandard || isDevice(name)) usage.set(`requests.${name}`, amount);
    }
    for (const [name, amount] of podLimitAmounts(spec)) if (COMPUTE.includes(name)) usage.set(`limits.${name}`, amount);
    return usage;
  },
  matchesScope: (scope, object) => matchesScope(scope, object as Pod),
  missing(object, resources) {
    const { spec } = object as Pod;
    if (hasPodLevelResources(spec)) return undefined;
    const { containers, initContainers = [] } = spec;
    const lines = sortedStrings(resources.filter((name) => REQUIRED.has(name))).flatMap((name) => {
      const without = [...containers, ...initContainers].filter((container) => !specifies(container, name));
      return without.length === 0 ? [] : [`${name} for: ${sortedStrings(without.map((each) => each.name)).join(',')}`];
    });
    return lines.length === 0 ? undefined : `must specify ${lines.join('; ')}`;
  },
};

function isDevice(resource: string): boolean {
  return isExtendedResource(resource) || resource.startsWith('deviceclass.resource.kubernetes.io/');
}

function hasDeadline({ spec }: Pod): boolean {
  return spec.activeDeadlineSeconds !== undefined;
}

/** During a resize, a container is charged for the larger of its old and new resources, unless the new ones are infeasible. */
function chargedSpec(pod: Pod): PodSpec {
  const { spec, status } = pod;
  const statuses = [...(status?.containerStatuses ?? []), ...(status?.initContainerStatuses ?? [])];
  const isInfeasible = podCondition(pod, 'PodResizePending')?.reason === 'Infeasible';
  const charged = (container: Container): Container => {
    const { resources, allocatedResources } = statuses.find(({ name }) => name === container.name) ?? {};
    if (resources === undefined) return container;
    const desired = isInfeasible ? undefined : container.resources;
    const requests = largest(desired?.requests, resources.requests, allocatedResources);
    return { ...container, resources: { requests, limits: largest(desired?.limits, resources.limits) } };
  };
  return {
    ...spec,
    containers: spec.containers.map(charged),
    initContainers: (spec.initContainers ?? []).map((each) => (isSidecar(each) ? charged(each) : each)),
  };
}

function largest(...lists: (Readonly<Record<string, string>> | undefined)[]): Record<string, string> {
  const result: Record<string, string> = {};
  for (const [name, amount] of lists.flatMap((list) => Object.entries(list ?? {}))) {
    const known = result[name];
    if (known === undefined || compareQuantities(amount, known) > 0) result[name] = amount;
  }
  return result;
}

/** Finished pods, and pods whose grace period is over, use no quota. */
function isCharged(pod: Pod, now: number): boolean {
  const { deletionTimestamp, deletionGracePeriodSeconds } = pod.metadata;
  if (isPodTerminal(pod)) return false;
  if (deletionTimestamp === undefined || deletionGracePeriodSeconds === undefined) return true;
  return now <= (parseTime(deletionTimestamp) ?? now) + Number(deletionGracePeriodSeconds) * SECOND;
}

function specifies({ resources }: Container, name: string): boolean {
  const [side, resource] = name.includes('.') ? name.split('.') : ['requests', name];
  return resources?.[side === 'limits' ? 'limits' : 'requests']?.[resource ?? ''] !== undefined;
}

function matchesScope({ scopeName, operator, values }: ScopedResourceSelectorRequirement, pod: Pod): boolean {
  const { priorityClassName = '' } = pod.spec;
  switch (scopeName) {
    case 'Terminating':
      return hasDeadline(pod);
    case 'NotTerminating':
      return !hasDeadline(pod);
    case 'BestEffort':
      return qosClass(pod.spec) === 'BestEffort';
    case 'NotBestEffort':
      return qosClass(pod.spec) !== 'BestEffort';
    case 'PriorityClass': {
      const selector = labelSelector({ matchExpressions: [{ key: scopeName, operator, values: values ?? [] }] });
      return matchesLabels(selector, priorityClassName === '' ? {} : { [scopeName]: priorityClassName });
    }
    case 'CrossNamespacePodAffinity':
      return affinityTerms(pod).some(
        ({ namespaces = [], namespaceSelector }) => namespaces.length > 0 || namespaceSelector !== undefined,
      );
    default:
      return false;
  }
}

function affinityTerms({ spec }: Pod): readonly PodAffinityTerm[] {
  const { podAffinity, podAntiAffinity } = spec.affinity ?? {};
  return [podAffinity, podAntiAffinity].flatMap((affinity) => [
    ...(affinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []),
    ...(affinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map((each) => each.podAffinityTerm),
  ]);
}

/** Whether an update may change what the pod uses. */
export function changesCharge(pod: Pod, old: Pod, now: number): boolean {
  const chargeOf = (each: Pod): unknown => quantitiesOf(podEvaluator.usage(each, now));
  return hasDeadline(pod) !== hasDeadline(old) || !deepEqual(chargeOf(pod), chargeOf(old));
}
