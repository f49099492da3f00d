// Plugins that objects in etcd configure. Their code loads when the cluster has the first such object.
import type { Kind } from '../../../api/kind.ts';
import {
  MUTATING_WEBHOOK_CONFIGURATION,
  VALIDATING_ADMISSION_POLICY_BINDING,
  VALIDATING_WEBHOOK_CONFIGURATION,
} from '../../../api/kinds/index.ts';
import { forbidden } from '../../../api/status.ts';
import type { AdmissionAttributes, AdmissionPlugin, Server } from '../server.ts';

type Late = Pick<AdmissionPlugin, 'admit' | 'validate'>;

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
  () => import('../policies/plugin.ts'),
);

export const validatingAdmissionWebhook = dynamicPlugin(
  'ValidatingAdmissionWebhook',
  VALIDATING_WEBHOOK_CONFIGURATION,
  'validate',
  () => import('../webhooks/validating.ts'),
);

/** Users can always repair a configuration: webhooks skip all objects of their group, and policies skip policies and bindings. */
function isExempt(kind: Kind, own: Kind): boolean {
  return kind.group === own.group && (own !== VALIDATING_ADMISSION_POLICY_BINDING || kind.kind.includes('Policy'));
}

export function dynamicPlugin(name: string, kind: Kind, phase: keyof Late, get: () => Promise<Late>): AdmissionPlugin {
  const loaded = new WeakMap<Server, Late>();
  const applies = (server: Server, attributes: AdmissionAttributes): boolean => {
    const { cache } = server.storage(kind);
    const mayHaveObjects = cache.generation === 0 || cache.count(cache.prefix) > 0;
    return mayHaveObjects && !isExempt(attributes.kind, kind) && attributes.isSideEffect !== true;
  };
  /** A server that starts must not let a request pass before it has read the configuration. */
  const load = async (server: Server, attributes: AdmissionAttributes): Promise<Late> => {
    const { cache } = server.storage(kind);
    if (cache.generation === 0 && !(await cache.fresh(0)))
      throw forbidden(attributes.kind, attributes.name, 'not yet ready to handle request');
    if (!applies(server, attributes)) return {};
    const late = loaded.get(server) ?? (await server.env.load(get));
    loaded.set(server, late);
    return late;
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
