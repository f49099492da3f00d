// Keeps the resources of a server equal to the definitions in its cache.
import { isConditionTrue } from '../../../api/conditions.ts';
import { storagePrefixOf } from '../../../api/custom/kind.ts';
import { KINDS } from '../../../api/kinds/index.ts';
import type { CustomResourceDefinition } from '../../../api/types.gen.ts';
import { deepEqual } from '../../../lib/json.ts';
import { remoteApiOf } from '../aggregation/remote-apis.ts';
import type { ServedResource, Server } from '../server.ts';
import type { WatchCache } from '../storage/watch-cache.ts';
import { customResource } from './resource.ts';

interface Served {
  definition: CustomResourceDefinition;
  readonly cache: WatchCache;
  /** One for each version. */
  resources: readonly ServedResource[];
  reachable: readonly boolean[];
}

export class Serving {
  readonly #server: Server;
  readonly #served = new Map<string, Served>();

  constructor(server: Server) {
    this.#server = server;
  }

  /** The stored version of an established definition. It exists even if clients cannot reach it. */
  storageOf(name: string): ServedResource | undefined {
    const { definition, resources } = this.#served.get(name) ?? {};
    return resources?.[definition?.spec.versions.findIndex(({ storage }) => storage) ?? -1];
  }

  sync(definitions: readonly CustomResourceDefinition[]): void {
    const established = definitions.filter(
      (definition) => isConditionTrue(definition.status?.conditions, 'Established') && !overlapsBuiltIn(definition),
    );
    const uids = new Set(established.map(({ metadata }) => metadata.uid));
    for (const [name, served] of this.#served) {
      if (uids.has(served.definition.metadata.uid)) continue;
      this.#replace(served, []);
      served.cache.stop();
      this.#served.delete(name);
    }
    for (const definition of established) this.#serve(definition);
  }

  #serve(definition: CustomResourceDefinition): void {
    const { metadata, spec, status } = definition;
    const known = this.#served.get(metadata.name);
    // Another API server keeps a version that it has registered.
    const reachable = spec.versions.map(
      ({ name, served }) => served && remoteApiOf(this.#server, spec.group, name) === undefined,
    );
    const isSame =
      known !== undefined &&
      deepEqual(known.reachable, reachable) &&
      deepEqual(known.definition.spec, spec) &&
      deepEqual(known.definition.status?.acceptedNames, status?.acceptedNames);
    const cache = known?.cache ?? this.#server.startCache(storagePrefixOf(definition));
    const served = Object.assign(known ?? { resources: [] }, { definition, cache, reachable });
    this.#served.set(metadata.name, served);
    if (isSame) return;
    const resources = spec.versions.map((each) => customResource(this.#server, () => served.definition, each, cache));
    this.#replace(served, resources);
  }

  /** Watches of the earlier resources end, so that their clients get objects of the new schema. */
  #replace(served: Served, resources: readonly ServedResource[]): void {
    const before = served.resources;
    served.resources = resources;
    const reachable = resources.filter((_, i) => served.reachable[i]);
    this.#server.registry.setCustom(served.definition.metadata.name, reachable);
    for (const { endings = [] } of before) for (const end of [...endings]) end();
  }
}

/** The objects of such a definition would have the keys of a built-in kind. Its deletion would delete all of these. */
export function overlapsBuiltIn(definition: CustomResourceDefinition): boolean {
  return KINDS.some(({ storagePrefix }) => storagePrefix === storagePrefixOf(definition));
}
