// Models ValidateService and ValidateServiceUpdate of pkg/apis/core/validation.
import { SERVICE } from '../kinds/service/kind.ts';
import { dns1123Label, dns1123Subdomain, portNumber, qualifiedName } from '../names.ts';
import type { Service, ServicePort, ServiceSpec } from '../types.gen.ts';
import type { FieldErrors } from './field.ts';
import {
  complaints,
  duplicate,
  forbiddenField,
  IMMUTABLE,
  invalid,
  notInSet,
  notSupported,
  oneOf,
  required,
} from './field.ts';
import { validateReachable } from './endpoints.ts';
import { goDump } from './go-dump.ts';
import { isCidr, isIP, isIPv4, isIPv6 } from './ip.ts';
import { validateLabels, validateObjectMeta, validateObjectMetaUpdate } from './metadata.ts';
import { validatePortNumberOrName } from './probes.ts';
import { hasFeature } from '../features.ts';
import type { KubernetesRelease } from '../releases.ts';
import { isExternal } from '../defaults/service.ts';

const TYPES = ['ClusterIP', 'NodePort', 'LoadBalancer', 'ExternalName'];
const IP_TEXT = 'must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)';
const MAX_AFFINITY_SECONDS = 86400;

export function isHeadless(spec: ServiceSpec): boolean {
  return spec.clusterIPs?.[0] === 'None' || spec.clusterIP === 'None';
}

export const mayHaveNodePorts = ({ type }: ServiceSpec): boolean => type === 'NodePort' || type === 'LoadBalancer';

export function validateService(service: Service, release: KubernetesRelease): FieldErrors {
  const nameRule = hasFeature(release, 'RelaxedServiceNameValidation') ? 'label' : SERVICE.nameRule;
  return [...validateObjectMeta({ ...SERVICE, nameRule }, service), ...validateServiceFields(service)];
}

export function validateServiceUpdate(next: Service, old: Service): FieldErrors {
  return [
    ...validateObjectMetaUpdate(next, old),
    ...validateClusterIPUpdate(next.spec, old.spec),
    ...validateBalancerUpdate(next.spec, old.spec),
    ...validateServiceFields(next),
  ];
}

const TOPOLOGY_MODE = 'service.kubernetes.io/topology-mode';
export const TOPOLOGY_HINTS = 'service.kubernetes.io/topology-aware-hints';
const SOURCE_RANGES = 'service.beta.kubernetes.io/load-balancer-source-ranges';

function validateServiceFields({ metadata: { annotations = {} }, spec }: Service): FieldErrors {
  const errors: FieldErrors = [];
  const { type = '', ports = [] } = spec;
  const { [TOPOLOGY_MODE]: mode, [TOPOLOGY_HINTS]: hints = mode } = annotations;
  if (mode !== undefined && mode !== hints) {
    const text = `must match annotations[${TOPOLOGY_HINTS}] when both are specified`;
    errors.push(invalid(`metadata.annotations[${TOPOLOGY_MODE}]`, mode, text));
  }
  if (ports.length === 0 && !isHeadless(spec) && type !== 'ExternalName') errors.push(required('spec.ports'));
  errors.push(...validateByType(spec));
  const names = new Set<string>();
  ports.forEach((port, i) => errors.push(...validatePort(port, ports.length > 1, names, `spec.ports[${i}]`)));
  errors.push(...validateLabels(spec.selector, 'spec.selector'));
  errors.push(...validateAffinity(spec));
  if (type !== 'ExternalName') errors.push(...validateClusterIPs(spec));
  (spec.externalIPs ?? []).forEach((ip, i) => {
    const at = `spec.externalIPs[${i}]`;
    errors.push(...(isIP(ip) ? validateReachable(ip, at) : [invalid(at, ip, IP_TEXT)]));
  });
  if (type === '') errors.push(required('spec.type'));
  else if (!TYPES.includes(type)) errors.push(notInSet('spec.type', type, TYPES));
  errors.push(...validateUniquePorts(spec, ports));
  errors.push(...validateSourceRanges(spec, annotations[SOURCE_RANGES]), ...validateLoadBalancer(spec));
  return [...errors, ...validateTraffic(spec)];
}

function validateByType(spec: ServiceSpec): FieldErrors {
  if (mayHaveNodePorts(spec) && isHeadless(spec)) {
    return [invalid('spec.clusterIPs[0]', 'None', `may not be set to 'None' for ${spec.type} services`)];
  }
  if (spec.type !== 'ExternalName') return [];
  const errors = (['clusterIPs', 'ipFamilies', 'ipFamilyPolicy'] as const)
    .filter((field) => spec[field] !== undefined)
    .map((field) => forbiddenField(`spec.${field}`, 'may not be set for ExternalName services'));
  const name = (spec.externalName ?? '').replace(/\.$/, '');
  if (name === '') errors.push(required('spec.externalName'));
  else errors.push(...complaints('spec.externalName', name, dns1123Subdomain(name)));
  return errors;
}

function validateUniquePorts(spec: ServiceSpec, ports: readonly ServicePort[]): FieldErrors {
  const errors: FieldErrors = [];
  const nodePorts = new Set<string>();
  const seen = new Set<string>();
  ports.forEach((port, i) => {
    const at = `spec.ports[${i}]`;
    const { protocol = '', nodePort = 0 } = port;
    if (nodePort !== 0) {
      if (spec.type === 'ClusterIP') {
        errors.push(forbiddenField(`${at}.nodePort`, "may not be used when `type` is 'ClusterIP'"));
      }
      if (nodePorts.has(`${protocol}/${nodePort}`)) errors.push(duplicate(`${at}.nodePort`, nodePort));
      nodePorts.add(`${protocol}/${nodePort}`);
    }
    const key = `${protocol}/${port.port}`;
    if (seen.has(key)) errors.push(duplicate(at, goDump('ServicePort', { protocol, port: port.port, targetPort: 0 })));
    seen.add(key);
  });
  return errors;
}

function validatePort(port: ServicePort, named: boolean, names: Set<string>, path: string): FieldErrors {
  const errors: FieldErrors = [];
  const { name = '', protocol = '' } = port;
  if (name === '') {
    if (named) errors.push(required(`${path}.name`));
  } else {
    errors.push(...complaints(`${path}.name`, name, dns1123Label(name)));
    if (names.has(name)) errors.push(duplicate(`${path}.name`, name));
    names.add(name);
  }
  errors.push(...complaints(`${path}.port`, port.port, portNumber(port.port)));
  if (protocol === '') errors.push(required(`${path}.protocol`));
  else if (!['TCP', 'UDP', 'SCTP'].includes(protocol)) {
    errors.push(notInSet(`${path}.protocol`, protocol, ['TCP', 'UDP', 'SCTP']));
  }
  errors.push(...validatePortNumberOrName(port.targetPort, `${path}.targetPort`));
  const { appProtocol } = port;
  return appProtocol === undefined
    ? errors
    : [...errors, ...complaints(`${path}.appProtocol`, appProtocol, qualifiedName(appProtocol))];
}

function validateAffinity(spec: ServiceSpec): FieldErrors {
  const affinity = spec.sessionAffinity ?? '';
  if (affinity === '') return [required('spec.sessionAffinity')];
  if (affinity !== 'ClientIP' && affinity !== 'None') {
    return [notInSet('spec.sessionAffinity', affinity, ['ClientIP', 'None'])];
  }
  if (affinity === 'None' && spec.sessionAffinityConfig !== undefined)
    return [forbiddenField('spec.sessionAffinityConfig', 'must not be set when session affinity is None')];
  const seconds = spec.sessionAffinityConfig?.clientIP?.timeoutSeconds;
  if (affinity !== 'ClientIP' || seconds === undefined || (seconds > 0 && seconds <= MAX_AFFINITY_SECONDS)) return [];
  return [
    invalid(
      'spec.sessionAffinityConfig.clientIP.timeoutSeconds',
      seconds,
      `must be greater than 0 and less than ${MAX_AFFINITY_SECONDS}`,
    ),
  ];
}

/** The annotation counts only if the field is empty. */
function validateSourceRanges(spec: ServiceSpec, annotation: string | undefined): FieldErrors {
  const { loadBalancerSourceRanges: listed } = spec;
  if (listed === undefined && annotation === undefined) return [];
  const path = listed === undefined ? `metadata.annotations[${SOURCE_RANGES}]` : 'spec.LoadBalancerSourceRanges';
  const errors =
    spec.type === 'LoadBalancer' ? [] : [forbiddenField(path, "may only be used when `type` is 'LoadBalancer'")];
  const ranges = listed ?? (annotation?.trim() ? annotation.split(',') : []);
  ranges.forEach((range, i) => {
    const text = 'must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)';
    if (!isCidr(range.trim())) errors.push(invalid(listed === undefined ? path : `${path}[${i}]`, range.trim(), text));
  });
  return errors;
}

function validateLoadBalancer(spec: ServiceSpec): FieldErrors {
  const errors: FieldErrors = [];
  if (spec.allocateLoadBalancerNodePorts !== undefined && spec.type !== 'LoadBalancer') {
    errors.push(forbiddenField('spec.allocateLoadBalancerNodePorts', "may only be used when `type` is 'LoadBalancer'"));
  }
  const { loadBalancerClass } = spec;
  if (loadBalancerClass !== undefined) {
    const at = 'spec.loadBalancerClass';
    if (spec.type !== 'LoadBalancer') errors.push(forbiddenField(at, "may only be used when `type` is 'LoadBalancer'"));
    else errors.push(...complaints(at, loadBalancerClass, qualifiedName(loadBalancerClass)));
  }
  return errors;
}

function validateTraffic(spec: ServiceSpec): FieldErrors {
  const errors: FieldErrors = [];
  const policy = spec.externalTrafficPolicy;
  if (policy !== undefined) {
    if (!isExternal(spec)) {
      errors.push(invalid('spec.externalTrafficPolicy', policy, 'may only be set for externally-accessible services'));
    } else if (policy !== 'Cluster' && policy !== 'Local') {
      errors.push(notSupported('spec.externalTrafficPolicy', policy, ['Cluster', 'Local']));
    }
  } else if (spec.type === 'NodePort' || spec.type === 'LoadBalancer') {
    errors.push(required('spec.externalTrafficPolicy'));
  }
  const health = spec.healthCheckNodePort ?? 0;
  if (health !== 0 && !(spec.type === 'LoadBalancer' && policy === 'Local')) {
    errors.push(
      invalid(
        'spec.healthCheckNodePort',
        health,
        "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'",
      ),
    );
  } else if (health !== 0) errors.push(...complaints('spec.healthCheckNodePort', health, portNumber(health)));
  const internal = spec.internalTrafficPolicy;
  if (internal === undefined && ['ClusterIP', 'NodePort', 'LoadBalancer'].includes(spec.type ?? '')) {
    errors.push(required('spec.internalTrafficPolicy'));
  } else if (internal !== undefined && internal !== 'Cluster' && internal !== 'Local') {
    errors.push(notSupported('spec.internalTrafficPolicy', internal, ['Cluster', 'Local']));
  }
  const distribution = spec.trafficDistribution;
  const known = ['PreferClose', 'PreferSameZone', 'PreferSameNode'];
  if (distribution !== undefined && !known.includes(distribution)) {
    errors.push(notSupported('spec.trafficDistribution', distribution, known));
  }
  return errors;
}

const POLICIES = ['SingleStack', 'PreferDualStack', 'RequireDualStack'];

function validateClusterIPs(spec: ServiceSpec): FieldErrors {
  const { ipFamilies = [], clusterIP = '', clusterIPs = [], ipFamilyPolicy } = spec;
  const path = 'spec.clusterIPs';
  const errors: FieldErrors = [];
  if (clusterIP === '' && clusterIPs.length > 0)
    errors.push(invalid(path, clusterIPs, 'must be empty when `clusterIP` is not specified'));
  else if (clusterIP !== '' && clusterIPs[0] !== clusterIP)
    errors.push(invalid(path, clusterIPs, 'first value must match `clusterIP`'));
  ipFamilies.forEach((family, i) => {
    errors.push(...oneOf(`spec.ipFamilies[${i}]`, family, ['IPv4', 'IPv6']));
    if (ipFamilies.indexOf(family) < i) errors.push(duplicate(`spec.ipFamilies[${i}]`, family));
  });
  if (ipFamilyPolicy !== undefined && !POLICIES.includes(ipFamilyPolicy))
    errors.push(notInSet('spec.ipFamilyPolicy', ipFamilyPolicy, POLICIES));
  clusterIPs.forEach((ip, i) => {
    if (i > 0 || ip !== 'None') errors.push(...complaints(`${path}[${i}]`, ip, isIP(ip) ? [] : [IP_TEXT]));
    else if (clusterIPs.length > 1) errors.push(invalid(path, clusterIPs, "'None' must be the first and only value"));
  });
  if (clusterIPs.length > 2) errors.push(invalid(path, clusterIPs, 'may only hold up to 2 values'));
  if (!clusterIPs.every(isIP)) return errors;
  if (clusterIPs.length > 1 && new Set(clusterIPs.map(isIPv4)).size < 2)
    errors.push(invalid(path, clusterIPs, 'may specify no more than one IP for each IP family'));
  clusterIPs.forEach((ip, i) => {
    const family = ipFamilies[i];
    if (family === (isIPv4(ip) ? 'IPv6' : 'IPv4'))
      errors.push(invalid(`${path}[${i}]`, ip, `expected an ${family} value as indicated by \`ipFamilies[${i}]\``));
  });
  return errors;
}

/** The address cannot change while the service has one. */
function validateClusterIPUpdate(next: ServiceSpec, old: ServiceSpec): FieldErrors {
  const [before] = old.clusterIPs ?? [];
  if (next.type === 'ExternalName' || before === undefined || before === next.clusterIPs?.[0]) return [];
  return [invalid('spec.clusterIPs[0]', next.clusterIPs, 'may not change once set')];
}

/** The class and the port for health checks stay while the type stays. */
function validateBalancerUpdate(next: ServiceSpec, old: ServiceSpec): FieldErrors {
  if (next.type !== 'LoadBalancer' || old.type !== 'LoadBalancer') return [];
  const errors: FieldErrors = [];
  if (next.loadBalancerClass !== old.loadBalancerClass)
    errors.push(invalid('spec.loadBalancerClass', next.loadBalancerClass, 'may not change once set'));
  const local = next.externalTrafficPolicy === 'Local' && old.externalTrafficPolicy === 'Local';
  if (local && next.healthCheckNodePort !== old.healthCheckNodePort)
    errors.push(forbiddenField('spec.healthCheckNodePort', IMMUTABLE));
  return errors;
}

/** Models ValidateLoadBalancerStatus. */
export function validateServiceStatus(next: Service, old: Service): FieldErrors {
  const errors = validateObjectMetaUpdate(next, old);
  const path = 'status.loadBalancer.ingress';
  const ingress = next.status?.loadBalancer?.ingress ?? [];
  if (next.spec.type !== 'LoadBalancer' && ingress.length > 0)
    return [...errors, forbiddenField(path, "may only be used when `spec.type` is 'LoadBalancer'")];
  ingress.forEach(({ ip = '', hostname = '' }, i) => {
    if (ip !== '' && !isIP(ip)) errors.push(invalid(`${path}[${i}].ip`, ip, IP_TEXT));
    if (hostname === '') return;
    const at = `${path}[${i}].hostname`;
    errors.push(...complaints(at, hostname, dns1123Subdomain(hostname)));
    if (isIP(hostname)) errors.push(invalid(at, hostname, 'must be a DNS name, not an IP address'));
  });
  return errors;
}

/** The allocator checks addresses and families before anything else, in a cluster with only IPv4. Models initIPFamilyFields. */
export function validateFamilies(spec: ServiceSpec, old: ServiceSpec): FieldErrors {
  if (spec.type === 'ExternalName') return [];
  const errors = validateClusterIPs(spec);
  if (errors.length > 0) return errors;
  const { ipFamilies: families = [], ipFamilyPolicy: policy, clusterIPs = [] } = spec;
  const rejectPolicy = (text: string): number => errors.push(invalid('spec.ipFamilyPolicy', policy, text));
  if (policy === 'SingleStack') {
    const dualStack = "must be 'RequireDualStack' or 'PreferDualStack' when multiple";
    if (clusterIPs.length === 2) rejectPolicy(`${dualStack} cluster IPs are specified`);
    if (families.length === 2) rejectPolicy(`${dualStack} IP families are specified`);
  } else if (families.length === 1 && old.ipFamilies?.length === 2)
    rejectPolicy("must be 'SingleStack' to release the secondary IP family");
  const foreign = clusterIPs.findIndex((ip, i) => isIPv6(ip) && i >= families.length);
  if (foreign >= 0)
    errors.push(invalid(`spec.clusterIPs[${foreign}]`, clusterIPs, 'IPv6 is not configured on this cluster'));
  if (errors.length > 0 || mayHaveAnyFamily(spec)) return errors;
  const isDual = policy === 'RequireDualStack';
  return [
    ...(isDual
      ? [invalid('spec.ipFamilyPolicy', policy, 'this cluster is not configured for dual-stack services')]
      : []),
    ...families.flatMap((family, i) =>
      family === 'IPv6' ? [invalid(`spec.ipFamilies[${i}]`, family, 'not configured on this cluster')] : [],
    ),
  ];
}

/** People write the addresses of such a Service themselves. */
export const mayHaveAnyFamily = (spec: ServiceSpec): boolean =>
  isHeadless(spec) && Object.keys(spec.selector ?? {}).length === 0;
