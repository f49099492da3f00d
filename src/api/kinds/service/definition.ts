import { shared, type Mutable } from '../../defaults/mutable.ts';
import { defaultService, isExternal } from '../../defaults/service.ts';
import { define } from '../../definition.ts';
import type { Service, ServiceSpec } from '../../types.gen.ts';
import {
  isHeadless,
  mayHaveAnyFamily,
  mayHaveNodePorts,
  TOPOLOGY_HINTS,
  validateService,
  validateServiceStatus,
  validateServiceUpdate,
} from '../../validation/service.ts';
import { isIPv6, rangeWarnings } from '../../validation/ip.ts';
import { SERVICE } from './kind.ts';
import { serviceTable } from './table.ts';
import { hasFeature } from '../../features.ts';
import type { KubernetesRelease } from '../../releases.ts';
import { deepEqual } from '../../../lib/json.ts';

type Spec = Mutable<ServiceSpec>;

export const serviceDefinition = define<Service>({
  kind: SERVICE,
  setDefaults: defaultService,
  defaultsOnlySpec: true,
  prepareForCreate: (service) => {
    service.status = { loadBalancer: {} };
    const { spec } = service;
    if ((spec.clusterIP ?? '') !== '' && (spec.clusterIPs ?? []).length === 0) spec.clusterIPs = [spec.clusterIP ?? ''];
    defaultFamilies(spec, {});
  },
  prepareForUpdate: (service, old) => {
    service.status = shared(old.status ?? {});
    dropWhatTypeForbids(service.spec, old.spec);
    keepAllocated(service.spec, old.spec);
    normalizeClusterIPs(service.spec, old.spec);
    defaultFamilies(service.spec, old.spec);
  },
  validate: validateService,
  validateUpdate: validateServiceUpdate,
  validateStatusUpdate: validateServiceStatus,
  warnings: serviceWarnings,
  table: serviceTable,
});

/** Models GetWarningsForService of pkg/api/service. */
function serviceWarnings({ metadata, spec }: Service, _isNew: boolean, release: KubernetesRelease): string[] {
  const { type = 'ClusterIP', loadBalancerIP = '', externalIPs = [], externalName = '' } = spec;
  const warnings: string[] = [];
  const ignored = (field: string, when: string): void => void warnings.push(`spec.${field} is ignored ${when}`);
  if (metadata.annotations?.[TOPOLOGY_HINTS] !== undefined)
    warnings.push(`annotation ${TOPOLOGY_HINTS} is deprecated, please use service.kubernetes.io/topology-mode instead`);
  if (type === 'ClusterIP' && isHeadless(spec)) {
    if (loadBalancerIP !== '') ignored('loadBalancerIP', 'for headless services');
    if (externalIPs.length > 0) ignored('externalIPs', 'for headless services');
    if ((spec.sessionAffinity ?? 'None') !== 'None') ignored('SessionAffinity', 'for headless services');
  }
  const usesExternalIPs = externalIPs.length > 0 && !isHeadless(spec) && type !== 'ExternalName';
  if (usesExternalIPs && hasFeature(release, 'ExternalIPsDeprecated'))
    warnings.push('spec.externalIPs is deprecated and may no longer be implemented in some clusters');
  (spec.loadBalancerSourceRanges ?? []).forEach((range, i) =>
    warnings.push(...rangeWarnings(`spec.loadBalancerSourceRanges[${i}]`, range)),
  );
  if (type === 'ExternalName' && externalIPs.length > 0) ignored('externalIPs', 'when spec.type is "ExternalName"');
  if (type !== 'ExternalName' && externalName !== '') ignored('externalName', 'when spec.type is not "ExternalName"');
  return warnings;
}

/** Defaults of an IPv4 cluster. */
function defaultFamilies(spec: Spec, old: ServiceSpec): void {
  if (spec.type === 'ExternalName') return;
  const isFree = mayHaveAnyFamily(spec);
  spec.ipFamilyPolicy ??= old.ipFamilyPolicy ?? (isFree ? 'RequireDualStack' : 'SingleStack');
  // The allocator has its own error for an IPv6 address without a family.
  if (spec.ipFamilies === undefined && isIPv6(spec.clusterIP ?? '')) return;
  const isReduced = spec.ipFamilies?.length === 1 && old.ipFamilies?.length === 2;
  const families = (spec.ipFamilies ??= ['IPv4']);
  if (spec.ipFamilyPolicy === 'SingleStack') {
    if (deepEqual(families, old.ipFamilies)) families.length = 1;
  } else if (isFree && families.length === 1 && !isReduced) families.push(families[0] === 'IPv4' ? 'IPv6' : 'IPv4');
}

function needsClusterIP(spec: ServiceSpec): boolean {
  return spec.type !== 'ExternalName';
}

function needsNodePort(spec: ServiceSpec): boolean {
  return spec.type === 'NodePort' || (spec.type === 'LoadBalancer' && spec.allocateLoadBalancerNodePorts !== false);
}

function needsHealthCheck(spec: ServiceSpec): boolean {
  return spec.type === 'LoadBalancer' && spec.externalTrafficPolicy === 'Local';
}

/** Keeps allocated values that the body omits. Models patchAllocatedValues. */
function keepAllocated(next: Spec, old: ServiceSpec): void {
  if (needsClusterIP(old) && needsClusterIP(next)) {
    if ((next.clusterIP ?? '') === '' && old.clusterIP !== undefined) next.clusterIP = old.clusterIP;
    if (old.clusterIPs !== undefined) next.clusterIPs ??= [...old.clusterIPs];
  }
  if (needsNodePort(old) && needsNodePort(next)) keepNodePorts(next, old);
  if (needsHealthCheck(old) && needsHealthCheck(next) && old.healthCheckNodePort !== undefined) {
    next.healthCheckNodePort ??= old.healthCheckNodePort;
  }
}

function keepNodePorts(next: Spec, old: ServiceSpec): void {
  const taken = new Set((next.ports ?? []).map((port) => port.nodePort ?? 0));
  for (const port of next.ports ?? []) {
    if ((port.nodePort ?? 0) !== 0) continue;
    const before = (old.ports ?? []).find((each) => each.name === port.name);
    const nodePort = before?.nodePort ?? 0;
    if (nodePort !== 0 && !taken.has(nodePort)) port.nodePort = nodePort;
  }
}

/** Keeps the deprecated field and the list equal. The changed one decides. */
function normalizeClusterIPs(next: Spec, old: ServiceSpec): void {
  if (next.clusterIP === old.clusterIP) return;
  const sameList = JSON.stringify(next.clusterIPs ?? []) === JSON.stringify(old.clusterIPs ?? []);
  if (!sameList && (next.clusterIPs ?? []).length > 0) return;
  if ((next.clusterIP ?? '') === '') delete next.clusterIPs;
  else next.clusterIPs = [next.clusterIP ?? '', ...(next.clusterIPs ?? []).slice(1)];
}

/** A change of type removes the old type's fields, unless the body changes them. Models dropTypeDependentFields. */
function dropWhatTypeForbids(next: Spec, old: ServiceSpec): void {
  if (needsClusterIP(old) && !needsClusterIP(next)) {
    if (next.clusterIP === old.clusterIP && deepEqual(next.clusterIPs ?? old.clusterIPs, old.clusterIPs)) {
      delete next.clusterIP;
      delete next.clusterIPs;
    }
    if (deepEqual(next.ipFamilies, old.ipFamilies)) delete next.ipFamilies;
    if (next.ipFamilyPolicy === old.ipFamilyPolicy) delete next.ipFamilyPolicy;
    delete next.internalTrafficPolicy;
  }
  const { ports = [] } = next;
  const before = (old.ports ?? []).map((port) => port.nodePort);
  if (!mayHaveNodePorts(next) && ports.every(({ nodePort }) => nodePort === undefined || before.includes(nodePort)))
    for (const port of ports) delete port.nodePort;
  if (isExternal(old) && !isExternal(next) && next.externalTrafficPolicy === old.externalTrafficPolicy) {
    delete next.externalTrafficPolicy;
  }
  if (needsHealthCheck(old) && !needsHealthCheck(next) && next.healthCheckNodePort === old.healthCheckNodePort) {
    delete next.healthCheckNodePort;
  }
  if (old.type === 'LoadBalancer' && next.type !== 'LoadBalancer') {
    if (next.allocateLoadBalancerNodePorts === old.allocateLoadBalancerNodePorts)
      delete next.allocateLoadBalancerNodePorts;
    if (next.loadBalancerClass === old.loadBalancerClass) delete next.loadBalancerClass;
  }
}
