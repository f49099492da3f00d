// Models pkg/registry/core/service/storage/alloc.go.
import type { KubeObject, Service, ServicePort, ServiceSpec } from '../../../api/types.gen.ts';
import type { StatusCause } from '../../../api/types.gen.ts';
import type { Reservation, Rules, Server } from '../server.ts';
import { SERVICE } from '../../../api/kinds/index.ts';
import { keyOf } from '../../../api/scheme.ts';
import { internalError, invalid, plainError } from '../../../api/status.ts';
import { AllocationError, type Owner } from '../services/ip-allocator.ts';
import { withMember } from '../storage/objects.ts';
import { DEFAULT_RULES } from './rules.ts';
import { causesOf } from '../../../api/validation/field.ts';
import { mayHaveNodePorts, validateFamilies } from '../../../api/validation/service.ts';

export const serviceRules: Rules = {
  ...DEFAULT_RULES,
  returnsDeleted: true,
  reserveForCreate: (server, object, dryRun) => reserve(server, object, undefined, dryRun),
  reserveForUpdate: (server, next, current, dryRun) => reserve(server, next, current, dryRun),
  async afterDelete(server, object) {
    const spec = specOf(object);
    for (const ip of allocatedIps(spec)) await server.serviceIps.release(ip);
    for (const port of nodePortsOf(spec)) await server.nodePorts.release(port);
  },
};

export function asService(object: KubeObject): Service {
  return object as Service;
}

function specOf(object: KubeObject): ServiceSpec {
  return asService(object).spec ?? {};
}

function withSpec(object: KubeObject, spec: ServiceSpec): KubeObject {
  return withMember(object, 'spec', spec);
}

function needsClusterIp(spec: ServiceSpec): boolean {
  return spec.type !== 'ExternalName';
}

function needsNodePort(spec: ServiceSpec): boolean {
  if (spec.type === 'NodePort') return true;
  return spec.type === 'LoadBalancer' && spec.allocateLoadBalancerNodePorts !== false;
}

function needsHealthCheckNodePort(spec: ServiceSpec): boolean {
  return spec.type === 'LoadBalancer' && spec.externalTrafficPolicy === 'Local';
}

function allocatedIps(spec: ServiceSpec): readonly string[] {
  return needsClusterIp(spec) ? (spec.clusterIPs ?? []).filter((ip) => ip !== '' && ip !== 'None') : [];
}

export function nodePortsOf(spec: ServiceSpec): number[] {
  const ports = (spec.ports ?? []).map((port) => port.nodePort ?? 0);
  return [...new Set([...ports, spec.healthCheckNodePort ?? 0])].filter((port) => port !== 0);
}

/** Reserves new addresses and ports of the spec. Old ones are released after the write. */
async function reserve(
  server: Server,
  object: KubeObject,
  current: KubeObject | undefined,
  dryRun: boolean,
): Promise<Reservation> {
  const before = current === undefined ? {} : specOf(current);
  const undo: (() => Promise<void>)[] = [];
  const revert = async (): Promise<void> => {
    for (const step of undo.reverse()) await step();
  };
  const { namespace = '', name } = object.metadata;
  const owner = { namespace, name, subject: server.store.deletions.subjectOf(keyOf(SERVICE, namespace, name)) };
  const fail = (causes: readonly StatusCause[]): never => {
    throw invalid({ group: '', kind: 'Service' }, object.metadata.name, causes);
  };
  let spec = specOf(object);
  const errors = validateFamilies(spec, before);
  if (errors.length > 0) fail(causesOf(errors));
  try {
    // A Service keeps the address that it has. Validation rejects a request for another.
    if (needsClusterIp(spec) && spec.clusterIP !== 'None' && before.clusterIP === undefined) {
      spec = await takeClusterIp(server, spec, owner, dryRun, undo, fail);
    }
    const take = portTaker(server, owner, dryRun, undo);
    spec = await takeNodePorts(spec, current && before, take, fail);
    if (needsHealthCheckNodePort(spec) && !needsHealthCheckNodePort(before))
      spec = await takeHealthCheckPort(spec, take);
  } catch (error) {
    await revert();
    throw error;
  }
  const taken = spec;
  const commit = (): void => {
    if (!dryRun) server.env.spawn(() => releaseUnused(server, before, taken));
  };
  return { object: withSpec(object, taken), commit, revert };
}

async function releaseUnused(server: Server, before: ServiceSpec, after: ServiceSpec): Promise<void> {
  const kept = new Set([...allocatedIps(after), ...nodePortsOf(after).map(String)]);
  for (const ip of allocatedIps(before)) if (!kept.has(ip)) await server.serviceIps.release(ip);
  for (const port of nodePortsOf(before)) if (!kept.has(String(port))) await server.nodePorts.release(port);
}

type Undo = (() => Promise<void>)[];
type Fail = (causes: readonly StatusCause[]) => never;

async function takeClusterIp(
  server: Server,
  spec: ServiceSpec,
  owner: Owner,
  dryRun: boolean,
  undo: Undo,
  fail: Fail,
): Promise<ServiceSpec> {
  const wanted = spec.clusterIPs?.[0] ?? spec.clusterIP ?? '';
  try {
    let ip = wanted;
    if (ip === '') ip = await server.serviceIps.takeNext(owner, dryRun);
    else await server.serviceIps.take(ip, owner, dryRun);
    if (!dryRun) undo.push(() => server.serviceIps.release(ip));
    return { ...spec, clusterIP: ip, clusterIPs: [ip] };
  } catch (error) {
    if (!(error instanceof AllocationError)) throw error;
    const message = `Invalid value: ${JSON.stringify(spec.clusterIPs ?? [])}: failed to allocate IP ${wanted}: ${error.message}`;
    return fail([{ reason: 'FieldValueInvalid', message, field: 'spec.clusterIPs' }]);
  }
}

/** Reserves the wanted port, or any free one for 0. Throws AllocationError. */
type TakePort = (wanted: number, field: string) => Promise<number>;

/** A dry run gets placeholders above the default range, as upstream's does. */
const LAST_PLACEHOLDER = 32_768;

function portTaker({ nodePorts }: Server, owner: Owner, dryRun: boolean, undo: Undo): TakePort {
  const taken: number[] = [];
  return async (wanted, field) => {
    let port = wanted;
    if (taken.includes(port)) throw new AllocationError('provided port is already allocated');
    if (port !== 0) await nodePorts.take(port, dryRun);
    else if (dryRun) port = (taken.length === 0 ? LAST_PLACEHOLDER : Math.max(...taken)) + 1;
    else port = await nodePorts.takeNext(owner, field);
    taken.push(port);
    if (!dryRun) undo.push(() => nodePorts.release(port));
    return port;
  };
}

/** In a new Service, ports with the same number share a node port. `before` is absent then. */
async function takeNodePorts(
  spec: ServiceSpec,
  before: ServiceSpec | undefined,
  take: TakePort,
  fail: Fail,
): Promise<ServiceSpec> {
  if (!mayHaveNodePorts(spec) || spec.ports === undefined) return spec;
  const ports: ServicePort[] = [];
  for (const [i, port] of spec.ports.entries()) {
    if (port.nodePort === undefined && !needsNodePort(spec)) {
      ports.push(port);
      continue;
    }
    const sharing = before ? [] : [...ports, ...spec.ports].filter((other) => other.port === port.port);
    const wanted = port.nodePort ?? sharing.find((other) => other.nodePort !== undefined)?.nodePort ?? 0;
    const holders = before ? [...(before.ports ?? []), ...ports] : ports.filter((other) => other.port === port.port);
    const field = `spec.ports[${i}].nodePort`;
    let nodePort = wanted;
    try {
      if (!holders.some((other) => other.nodePort === wanted)) nodePort = await take(wanted, field);
    } catch (error) {
      if (!(error instanceof AllocationError)) throw error;
      if (wanted === 0) throw internalError(`failed to allocate a nodePort: ${error.message}`);
      fail([{ reason: 'FieldValueInvalid', message: `Invalid value: ${wanted}: ${error.message}`, field }]);
    }
    if (before && ports.some((other) => other.nodePort === nodePort && other.protocol === port.protocol))
      throw plainError(`duplicate nodePort: {${port.protocol} ${nodePort}}`);
    ports.push({ ...port, nodePort });
  }
  return { ...spec, ports };
}

async function takeHealthCheckPort(spec: ServiceSpec, take: TakePort): Promise<ServiceSpec> {
  const { healthCheckNodePort: wanted = 0 } = spec;
  try {
    return { ...spec, healthCheckNodePort: await take(wanted, 'spec.healthCheckNodePort') };
  } catch (error) {
    if (!(error instanceof AllocationError)) throw error;
    const which = wanted === 0 ? 'a' : 'requested';
    throw internalError(`failed to allocate ${which} HealthCheck NodePort ${wanted}: ${error.message}`);
  }
}
