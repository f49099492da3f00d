import type { Kind } from '../../../api/kind.ts';
import type { KubeObject } from '../../../api/types.gen.ts';
import type { RequestContext } from '../context.ts';
import type { AdmissionAttributes, Server } from '../server.ts';
import { nodeRestriction } from './node-restriction.ts';
import { namespaceLifecycle } from './namespace-lifecycle.ts';
import { withoutRepeatedOwners } from './repeated-owners.ts';

/** After a policy or webhook mutates the object, all plugins get one more turn. Models admission/reinvocation.go. */
interface Reinvocation {
  isNeeded: boolean;
  /** The second turns of dynamic plugins, by name. Built-in plugins simply run again. */
  readonly plugins: Map<string, (object: KubeObject) => Promise<KubeObject>>;
}

const reinvocations = new WeakMap<AdmissionAttributes, Reinvocation>();

export function reinvocationOf(attributes: AdmissionAttributes): Reinvocation {
  const reinvocation = reinvocations.get(attributes) ?? { isNeeded: false, plugins: new Map() };
  reinvocations.set(attributes, reinvocation);
  return reinvocation;
}

/** The mutating phase. Each call needs its own `attributes`. */
export async function admit(
  server: Server,
  attributes: AdmissionAttributes,
  object: KubeObject,
  old?: KubeObject,
  plugins = server.admission,
): Promise<KubeObject> {
  const stages = attributes.request?.stages;
  if (stages) stages.name ||= attributes.name;
  stages?.enter('mutate');
  let current = object;
  for (const isReinvocation of [false, true]) {
    if (isReinvocation && reinvocations.get(attributes)?.isNeeded !== true) break;
    for (const plugin of plugins) {
      if (plugin.admit === undefined) continue;
      stages?.runPlugin(plugin.name);
      const outcome =
        isReinvocation && plugin.isDynamic
          ? (reinvocationOf(attributes).plugins.get(plugin.name)?.(current) ?? current)
          : plugin.admit(server, attributes, current, old);
      const next = outcome instanceof Promise ? await outcome : outcome;
      if (next !== current) stages?.addChanges(plugin.name, current, next);
      current = next;
    }
  }
  stages?.pass();
  return withoutRepeatedOwners(current, attributes);
}

/** The validating phase. */
export async function checkAdmission(
  server: Server,
  attributes: AdmissionAttributes,
  object: KubeObject | undefined,
  old: KubeObject | undefined,
  plugins = server.admission,
): Promise<void> {
  const stages = attributes.request?.stages;
  if (stages && attributes.operation === 'CREATE') stages.name ||= attributes.name;
  stages?.enter('admit');
  for (const plugin of plugins) {
    stages?.runPlugin(plugin.name);
    const outcome = plugin.validate?.(server, attributes, object, old);
    if (outcome instanceof Promise) await outcome;
  }
  stages?.pass();
}

/** Both phases for a request that stores no object of its own: a binding, an eviction or a connection. */
export async function admitAction(
  server: Server,
  ctx: RequestContext,
  action: { readonly kind: Kind; readonly subresource: string; readonly name: string; readonly dryRun: boolean },
  body?: KubeObject,
): Promise<KubeObject> {
  const { user, warnings, audit, info } = ctx;
  const operation = body === undefined ? 'CONNECT' : 'CREATE';
  const attributes = { ...action, operation, namespace: info.namespace, user, warnings, audit, request: ctx } as const;
  const plugins = server.admission.filter(
    (plugin) => plugin.isDynamic || [namespaceLifecycle, nodeRestriction].includes(plugin),
  );
  const given = body ?? { apiVersion: 'v1', kind: '', metadata: { name: '' } };
  const object = await admit(server, attributes, given, undefined, plugins);
  await checkAdmission(server, attributes, object, undefined, plugins);
  return object;
}
