// Built-in plugins that most clusters never need. Their code loads with the first request that they may apply to.
import { hasFeature, type Feature } from '../../../api/features.ts';
import type { Kind } from '../../../api/kind.ts';
import { LIMIT_RANGE, RESOURCE_QUOTA } from '../../../api/kinds/index.ts';
import { prefixOf } from '../../../api/scheme.ts';
import type { AdmissionAttributes, AdmissionPlugin, Server } from '../server.ts';

type Condition = (server: Server, attributes: AdmissionAttributes) => boolean;

/** Each server loads for itself, so that a run doesn't depend on which servers share a thread. */
export function loadOnce<T>(get: () => Promise<T>): (server: Server) => Promise<T> {
  const loaded = new WeakMap<Server, T>();
  return async (server) => {
    const module = loaded.get(server) ?? (await server.env.load(get));
    loaded.set(server, module);
    return module;
  };
}

function onDemand(name: string, mayApply: Condition, get: () => Promise<AdmissionPlugin>): AdmissionPlugin {
  const load = loadOnce(get);
  return {
    name,
    admit: (server, attributes, object, old) =>
      mayApply(server, attributes)
        ? load(server).then((plugin) => plugin.admit?.(server, attributes, object, old) ?? object)
        : object,
    validate: (server, attributes, object, old) =>
      mayApply(server, attributes)
        ? load(server).then((plugin) => plugin.validate?.(server, attributes, object, old))
        : undefined,
  };
}

function namespaceMayHave(configuration: Kind): Condition {
  return (server, { kind, namespace }) => {
    const { cache } = server.storage(configuration);
    return kind.namespaced && (!cache.ready || cache.count(prefixOf(configuration, namespace)) > 0);
  };
}

function isResizeWith(feature: Feature): Condition {
  return ({ release }, { subresource }) => subresource === 'resize' && hasFeature(release, feature);
}

export const limitRanger = onDemand(
  'LimitRanger',
  namespaceMayHave(LIMIT_RANGE),
  async () => (await import('./limit-ranger.ts')).limitRanger,
);

export const nodeDeclaredFeatureValidator = onDemand(
  'NodeDeclaredFeatureValidator',
  isResizeWith('NodeDeclaredFeatures'),
  async () => (await import('./pod-resize.ts')).nodeDeclaredFeatureValidator,
);

export const podResizeValidator = onDemand(
  'PodResizeValidator',
  isResizeWith('PodResizeValidator'),
  async () => (await import('./pod-resize.ts')).podResizeValidator,
);

export const resourceQuota = onDemand(
  'ResourceQuota',
  namespaceMayHave(RESOURCE_QUOTA),
  async () => (await import('./resource-quota.ts')).resourceQuota,
);
