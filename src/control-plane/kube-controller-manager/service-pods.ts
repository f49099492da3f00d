// Shared rules of both endpoints controllers for Services and pods. Models k8s.io/endpointslice/util.
import { isPodTerminal } from '../../api/pods.ts';
import { includesLabels } from '../../api/selector.ts';
import type { KubeObject, Pod, Service, ServicePort } from '../../api/types.gen.ts';
import type { Key } from '../../client/contract.ts';
import { Pods, Services } from '../../client/resources.ts';
import { deepEqual } from '../../lib/json.ts';
import { memoizeWeakly } from '../../lib/memoize.ts';
import { formatNanoTime, parseTime } from '../../lib/time.ts';
import type { Micros } from '../../sim/env.ts';
import type { Cache } from '../../client/controller/cache.ts';

export const LAST_CHANGE_TRIGGER_TIME = 'endpoints.kubernetes.io/last-change-trigger-time';
export const HEADLESS = 'service.kubernetes.io/headless';

export function selectedPods(service: Service, cache: Cache): readonly Pod[] {
  const selector = service.spec.selector ?? {};
  return cache.list(Pods, service.metadata.namespace).filter((pod) => includesLabels(selector, pod.metadata.labels));
}

/**
 * Remembers what `derive` returns for each version of a Service and of a Pod. A change to one Pod wakes both controllers, and they would
 * otherwise rebuild the endpoints of all the others.
 */
export function perServicePod<T>(derive: (service: Service, pod: Pod) => T): (service: Service) => (pod: Pod) => T {
  return memoizeWeakly((service: Service) => memoizeWeakly((pod: Pod) => derive(service, pod)));
}

/** The last desired value that was found equal to each stored one. */
const matches = new WeakMap<object, object>();

/** Works as `deepEqual`, but compares the same two objects only once. */
export function isUpToDate(stored: object, desired: object): boolean {
  if (matches.get(stored) === desired) return true;
  if (!deepEqual(stored, desired)) return false;
  matches.set(stored, desired);
  return true;
}

/** Services that select the pod, before or after its change. */
export function servicesOfPod(pod: KubeObject | undefined, old: KubeObject | undefined, cache: Cache): readonly Key[] {
  const namespace = (pod ?? old)?.metadata.namespace ?? '';
  const labels = [pod, old].flatMap((state) => (state === undefined ? [] : [state.metadata.labels ?? {}]));
  return cache
    .list(Services, namespace)
    .filter(({ spec }) => hasSelector(spec.selector) && labels.some((set) => includesLabels(spec.selector ?? {}, set)))
    .map((service) => `${namespace}/${service.metadata.name}`);
}

export function hasSelector(selector: Readonly<Record<string, string>> | undefined): boolean {
  return selector !== undefined && Object.keys(selector).length > 0;
}

export function isHeadless(service: Service): boolean {
  return service.spec.clusterIP === 'None';
}

/** Running or about to: it has an address. Terminating pods only where they are asked for. */
export function hasEndpoint(pod: Pod, withTerminating: boolean): boolean {
  if (isPodTerminal(pod) || podIp(pod) === '') return false;
  return withTerminating || pod.metadata.deletionTimestamp === undefined;
}

export function podIp(pod: Pod): string {
  return pod.status?.podIP ?? pod.status?.podIPs?.[0]?.ip ?? '';
}

/** The hostname that a headless Service gives the pod. */
export function endpointHostname(pod: Pod, service: Service): string | undefined {
  const { hostname = '', subdomain } = pod.spec;
  const named = hostname !== '' && subdomain === service.metadata.name;
  return named && pod.metadata.namespace === service.metadata.namespace ? hostname : undefined;
}

/** Models pkg/api/v1/pod FindPort: a number as it is, a name as a container of the pod declares it. */
export function findPort(pod: Pod, port: ServicePort): number | undefined {
  const target = port.targetPort ?? port.port;
  if (typeof target === 'number') return target;
  const containers = [
    ...pod.spec.containers,
    ...(pod.spec.initContainers ?? []).filter((container) => container.restartPolicy === 'Always'),
  ];
  for (const container of containers) {
    const found = container.ports?.find(
      (candidate) => candidate.name === target && (candidate.protocol ?? 'TCP') === (port.protocol ?? 'TCP'),
    );
    if (found !== undefined) return found.containerPort;
  }
  return undefined;
}

export interface TriggerTimes {
  readonly service: Micros;
  /** In key order. */
  readonly pods: readonly Pod[];
}

/** Models endpointslice/util TriggerTimeTracker: the earliest change since the last look that may have led to this one. */
export function triggerTime(
  service: Service,
  pods: readonly Pod[],
  last: TriggerTimes | undefined,
): { readonly times: TriggerTimes; readonly trigger: string | undefined } {
  const changed: Micros[] = [];
  const previous = last?.pods ?? [];
  let next = 0;
  for (const pod of pods) {
    const { name } = pod.metadata;
    // Both lists are sorted, so this skips the Pods that are gone.
    let old = previous[next];
    while (old !== undefined && old !== pod && old.metadata.name < name) old = previous[++next];
    if (old?.metadata.name === name) next++;
    else old = undefined;
    if (old !== pod && readyTransition(pod) > readyTransition(old)) changed.push(readyTransition(pod));
  }
  const created = parseTime(service.metadata.creationTimestamp ?? '') ?? 0;
  if (created > (last?.service ?? 0)) changed.push(created);
  const trigger = changed.length === 0 ? undefined : formatNanoTime(Math.min(...changed));
  return { times: { service: created, pods }, trigger };
}

function readyTransition(pod: Pod | undefined): Micros {
  const ready = pod?.status?.conditions?.find((condition) => condition.type === 'Ready');
  return parseTime(ready?.lastTransitionTime ?? '') ?? 0;
}
