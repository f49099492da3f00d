// One served version of a custom kind. Models crdHandler of apiextensions-apiserver/pkg/apiserver.
import { customKind, schemaOf } from '../../../api/custom/kind.ts';
import { isConditionTrue } from '../../../api/conditions.ts';
import { apiVersionOf, parseApiVersion } from '../../../api/scheme.ts';
import { forbidden } from '../../../api/status.ts';
import { applyDefaults } from '../../../api/structural/defaults.ts';
import { decodeEmbedded } from '../../../api/structural/embedded.ts';
import { prune, pruneNulls } from '../../../api/structural/prune.ts';
import type { CustomResourceDefinition, CustomResourceDefinitionVersion, KubeObject } from '../../../api/types.gen.ts';
import { must } from '../../../lib/assert.ts';
import { deepClone, isObject, sortKeys } from '../../../lib/json.ts';
import { LimitError } from '../../../lib/limits.ts';
import { DEFAULT_RULES } from '../resources/rules.ts';
import type { Converter, ServedResource, Server } from '../server.ts';
import type { WatchCache } from '../storage/watch-cache.ts';
import { convertByWebhook } from './conversion.ts';

/** `latest` gives the definition with its present status. Its spec stays the same while this resource is served. */
export function customResource(
  server: Server,
  latest: () => CustomResourceDefinition,
  version: CustomResourceDefinitionVersion,
  cache: WatchCache,
): ServedResource {
  const definition = latest();
  const { group, versions, conversion } = definition.spec;
  const kind = customKind(definition, version);
  const apiVersion = apiVersionOf(kind);
  const storedVersion = `${group}/${versions.find(({ storage }) => storage)?.name ?? ''}`;
  const normal = (object: KubeObject, withDefaults: boolean) => normalized(definition, object, withDefaults);
  /** Stored objects never change. An object gets the defaults of the version in which it is stored. */
  const served = new WeakMap<KubeObject, KubeObject>();
  const convertHere = (stored: KubeObject): KubeObject => {
    const read = normal(stored, true);
    const object = read.apiVersion === apiVersion ? read : normal({ ...read, apiVersion }, false);
    served.set(stored, object);
    return object;
  };
  const webhook = conversion?.strategy === 'Webhook' ? conversion.webhook : undefined;
  const needsWebhook = (stored: KubeObject): boolean => stored.apiVersion !== apiVersion && !served.has(stored);
  const converter: Converter | undefined = webhook && {
    isLoaded: (stored) => !needsWebhook(stored),
    async load(objects) {
      const others = objects.filter(needsWebhook);
      const read = others.map((stored) => normal(stored, true));
      const converted = await convertByWebhook(server, webhook, read, apiVersion);
      for (const [i, stored] of others.entries()) served.set(stored, normal(must(converted[i]), false));
    },
    async store(object) {
      const [stored] =
        apiVersion === storedVersion ? [object] : await convertByWebhook(server, webhook, [object], storedVersion);
      return normal(must(stored), false);
    },
  };
  return {
    kind,
    cached: true,
    cache,
    rules: {
      ...DEFAULT_RULES,
      unconditionalUpdate: false,
      authorize(_server, _resource, _ctx, object, old) {
        if (old === undefined && isConditionTrue(latest().status?.conditions, 'Terminating'))
          throw forbidden(
            kind,
            object.metadata.name,
            'create not allowed while custom resource definition is terminating',
          );
      },
    },
    toServed: (stored) => served.get(stored) ?? convertHere(stored),
    toStored: (object) => normal({ ...object, apiVersion: storedVersion }, false),
    ...(converter && { converter }),
    endings: new Set(),
  };
}

/**
 * A copy that fits the schema of its own version. Its keys are sorted as Go sorts them, so equal objects have equal texts. It never fails,
 * because one stored object must not end every list and watch.
 */
function normalized(definition: CustomResourceDefinition, object: KubeObject, withDefaults: boolean): KubeObject {
  const { apiVersion, kind, metadata } = object;
  const schema = schemaOf(definition.spec.versions.find(({ name }) => name === parseApiVersion(apiVersion).version));
  const value = deepClone({ ...object, metadata: undefined });
  prune(value, schema, true);
  pruneNulls(value, schema);
  decodeEmbedded({ value, schema, path: '', old: undefined });
  try {
    if (withDefaults) applyDefaults(value, schema);
  } catch (error) {
    if (!(error instanceof LimitError)) throw error;
    return normalized(definition, object, false);
  }
  const sorted = sortKeys(value);
  const head = { kind, apiVersion, metadata };
  return { ...head, ...(isObject(sorted) ? sorted : {}), ...head };
}
