// Prepares the devices of pods with the help of their drivers. Models pkg/kubelet/cm/dra.
import { claimNameOf, foreignClaim, isReservedFor, notCreated } from '../../../api/devices/claims.ts';
import type { ClaimReference, PreparedDevice } from '../../../api/protocols/dra.ts';
import type { Container, Pod, ResourceClaim } from '../../../api/types.gen.ts';
import { ApiError, type Client } from '../../../client/client.ts';
import { errorText } from '../../../client/request-failure.ts';
import { ResourceClaims } from '../../../client/resources.ts';
import type { Env } from '../../../sim/env.ts';
import { RpcFailure } from '../../../sim/net/http.ts';
import { uidOf } from '../format.ts';
import { DraPlugins, DriverError } from './plugins.ts';

const STATE = '/var/lib/kubelet/dra_manager_state';

/** A claim whose drivers have been called. */
interface ClaimInfo extends ClaimReference {
  readonly pods: readonly string[];
  readonly drivers: readonly string[];
  readonly isPrepared: boolean;
  readonly devices: readonly PreparedDevice[];
}

export class DraManager {
  readonly plugins: DraPlugins;
  readonly #env: Env;
  readonly #client: Client;
  readonly #claims: Map<string, ClaimInfo>;

  constructor(env: Env, client: Client, nodeName: string) {
    this.plugins = new DraPlugins(env, client, nodeName);
    this.#env = env;
    this.#client = client;
    const known = JSON.parse(env.disk.read(STATE) ?? '[]') as readonly ClaimInfo[];
    this.#claims = new Map(known.map((info) => [keyOf(info), info]));
  }

  /** Returns the reason if the pod's devices are not ready. */
  async prepare(pod: Pod): Promise<string | undefined> {
    if ((pod.spec.resourceClaims ?? []).length === 0) return undefined;
    try {
      // Upstream watches the directory, so it knows a new driver at once.
      await this.plugins.check();
      const claims = await this.#fetch(pod);
      for (const claim of claims) for (const driver of driversOf(claim)) this.plugins.find(driver);
      const added = claims.flatMap((claim) => this.#refer(pod, claim) ?? []);
      for (const info of added) await this.#prepareClaim(info);
      return undefined;
    } catch (error) {
      if (!isExpected(error)) throw error;
      return `prepare dynamic resources: ${errorText(error)}`;
    }
  }

  async #fetch(pod: Pod): Promise<readonly ResourceClaim[]> {
    const { name: podName, namespace = '', uid = '' } = pod.metadata;
    const claims: ResourceClaim[] = [];
    for (const entry of pod.spec.resourceClaims ?? []) {
      const found = claimNameOf(pod, entry);
      if (found === 'none') continue;
      if (found === 'missing') throw new DriverError(notCreated(pod));
      const claim = await this.#get(found.name, namespace);
      const foreign = found.isGenerated ? foreignClaim(pod, claim) : undefined;
      if (foreign !== undefined) throw new DriverError(foreign);
      if (!isReservedFor(pod, claim))
        throw new DriverError(
          `pod ${podName} (${uid}) is not allowed to use ResourceClaim ${found.name} (${claim.metadata.uid ?? ''})`,
        );
      claims.push(claim);
    }
    return claims;
  }

  async #get(name: string, namespace: string): Promise<ResourceClaim> {
    try {
      return await this.#client.get(ResourceClaims, name, namespace);
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      throw new DriverError(`fetch ResourceClaim ${name}: ${error.message}`);
    }
  }

  /** Notes that the pod uses the claim. Returns the claim if no driver has prepared it yet. */
  #refer(pod: Pod, claim: ResourceClaim): ClaimInfo | undefined {
    const { name, namespace = '', uid = '' } = claim.metadata;
    const fresh = { name, namespace, uid, pods: [], drivers: driversOf(claim), isPrepared: false, devices: [] };
    const known = this.#claims.get(keyOf(fresh)) ?? fresh;
    if (known.uid !== uid)
      throw new DriverError(
        `old ResourceClaim with same name ${name} and different UID ${known.uid} still exists (previous pod force-deleted?!)`,
      );
    const info = { ...known, pods: [...new Set([...known.pods, uidOf(pod)])] };
    this.#store(info);
    return info.isPrepared ? undefined : info;
  }

  async #prepareClaim({ pods: _, ...info }: ClaimInfo): Promise<void> {
    const { name, namespace, uid, drivers } = info;
    const devices: PreparedDevice[] = [];
    for (const driver of drivers) {
      const request = { claims: [{ name, namespace, uid }] };
      const result = (await this.plugins.call(driver, 'nodePrepareResources', request)).claims[uid];
      if (result === undefined) throw new DriverError('NodePrepareResources skipped 1 ResourceClaims');
      if (result.error !== undefined)
        throw new DriverError(`NodePrepareResources failed for ResourceClaim ${name}: ${result.error}`);
      devices.push(...(result.devices ?? []));
    }
    // Another pod may have joined in the meantime.
    const { pods = [] } = this.#claims.get(keyOf(info)) ?? {};
    this.#store({ ...info, pods, devices, isPrepared: true });
  }

  /** Names of the container's devices for the runtime. */
  devicesOf(pod: Pod, container: Container): readonly string[] {
    const wanted = container.resources?.claims ?? [];
    const names = wanted.flatMap(({ name, request = '' }) => {
      const entry = (pod.spec.resourceClaims ?? []).find((each) => each.name === name);
      const found = entry === undefined ? 'none' : claimNameOf(pod, entry);
      if (typeof found === 'string') return [];
      const info = this.#claims.get(`${pod.metadata.namespace ?? ''}/${found.name}`);
      return (info?.devices ?? [])
        .filter(({ requestNames }) => request === '' || requestNames.some((each) => each.split('/')[0] === request))
        .flatMap(({ cdiDeviceIds }) => cdiDeviceIds);
    });
    return [...new Set(names)];
  }

  /** The pod's containers have ended. Returns the reason if a driver could not free its devices. */
  async unprepare(uid: string): Promise<string | undefined> {
    try {
      for (const info of [...this.#claims.values()]) {
        if (!info.pods.includes(uid)) continue;
        const pods = info.pods.filter((each) => each !== uid);
        if (pods.length === 0) await this.#unprepareClaim(info);
        else this.#store({ ...info, pods });
      }
      return undefined;
    } catch (error) {
      if (!isExpected(error)) throw error;
      return `unprepare dynamic resources: ${errorText(error)}`;
    }
  }

  async #unprepareClaim(info: ClaimInfo): Promise<void> {
    const { name, namespace, uid, drivers } = info;
    for (const driver of drivers) {
      const request = { claims: [{ name, namespace, uid }] };
      const result = (await this.plugins.call(driver, 'nodeUnprepareResources', request)).claims[uid];
      if (result?.error !== undefined)
        throw new DriverError(`NodeUnprepareResources failed for ResourceClaim ${name}: ${result.error}`);
    }
    this.#claims.delete(keyOf(info));
    this.#save();
  }

  #store(info: ClaimInfo): void {
    this.#claims.set(keyOf(info), info);
    this.#save();
  }

  #save(): void {
    this.#env.disk.write(STATE, JSON.stringify([...this.#claims.values()]));
    this.#env.disk.fsync(() => {});
  }
}

function isExpected(error: unknown): boolean {
  return error instanceof DriverError || error instanceof RpcFailure;
}

function keyOf({ namespace, name }: ClaimReference): string {
  return `${namespace}/${name}`;
}

function driversOf({ status }: ResourceClaim): readonly string[] {
  return [...new Set((status?.allocation?.devices?.results ?? []).map(({ driver }) => driver))];
}
