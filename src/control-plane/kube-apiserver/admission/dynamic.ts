// Plugins that objects in etcd configure. Their code loads when the cluster has the first such object.
import { hasFeature, type Feature } from '../../../api/features.ts';
import type { Kind } from '../../../api/kind.ts';
import {
  MUTATING_ADMISSION_POLICY_BINDING,
  MUTATING_WEBHOOK_CONFIGURATION,
  VALIDATING_ADMISSION_POLICY_BINDING,
  VALIDATING_WEBHOOK_CONFIGURATION,
} from '../../../api/kinds/index.ts';
import { forbidden } from '../../../api/status.ts';
import type { AdmissionAttributes, AdmissionPlugin, Server } from '../server.ts';
import { loadOnce } from './on-demand.ts';

type Late = Pick<AdmissionPlugin, 'admit' | 'validate'>;

export const mutatingAdmissionPolicy = dynamicPlugin(
  'MutatingAdmissionPolicy',
  MUTATING_ADMISSION_POLICY_BINDING,
  'admit',
  () => import('../policies/mutating.ts'),
  'MutatingAdmissionPolicy',
);

export const mutatingAdmissionWebhook = dynamicPlugin(
  'MutatingAdmissionWebhook',
  MUTATING_WEBHOOK_CONFIGURATION,
  'admit',
  () => import('../webhooks/mutating.ts'),
);

export const validatingAdmissionPolicy = dynamicPlugin(
  'ValidatingAdmissionPolicy',
  VALIDATING_ADMISSION_POLICY_BINDING,
  'validate',
  () => import('../policies/validating.ts'),
);

export const validatingAdmissionWebhook = dynamicPlugin(
  'ValidatingAdmissionWebhook',
  VALIDATING_WEBHOOK_CONFIGURATION,
  'validate',
  () => import('../webhooks/validating.ts'),
);

/** Users can always repair a configuration: webhooks skip all objects of their group, and policies skip policies and bindings. */
function isExempt(kind: Kind, own: Kind): boolean {
  return kind.group === own.group && (!own.kind.includes('Policy') || kind.kind.includes('Policy'));
}

export function dynamicPlugin(
  name: string,
  kind: Kind,
  phase: keyof Late,
  get: () => Promise<Late>,
  feature?: Feature,
): AdmissionPlugin {
  const loadPlugin = loadOnce(get);
  const applies = (server: Server, attributes: AdmissionAttributes): boolean => {
    if (feature !== undefined && !hasFeature(server.release, feature)) return false;
    const { cache } = server.storage(kind);
    const mayHaveObjects = cache.generation === 0 || cache.count(cache.prefix) > 0;
    return mayHaveObjects && !isExempt(attributes.kind, kind) && attributes.isSideEffect !== true;
  };
  /** A server that starts must not let a request pass before it has read the configuration. */
  const load = async (server: Server, attributes: AdmissionAttributes): Promise<Late> => {
    const { cache } = server.storage(kind);
    if (cache.generation === 0 && !(await cache.fresh(0)))
      throw forbidden(attributes.kind, attributes.name, 'not yet ready to handle request');
    return applies(server, attributes) ? loadPlugin(server) : {};
  };
  return {
    name,
    isDynamic: true,
    admit: (server, attributes, object, old) =>
      phase === 'admit' && applies(server, attributes)
        ? load(server, attributes).then((late) => late.admit?.(server, attributes, object, old) ?? object)
        : object,
    // A deletion has no mutating phase of its own.
    validate: (server, attributes, object, old) =>
      (phase === 'validate' || attributes.operation === 'DELETE') && applies(server, attributes)
        ? load(server, attributes).then((late) => late.validate?.(server, attributes, object, old))
        : undefined,
  };
}
