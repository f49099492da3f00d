// Keeps the resources of a server equal to the definitions in its cache.
import { isConditionTrue } from '../../../api/conditions.ts';
import { storagePrefixOf } from '../../../api/custom/kind.ts';
import type { CustomResourceDefinition } from '../../../api/types.gen.ts';
import { deepEqual } from '../../../lib/json.ts';
import type { ServedResource, Server } from '../server.ts';
import type { WatchCache } from '../storage/watch-cache.ts';
import { customResource } from './resource.ts';

interface Served {
  definition: CustomResourceDefinition;
  readonly cache: WatchCache;
  resources: readonly ServedResource[];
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
    const established = definitions.filter(({ status }) => isConditionTrue(status?.conditions, 'Established'));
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
    const known = this.#served.get(definition.metadata.name);
    if (known?.definition === definition) return;
    const isSame =
      known !== undefined &&
      deepEqual(known.definition.spec, definition.spec) &&
      deepEqual(known.definition.status?.acceptedNames, definition.status?.acceptedNames);
    const served = known ?? { definition, cache: this.#server.startCache(storagePrefixOf(definition)), resources: [] };
    served.definition = definition;
    this.#served.set(definition.metadata.name, served);
    if (isSame) return;
    const { versions } = definition.spec;
    const resources = versions.map((version) =>
      customResource(this.#server, () => served.definition, version, served.cache),
    );
    this.#replace(served, resources);
  }

  /** Watches of the earlier resources end, so that their clients get objects of the new schema. */
  #replace(served: Served, resources: readonly ServedResource[]): void {
    const { metadata, spec } = served.definition;
    const before = served.resources;
    served.resources = resources;
    const reachable = resources.filter((_, i) => spec.versions[i]?.served === true);
    this.#server.registry.setCustom(metadata.name, reachable);
    for (const { endings = [] } of before) for (const end of [...endings]) end();
  }
}
