// Models validateContainers and validateInitContainers of pkg/apis/core/validation.
import { dns1123Label, portName, portNumber } from '../names.ts';
import { isSidecar } from '../pods.ts';
import type { Container, ContainerPort, ContainerResizePolicy, PodSpec, Volume } from '../types.gen.ts';
import { validateEnv, validateEnvFrom } from './env.ts';
import type { FieldErrors } from './field.ts';
import { complaints, duplicate, forbiddenField, invalid, notInSet, notSupported, required, tooLong } from './field.ts';
import { validateLifecycle, validateReadinessProbe, validateRestartingProbe } from './probes.ts';
import { validateResources } from './resources.ts';
import { validateSecurityContext } from './security-context.ts';
import { validateVolumeDevices, validateVolumeMounts } from './volume-mounts.ts';
import { validatePullPolicy } from './volumes.ts';

export interface PodContext {
  /** Valid volumes. Containers can mount only these. */
  readonly volumes: ReadonlyMap<string, Volume>;
  readonly spec: PodSpec;
}

/** Every container with its field path, in the order of upstream's VisitContainersWithPath. */
export function containersWithPath(spec: PodSpec, path: string): (readonly [Container, string])[] {
  return (['initContainers', 'containers', 'ephemeralContainers'] as const).flatMap((list) =>
    (spec[list] ?? []).map((container, i) => [container, `${path}.${list}[${i}]`] as const),
  );
}

const PROTOCOLS = ['SCTP', 'TCP', 'UDP'];

export function validateContainers(containers: readonly Container[], context: PodContext, path: string): FieldErrors {
  if (containers.length === 0) return [required(path)];
  const errors: FieldErrors = [];
  const names = new Set<string>();
  containers.forEach((container, i) => {
    const at = `${path}[${i}]`;
    errors.push(...validateContainer(container, context, at));
    if (names.has(container.name)) errors.push(duplicate(`${at}.name`, container.name));
    else names.add(container.name);
    errors.push(...validateLifecycle(container.lifecycle, context.spec, `${at}.lifecycle`));
    errors.push(...validateRestartingProbe(container.livenessProbe, `${at}.livenessProbe`));
    errors.push(...validateReadinessProbe(container.readinessProbe, `${at}.readinessProbe`));
    errors.push(...validateRestartingProbe(container.startupProbe, `${at}.startupProbe`));
    errors.push(...validateRestartRules(container, at));
  });
  return [...errors, ...validateHostPorts(containers, path)];
}

export function validateInitContainers(
  init: readonly Container[],
  containers: readonly Container[],
  context: PodContext,
  path: string,
): FieldErrors {
  const errors: FieldErrors = [];
  const names = new Set(containers.map((container) => container.name));
  init.forEach((container, i) => {
    const at = `${path}[${i}]`;
    errors.push(...validateContainer(container, context, at), ...validateRestartRules(container, at));
    if (names.has(container.name)) errors.push(duplicate(`${at}.name`, container.name));
    else if (container.name !== '') names.add(container.name);
    // Init containers run one at a time, so they may share a host port. Upstream's error always names the first.
    errors.push(...validateHostPorts([container], path));
    errors.push(...(isSidecar(container) ? validateSidecar(container, context, at) : validateOnce(container, at)));
  });
  return errors;
}

function validateSidecar(container: Container, { spec }: PodContext, path: string): FieldErrors {
  return [
    ...validateLifecycle(container.lifecycle, spec, `${path}.lifecycle`),
    ...validateRestartingProbe(container.livenessProbe, `${path}.livenessProbe`),
    ...validateReadinessProbe(container.readinessProbe, `${path}.readinessProbe`),
    ...validateRestartingProbe(container.startupProbe, `${path}.startupProbe`),
  ];
}

function validateOnce(container: Container, path: string): FieldErrors {
  return (['lifecycle', 'livenessProbe', 'readinessProbe', 'startupProbe'] as const)
    .filter((name) => container[name] !== undefined)
    .map((name) =>
      forbiddenField(`${path}.${name}`, 'may not be set for init containers without restartPolicy=Always'),
    );
}

const RESTART_POLICIES = ['Always', 'Never', 'OnFailure'];
const MAX_RESTART_RULES = 20;
const MAX_EXIT_CODES = 255;

function validateRestartRules({ restartPolicy, restartPolicyRules: rules = [] }: Container, path: string): FieldErrors {
  const at = `${path}.restartPolicy`;
  const errors: FieldErrors = [];
  if (restartPolicy === undefined) {
    if (rules.length > 0) errors.push(required(at, 'must specify restartPolicy when restart rules are used'));
  } else if (!RESTART_POLICIES.includes(restartPolicy)) errors.push(notInSet(at, restartPolicy, RESTART_POLICIES));
  if (rules.length > MAX_RESTART_RULES) errors.push(tooLong(`${path}.restartPolicyRules`, MAX_RESTART_RULES));
  rules.forEach(({ exitCodes }, i) => {
    const rule = `${path}.restartPolicyRules[${i}]`;
    if (exitCodes === undefined) errors.push(required(`${rule}.exitCodes`, 'must be specified'));
    else if (exitCodes.operator !== 'In' && exitCodes.operator !== 'NotIn')
      errors.push(notSupported(`${rule}.exitCodes.operator`, exitCodes.operator, ['In', 'NotIn']));
    if ((exitCodes?.values ?? []).length > MAX_EXIT_CODES)
      errors.push(tooLong(`${rule}.exitCodes.values`, MAX_EXIT_CODES));
  });
  return errors;
}

export function validateContainer(container: Container, context: PodContext, path: string): FieldErrors {
  const errors: FieldErrors = [];
  if (container.name === '') errors.push(required(`${path}.name`));
  else errors.push(...complaints(`${path}.name`, container.name, dns1123Label(container.name)));
  if ((container.image ?? '') === '') errors.push(required(`${path}.image`));
  const policy = container.terminationMessagePolicy ?? '';
  if (policy === '') errors.push(required(`${path}.terminationMessagePolicy`));
  else if (policy !== 'File' && policy !== 'FallbackToLogsOnError') {
    errors.push(notSupported(`${path}.terminationMessagePolicy`, policy, ['File', 'FallbackToLogsOnError']));
  }
  errors.push(...validatePorts(container.ports ?? [], `${path}.ports`));
  errors.push(...validateEnv(container.env ?? [], `${path}.env`));
  errors.push(...validateEnvFrom(container.envFrom ?? [], `${path}.envFrom`));
  const { volumeDevices = [], volumeMounts = [] } = container;
  errors.push(...validateVolumeMounts(container, context.volumes, `${path}.volumeMounts`));
  errors.push(...validateVolumeDevices(volumeDevices, volumeMounts, context.volumes, `${path}.volumeDevices`));
  errors.push(...validatePullPolicy(container.imagePullPolicy, `${path}.imagePullPolicy`));
  const { hostUsers = true, restartPolicy, resourceClaims = [] } = context.spec;
  const claims = resourceClaims.map(({ name }) => name);
  errors.push(...validateResources(container.resources, `${path}.resources`, claims));
  errors.push(...validateResizePolicy(container.resizePolicy ?? [], restartPolicy, `${path}.resizePolicy`));
  return [...errors, ...validateSecurityContext(container.securityContext, hostUsers, `${path}.securityContext`)];
}

/** Upstream's errors name the list. */
function validateResizePolicy(
  policies: readonly ContainerResizePolicy[],
  podPolicy: string | undefined,
  path: string,
): FieldErrors {
  return policies.flatMap(({ resourceName, restartPolicy }, i) => {
    const errors: FieldErrors = [];
    const repeated = policies.slice(0, i).some((other) => other.resourceName === resourceName);
    if (repeated) errors.push(duplicate(`${path}[${i}]`, resourceName));
    if (resourceName === '') errors.push(required(path));
    else if (resourceName !== 'cpu' && resourceName !== 'memory')
      errors.push(notSupported(path, resourceName, ['cpu', 'memory']));
    if (restartPolicy === '') errors.push(required(path));
    else if (restartPolicy !== 'NotRequired' && restartPolicy !== 'RestartContainer')
      errors.push(notSupported(path, restartPolicy, ['NotRequired', 'RestartContainer']));
    if (podPolicy === 'Never' && restartPolicy !== 'NotRequired')
      errors.push(invalid(path, restartPolicy, "must be 'NotRequired' when `restartPolicy` is 'Never'"));
    return errors;
  });
}

function validatePorts(ports: readonly ContainerPort[], path: string): FieldErrors {
  const errors: FieldErrors = [];
  const names = new Set<string>();
  ports.forEach((port, i) => {
    const at = `${path}[${i}]`;
    const { name = '', hostPort = 0, containerPort, protocol = '' } = port;
    if (name !== '') {
      const problems = portName(name);
      errors.push(...complaints(`${at}.name`, name, problems));
      if (problems.length === 0) {
        if (names.has(name)) errors.push(duplicate(`${at}.name`, name));
        names.add(name);
      }
    }
    if (containerPort === 0) errors.push(required(`${at}.containerPort`));
    else errors.push(...complaints(`${at}.containerPort`, containerPort, portNumber(containerPort)));
    if (hostPort !== 0) errors.push(...complaints(`${at}.hostPort`, hostPort, portNumber(hostPort)));
    if (protocol === '') errors.push(required(`${at}.protocol`));
    else if (!PROTOCOLS.includes(protocol)) errors.push(notInSet(`${at}.protocol`, protocol, PROTOCOLS));
  });
  return errors;
}

/** Each host port can be used once. */
function validateHostPorts(containers: readonly Container[], path: string): FieldErrors {
  const errors: FieldErrors = [];
  const taken = new Set<string>();
  containers.forEach((container, i) => {
    (container.ports ?? []).forEach((port, j) => {
      if ((port.hostPort ?? 0) === 0) return;
      const key = `${port.protocol ?? ''}/${port.hostIP ?? ''}/${port.hostPort ?? 0}`;
      if (taken.has(key)) errors.push(duplicate(`${path}[${i}].ports[${j}].hostPort`, key));
      taken.add(key);
    });
  });
  return errors;
}
