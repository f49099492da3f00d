import { IMPLIED_VERSION, RELEASES } from '../../api/releases.ts';
import type { KubeObject } from '../../api/types.gen.ts';
import type { Informer, Informers } from '../../client/contract.ts';
import { createFakeClock } from '../../client/fake-clock.ts';
import type { Resource } from '../../client/resources.ts';
import type { Handle } from './framework.ts';
import { Nominator } from './nominator.ts';

/** A handle for tests of plugins and measurements. Its informers hold the given objects, and it has no API server. */
export function fakeHandle(...objects: readonly KubeObject[]): Handle {
  const offline = (): never => {
    throw new Error('There is no API server.');
  };
  const informers: Informers = {
    for: (resource) => informerOf(resource, objects),
    find: (resource) => informerOf(resource, objects),
    acquire: (resource) => informerOf(resource, objects),
    release: () => undefined,
    start: () => undefined,
    whenSynced: (then) => then(),
  };
  return {
    release: RELEASES[IMPLIED_VERSION],
    env: createFakeClock().env,
    client: {
      get: offline,
      list: offline,
      watch: offline,
      create: offline,
      update: offline,
      patch: offline,
      delete: offline,
      createSubresource: offline,
      raw: offline,
      rawStream: offline,
    },
    informers,
    recorder: { event: () => undefined },
    nominator: new Nominator(),
  };
}

function informerOf<T extends KubeObject>(resource: Resource<T>, objects: readonly KubeObject[]): Informer<T> {
  const all = objects.filter((object): object is T => object.kind === resource.kind);
  const keyOf = ({ metadata }: KubeObject): string =>
    metadata.namespace === undefined ? metadata.name : `${metadata.namespace}/${metadata.name}`;
  const indexes = new Map<string, (object: T) => readonly string[]>();
  return {
    resource,
    synced: true,
    resourceVersion: '1',
    get: (key) => all.find((object) => keyOf(object) === key),
    list: (filter) => all.filter(({ metadata }) => [undefined, metadata.namespace].includes(filter?.namespace)),
    byIndex: (index, value) => all.filter((object) => indexes.get(index)?.(object).includes(value)),
    addIndex: (index, of) => void indexes.set(index, of),
    onChange: () => () => undefined,
    start: () => undefined,
    stop: () => undefined,
    whenSynced: (then) => then(),
  };
}
