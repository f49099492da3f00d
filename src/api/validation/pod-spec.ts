// Models ValidatePodSpec of pkg/apis/core/validation.
import { dns1123Label, dns1123Subdomain, qualifiedName, searchDomain } from '../names.ts';
import type { EphemeralContainer, PodResourceClaim, PodSpec } from '../types.gen.ts';
import type { PodContext } from './containers.ts';
import { containersWithPath, validateContainer, validateContainers, validateInitContainers } from './containers.ts';
import type { FieldErrors } from './field.ts';
import {
  complaints,
  duplicate,
  forbiddenField,
  invalid,
  notFoundValue,
  notSupported,
  required,
  tooLong,
} from './field.ts';
import { goDump } from './go-dump.ts';
import { isIP } from './ip.ts';
import { validateLabels } from './metadata.ts';
import { validateHostProcess, validateOs } from './pod-os.ts';
import { validatePodResources, validateResources } from './resources.ts';
import {
  validateAffinity,
  validatePreemptionPolicy,
  validateTolerations,
  validateTopologySpread,
} from './scheduling.ts';
import { validatePodSecurityContext } from './security-context.ts';
import { validateVolumes } from './volumes.ts';

const RESTART_POLICIES = ['Always', 'OnFailure', 'Never'];
const DNS_POLICIES = ['ClusterFirstWithHostNet', 'ClusterFirst', 'Default', 'None'];
const MAX_INT32 = 2_147_483_647;

/** `podName` is absent for a template. */
export function validatePodSpec(spec: PodSpec, path: string, podName?: string): FieldErrors {
  const { valid: volumes, errors } = validateVolumes(spec.volumes ?? [], `${path}.volumes`, podName);
  const context: PodContext = { volumes, spec };
  errors.push(...validateResourceClaims(spec.resourceClaims ?? [], `${path}.resourceClaims`));
  errors.push(...validateContainers(spec.containers ?? [], context, `${path}.containers`));
  errors.push(
    ...validateInitContainers(spec.initContainers ?? [], spec.containers ?? [], context, `${path}.initContainers`),
  );
  errors.push(...validateEphemeralContainers(spec.ephemeralContainers ?? [], context, `${path}.ephemeralContainers`));
  errors.push(...validatePodResources(spec, `${path}.resources`));
  errors.push(...validateHostNetworkPorts(spec, path));
  errors.push(...validatePolicies(spec, path));
  errors.push(...validateLabels(spec.nodeSelector, `${path}.nodeSelector`));
  errors.push(...validatePodSecurityContext(spec, `${path}.securityContext`));
  errors.push(...validateAffinity(spec.affinity, `${path}.affinity`));
  errors.push(...validateDnsConfig(spec, path));
  errors.push(...validateGates(spec, path));
  errors.push(...validateTopologySpread(spec.topologySpreadConstraints ?? [], `${path}.topologySpreadConstraints`));
  errors.push(...validateHostProcess(spec, path), ...validateHostAccess(spec, path));
  errors.push(...validateHostnameOverride(spec, `${path}.hostnameOverride`));
  errors.push(...validateNames(spec, path));
  errors.push(...validateTolerations(spec.tolerations ?? [], `${path}.tolerations`));
  errors.push(...validateTail(spec, path), ...validateEnvFileVolumes(spec, path));
  return errors;
}

function validatePolicies(spec: PodSpec, path: string): FieldErrors {
  const errors: FieldErrors = [];
  const { restartPolicy = '', dnsPolicy = '' } = spec;
  if (restartPolicy === '') errors.push(required(`${path}.restartPolicy`));
  else if (!RESTART_POLICIES.includes(restartPolicy)) {
    errors.push(notSupported(`${path}.restartPolicy`, restartPolicy, RESTART_POLICIES));
  }
  if (dnsPolicy === '') errors.push(required(`${path}.dnsPolicy`));
  else if (!DNS_POLICIES.includes(dnsPolicy)) errors.push(notSupported(`${path}.dnsPolicy`, dnsPolicy, DNS_POLICIES));
  return errors;
}

/** A pod with its own user namespace cannot use the host's other namespaces. */
function validateHostAccess(spec: PodSpec, path: string): FieldErrors {
  const errors: FieldErrors = [];
  if (spec.hostUsers !== false) return errors;
  if (spec.hostNetwork === true) errors.push(forbiddenField(`${path}.hostNetwork`, 'when `hostUsers` is false'));
  if (spec.hostPID === true) errors.push(forbiddenField(`${path}.HostPID`, 'when `hostUsers` is false'));
  if (spec.hostIPC === true) errors.push(forbiddenField(`${path}.HostIPC`, 'when `hostUsers` is false'));
  for (const [{ volumeDevices }, at] of containersWithPath(spec, path))
    if (volumeDevices !== undefined) errors.push(forbiddenField(`${at}.volumeDevices`, 'when `hostUsers` is false'));
  return errors;
}

/** Upstream doesn't check init containers. */
function validateHostNetworkPorts({ hostNetwork, containers = [] }: PodSpec, path: string): FieldErrors {
  if (hostNetwork !== true) return [];
  const text = 'must match `containerPort` when `hostNetwork` is true';
  return containers.flatMap(({ ports = [] }, i) =>
    ports.flatMap(({ containerPort, hostPort = 0 }, j) =>
      [0, containerPort].includes(hostPort)
        ? []
        : [invalid(`${path}.containers[${i}].ports[${j}].hostPort`, hostPort, text)],
    ),
  );
}

const MAX_HOSTNAME = 64;

function validateHostnameOverride(spec: PodSpec, path: string): FieldErrors {
  const { hostnameOverride: name } = spec;
  if (name === undefined) return [];
  const errors = (['setHostnameAsFQDN', 'hostNetwork'] as const)
    .filter((field) => spec[field] === true)
    .map((field) => forbiddenField(path, `may not be specified when ${field} is true`));
  if (name.length > MAX_HOSTNAME) errors.push(tooLong(path, MAX_HOSTNAME));
  return [...errors, ...complaints(path, name, dns1123Subdomain(name))];
}

function validateEnvFileVolumes(spec: PodSpec, path: string): FieldErrors {
  return containersWithPath(spec, path).flatMap(([{ env = [] }, at]) =>
    env.flatMap(({ valueFrom }, i) => {
      const name = valueFrom?.fileKeyRef?.volumeName;
      if (name === undefined) return [];
      const field = `${at}.env[${i}].valueFrom.fileKeyRef.volumeName`;
      const volume = spec.volumes?.findLast((each) => each.name === name);
      if (volume === undefined) return [notFoundValue(field, name)];
      return volume.emptyDir === undefined ? [invalid(field, name, 'referenced volume must be of type emptyDir')] : [];
    }),
  );
}

function validateDnsConfig(spec: PodSpec, path: string): FieldErrors {
  const errors: FieldErrors = [];
  const config = spec.dnsConfig;
  const at = `${path}.dnsConfig`;
  if (spec.dnsPolicy === 'None') {
    if (config === undefined) {
      return [required(at, 'must provide `dnsConfig` when `dnsPolicy` is None')];
    }
    if ((config.nameservers ?? []).length === 0) {
      return [required(`${at}.nameservers`, 'must provide at least one DNS nameserver when `dnsPolicy` is None')];
    }
  }
  if (config === undefined) return errors;
  if ((config.nameservers ?? []).length > 3) {
    errors.push(invalid(`${at}.nameservers`, config.nameservers, 'must not have more than 3 nameservers'));
  }
  (config.nameservers ?? []).forEach((server, i) => {
    if (!isIP(server)) {
      errors.push(
        invalid(`${at}.nameservers[${i}]`, server, 'must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)'),
      );
    }
  });
  const { searches = [] } = config;
  if (searches.length > 32) errors.push(invalid(`${at}.searches`, searches, 'must not have more than 32 search paths'));
  if (searches.join(' ').length > 2048) {
    const text = 'must not have more than 2048 characters (including spaces) in the search list';
    errors.push(invalid(`${at}.searches`, searches, text));
  }
  searches.forEach((search, i) => {
    if (search !== '.')
      errors.push(...complaints(`${at}.searches[${i}]`, search, searchDomain(search.replace(/\.$/, ''))));
  });
  (config.options ?? []).forEach((option, i) => {
    if ((option.name ?? '') === '') errors.push(required(`${at}.options[${i}]`, 'must not be empty'));
  });
  return errors;
}

function validateGates(spec: PodSpec, path: string): FieldErrors {
  const errors: FieldErrors = [];
  (spec.readinessGates ?? []).forEach((gate, i) => {
    errors.push(
      ...complaints(
        `${path}.readinessGates[${i}].conditionType`,
        gate.conditionType,
        qualifiedName(gate.conditionType),
      ),
    );
  });
  const seen = new Set<string>();
  (spec.schedulingGates ?? []).forEach((gate, i) => {
    const at = `${path}.schedulingGates[${i}]`;
    errors.push(...complaints(at, gate.name, qualifiedName(gate.name)));
    if (seen.has(gate.name)) errors.push(duplicate(at, gate.name));
    seen.add(gate.name);
  });
  return errors;
}

function validateNames(spec: PodSpec, path: string): FieldErrors {
  const errors: FieldErrors = [];
  const check = (key: keyof PodSpec, value: string | undefined, rule: (text: string) => string[]): void => {
    if ((value ?? '') !== '') errors.push(...complaints(`${path}.${key}`, value, rule(value ?? '')));
  };
  check('serviceAccountName', spec.serviceAccountName, dns1123Subdomain);
  check('nodeName', spec.nodeName, dns1123Subdomain);
  const deadline = spec.activeDeadlineSeconds;
  if (deadline !== undefined && (deadline < 1 || deadline > MAX_INT32)) {
    errors.push(invalid(`${path}.activeDeadlineSeconds`, deadline, 'must be between 1 and 2147483647, inclusive'));
  }
  check('hostname', spec.hostname, dns1123Label);
  check('subdomain', spec.subdomain, dns1123Label);
  return errors;
}

function validateTail(spec: PodSpec, path: string): FieldErrors {
  const errors: FieldErrors = [];
  (spec.hostAliases ?? []).forEach((alias, i) => {
    const at = `${path}.hostAliases[${i}]`;
    if (!isIP(alias.ip))
      errors.push(invalid(`${at}.ip`, alias.ip, 'must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)'));
    (alias.hostnames ?? []).forEach((name, j) =>
      errors.push(...complaints(`${at}.hostnames[${j}]`, name, dns1123Subdomain(name))),
    );
  });
  const { priorityClassName = '', runtimeClassName } = spec;
  if (priorityClassName !== '')
    errors.push(...complaints(`${path}.priorityClassName`, priorityClassName, dns1123Subdomain(priorityClassName)));
  if (runtimeClassName !== undefined)
    errors.push(...complaints(`${path}.runtimeClassName`, runtimeClassName, dns1123Subdomain(runtimeClassName)));
  errors.push(...validatePreemptionPolicy(spec.preemptionPolicy, `${path}.preemptionPolicy`));
  if (spec.overhead !== undefined) errors.push(...validateResources({ limits: spec.overhead }, `${path}.overhead`, []));
  return [...errors, ...validateOs(spec, path)];
}

function validateResourceClaims(claims: readonly PodResourceClaim[], path: string): FieldErrors {
  return claims.flatMap((claim, i) => {
    const at = `${path}[${i}]`;
    const { name, resourceClaimName, resourceClaimTemplateName } = claim;
    const errors: FieldErrors = [];
    if (name === '') errors.push(required(`${at}.name`));
    else if (claims.slice(0, i).some((other) => other.name === name)) errors.push(duplicate(`${at}.name`, name));
    else errors.push(...complaints(`${at}.name`, name, dns1123Label(name)));
    const dump = goDump('PodResourceClaim', claim);
    if (resourceClaimName !== undefined && resourceClaimTemplateName !== undefined) {
      const text = 'at most one of `resourceClaimName` or `resourceClaimTemplateName` may be specified';
      errors.push(invalid(at, dump, text));
    }
    if (resourceClaimName === undefined && resourceClaimTemplateName === undefined)
      errors.push(invalid(at, dump, 'must specify one of: `resourceClaimName`, `resourceClaimTemplateName`'));
    for (const key of ['resourceClaimName', 'resourceClaimTemplateName'] as const) {
      const value = claim[key];
      if (value !== undefined) errors.push(...complaints(`${at}.${key}`, value, dns1123Subdomain(value)));
    }
    return errors;
  });
}

const EPHEMERAL_FORBIDDEN = [
  'ports',
  'resources',
  'resizePolicy',
  'restartPolicy',
  'restartPolicyRules',
  'livenessProbe',
  'readinessProbe',
  'startupProbe',
  'lifecycle',
] as const;

function validateEphemeralContainers(
  containers: readonly EphemeralContainer[],
  context: PodContext,
  path: string,
): FieldErrors {
  const { spec } = context;
  const errors: FieldErrors = [];
  const others = new Set(
    [...(spec.containers ?? []), ...(spec.initContainers ?? [])].map((container) => container.name),
  );
  const names = new Set(others);
  containers.forEach((container, i) => {
    const at = `${path}[${i}]`;
    errors.push(...validateContainer(container, context, at));
    if (names.has(container.name)) errors.push(duplicate(`${at}.name`, container.name));
    names.add(container.name);
    const target = container.targetContainerName ?? '';
    if (target !== '' && !others.has(target)) {
      errors.push({
        reason: 'FieldValueNotFound',
        field: `${at}.targetContainerName`,
        message: `Not found: ${JSON.stringify(target)}`,
      });
    }
    (container.volumeMounts ?? []).forEach((mount, j) => {
      for (const key of ['subPath', 'subPathExpr'] as const) {
        if ((mount[key] ?? '') === '') continue;
        errors.push(forbiddenField(`${at}.volumeMounts[${j}].${key}`, 'cannot be set for an Ephemeral Container'));
      }
    });
    for (const key of EPHEMERAL_FORBIDDEN) {
      const value = container[key];
      if (value === undefined || Object.keys(value).length === 0) continue;
      errors.push(forbiddenField(`${at}.${key}`, 'cannot be set for an Ephemeral Container'));
    }
  });
  return errors;
}
