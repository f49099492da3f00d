// Finds devices for claims. Models k8s.io/dynamic-resource-allocation/structured.
import { splitName } from '../../../../api/devices/claims.ts';
import { matchesDevice } from '../../../../api/devices/selector.ts';
import { deepEqual } from '../../../../lib/json.ts';
import type {
  AllocationResult,
  Device,
  DeviceAllocationConfiguration,
  DeviceClass,
  DeviceConstraint,
  DeviceSelector,
  DeviceSubRequest,
  Node,
  ResourceClaim,
} from '../../../../api/types.gen.ts';
import { PluginError } from '../../run-plugins.ts';
import { nodeSelectorOf, type PoolDevice } from './pools.ts';

/** Most devices of one claim. */
const MAX_RESULTS = 32;

/** One way to satisfy a request: the request itself, or one of its alternatives. */
interface Wanted {
  /** `gpu`, or `gpu/large` for an alternative. */
  readonly name: string;
  readonly base: string;
  readonly deviceClass: DeviceClass;
  readonly adminAccess: boolean;
  readonly count: number;
  /** Devices that its selectors accept. */
  readonly matching: readonly PoolDevice[];
}

interface Choice {
  readonly wanted: Wanted;
  readonly found: PoolDevice;
}

/** A request of one claim. The allocator needs one of the alternatives. */
interface Request {
  readonly claim: number;
  readonly alternatives: readonly Wanted[];
}

/**
 * Allocates all claims on one node, or returns undefined. It tries the devices in their order and goes back if later requests fail, as
 * upstream does. Throws PluginError if an expression fails.
 */
export function allocate(
  claims: readonly ResourceClaim[],
  node: Node,
  devices: readonly PoolDevice[],
  isAllocated: (device: PoolDevice) => boolean,
  classOf: (name: string) => DeviceClass | undefined,
): readonly AllocationResult[] | undefined {
  const requests = claims.flatMap((claim, index) => requestsOf(claim, index, devices, classOf));
  const chosen: Choice[][] = claims.map(() => []);
  const inUse = new Set<PoolDevice>();

  const isFree = (wanted: Wanted, found: PoolDevice): boolean =>
    wanted.adminAccess || (!inUse.has(found) && !isAllocated(found));

  function satisfy(index: number): boolean {
    const request = requests[index];
    if (request === undefined) return true;
    return request.alternatives.some(
      (wanted) =>
        wanted.count > 0 && wanted.count <= MAX_RESULTS && choose(index, request.claim, wanted, wanted.count, 0),
    );
  }

  function choose(index: number, claim: number, wanted: Wanted, missing: number, from: number): boolean {
    if (missing === 0) return satisfy(index + 1);
    const own = chosen[claim] ?? [];
    if (own.length >= MAX_RESULTS) return false;
    // The order of a request's devices does not matter, so each device is only followed by later ones.
    for (let i = from; i <= wanted.matching.length - missing; i++) {
      const found = wanted.matching[i];
      if (found === undefined || !isFree(wanted, found)) continue;
      own.push({ wanted, found });
      if (!wanted.adminAccess) inUse.add(found);
      const constraints = claims[claim]?.spec.devices?.constraints ?? [];
      if (constraints.every((rule) => isMet(rule, own)) && choose(index, claim, wanted, missing - 1, i + 1))
        return true;
      own.pop();
      if (!wanted.adminAccess) inUse.delete(found);
    }
    return false;
  }

  if (!satisfy(0)) return undefined;
  return claims.map((claim, index) => resultOf(claim, chosen[index] ?? [], node));
}

function requestsOf(
  claim: ResourceClaim,
  index: number,
  devices: readonly PoolDevice[],
  classOf: (name: string) => DeviceClass | undefined,
): readonly Request[] {
  return (claim.spec.devices?.requests ?? []).map(({ name, exactly, firstAvailable = [] }) => {
    const want = (request: Omit<DeviceSubRequest, 'name'>, full: string, adminAccess = false): Wanted => {
      const deviceClass = classOf(request.deviceClassName);
      if (deviceClass === undefined)
        throw new PluginError(
          `claim ${textOf(claim)}, request ${name}: could not retrieve device class ${request.deviceClassName}: deviceclass.resource.k8s.io "${request.deviceClassName}" not found`,
        );
      const matching = devices.filter(
        (found) =>
          isSelected(deviceClass.spec.selectors, found, `class ${deviceClass.metadata.name}`) &&
          isSelected(request.selectors, found, `claim ${textOf(claim)}`),
      );
      const count = request.allocationMode === 'All' ? matching.length : Number(request.count ?? 1);
      return { name: full, base: name, deviceClass, adminAccess, count, matching };
    };
    const alternatives =
      exactly === undefined
        ? firstAvailable.map((request) => want(request, `${name}/${request.name}`))
        : [want(exactly, name, exactly.adminAccess)];
    return { claim: index, alternatives };
  });
}

function textOf({ metadata }: ResourceClaim): string {
  return `${metadata.namespace ?? ''}/${metadata.name}`;
}

function isSelected(selectors: readonly DeviceSelector[] = [], { driver, device }: PoolDevice, by: string): boolean {
  return selectors.every(({ cel }, i) => {
    const result = matchesDevice(cel?.expression ?? '', driver, device);
    if (typeof result === 'string') throw new PluginError(`${by}: selector #${i}: CEL runtime error: ${result}`);
    return result;
  });
}

/** All devices of these requests have the same value of the attribute. */
function isMet({ requests = [], matchAttribute = '' }: DeviceConstraint, chosen: readonly Choice[]): boolean {
  const values = chosen
    .filter(({ wanted }) => requests.length === 0 || requests.includes(wanted.name) || requests.includes(wanted.base))
    .map(({ found }) => attributeOf(found, matchAttribute));
  return values.every((value) => value !== undefined && deepEqual(value, values[0]));
}

/** Names without a domain belong to the driver. */
function attributeOf(
  { driver, device }: PoolDevice,
  name: string,
): NonNullable<Device['attributes']>[string] | undefined {
  const [domain, id] = splitName(name, driver);
  return device.attributes?.[name] ?? (domain === driver ? device.attributes?.[id] : undefined);
}

function resultOf(claim: ResourceClaim, chosen: readonly Choice[], node: Node): AllocationResult {
  const results = chosen.map(({ wanted, found }) => ({
    request: wanted.name,
    driver: found.driver,
    pool: found.pool,
    device: found.device.name,
    ...(wanted.adminAccess ? { adminAccess: true } : {}),
  }));
  const config = configurationOf(claim, [...new Set(chosen.map(({ wanted }) => wanted))]);
  const nodeSelector = nodeSelectorOf(
    chosen.map(({ found }) => found),
    node,
  );
  return {
    devices: { results, ...(config.length === 0 ? {} : { config }) },
    ...(nodeSelector === undefined ? {} : { nodeSelector }),
  };
}

/** Settings of the classes come first, because those of the claim are more important. */
function configurationOf(claim: ResourceClaim, used: readonly Wanted[]): readonly DeviceAllocationConfiguration[] {
  const count = claim.spec.devices?.requests?.length ?? 0;
  // No names mean all requests.
  const forRequests = (names: readonly string[]) =>
    names.length === 0 || names.length === count ? {} : { requests: names };
  const ofClasses = [...new Set(used.map(({ deviceClass }) => deviceClass))].flatMap((deviceClass) => {
    const names = used.filter((wanted) => wanted.deviceClass === deviceClass).map(({ name }) => name);
    return (deviceClass.spec.config ?? []).map((each) => ({ source: 'FromClass', ...forRequests(names), ...each }));
  });
  const ofClaim = (claim.spec.devices?.config ?? [])
    .filter(({ requests = [] }) =>
      requests.length === 0 ? true : used.some(({ name, base }) => requests.includes(name) || requests.includes(base)),
    )
    .map(({ requests = [], ...each }) => ({ source: 'FromClaim', ...forRequests(requests), ...each }));
  return [...ofClasses, ...ofClaim];
}
