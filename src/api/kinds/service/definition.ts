import { shared, type Mutable } from '../../defaults/mutable.ts';
import { defaultService } from '../../defaults/service.ts';
import { define } from '../../definition.ts';
import type { Service, ServiceSpec } from '../../types.gen.ts';
import {
  isHeadless,
  mayHaveAnyFamily,
  validateFamilies,
  validateService,
  validateServiceStatus,
  validateServiceUpdate,
} from '../../validation/service.ts';
import { rangeWarnings } from '../../validation/ip.ts';
import { SERVICE } from './kind.ts';
import { serviceTable } from './table.ts';
import { hasFeature } from '../../features.ts';
import type { KubernetesRelease } from '../../releases.ts';

type Spec = Mutable<ServiceSpec>;

export const serviceDefinition = define<Service>({
  kind: SERVICE,
  setDefaults: defaultService,
  defaultsOnlySpec: true,
  prepareForCreate: (service) => {
    service.status = { loadBalancer: {} };
    const { spec } = service;
    if ((spec.clusterIP ?? '') !== '' && (spec.clusterIPs ?? []).length === 0) spec.clusterIPs = [spec.clusterIP ?? ''];
    defaultFamilies(spec);
  },
  prepareForUpdate: (service, old) => {
    service.status = shared(old.status ?? {});
    dropWhatTypeForbids(service.spec, old.spec);
    keepAllocated(service.spec, old.spec);
    normalizeClusterIPs(service.spec, old.spec);
  },
  validate: (service, release) => [...validateService(service, release), ...validateFamilies(service.spec)],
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
  const old = 'service.kubernetes.io/topology-aware-hints';
  if (metadata.annotations?.[old] !== undefined)
    warnings.push(`annotation ${old} is deprecated, please use service.kubernetes.io/topology-mode instead`);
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
function defaultFamilies(spec: Spec): void {
  if (spec.type === 'ExternalName') return;
  const isFree = mayHaveAnyFamily(spec);
  spec.ipFamilyPolicy ??= isFree ? 'RequireDualStack' : 'SingleStack';
  const [first = 'IPv4', ...more] = spec.ipFamilies ?? [];
  const other = first === 'IPv4' ? 'IPv6' : 'IPv4';
  spec.ipFamilies = [first, ...(isFree && more.length === 0 && spec.ipFamilyPolicy !== 'SingleStack' ? [other] : more)];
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
    if ((next.clusterIPs ?? []).length === 0 && next.clusterIP === old.clusterIP) {
      if (old.clusterIPs !== undefined) next.clusterIPs = [...old.clusterIPs];
    }
    if (next.ipFamilies === undefined && old.ipFamilies !== undefined) next.ipFamilies = [...old.ipFamilies];
    if (next.ipFamilyPolicy === undefined && old.ipFamilyPolicy !== undefined) next.ipFamilyPolicy = old.ipFamilyPolicy;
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
    const before = (old.ports ?? []).find((each) => each.port === port.port && each.protocol === port.protocol);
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
    if (next.clusterIP === old.clusterIP) {
      delete next.clusterIP;
      delete next.clusterIPs;
    }
    delete next.ipFamilies;
    delete next.ipFamilyPolicy;
    delete next.internalTrafficPolicy;
  }
  if (needsNodePort(old) && !needsNodePort(next)) {
    const before = new Set((old.ports ?? []).map((port) => port.nodePort ?? 0));
    for (const port of next.ports ?? []) if (before.has(port.nodePort ?? 0)) delete port.nodePort;
  }
  const external = (spec: ServiceSpec): boolean => spec.type === 'NodePort' || spec.type === 'LoadBalancer';
  if (external(old) && !external(next) && next.externalTrafficPolicy === old.externalTrafficPolicy) {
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
