// The rules of kinds that a new cluster does not use load at their first use. Each server loads them by itself.
import type { Kind } from '../../api/kind.ts';
import { CUSTOM_RESOURCE_DEFINITION } from '../../api/kinds/index.ts';
import { addDefinitions } from '../../api/strategy/index.ts';
import type { Server } from './server.ts';

export async function loadLateDefinitions({ env, registry }: Server, kind: Kind): Promise<void> {
  const isExtension = kind.group === CUSTOM_RESOURCE_DEFINITION.group || kind.group === 'admissionregistration.k8s.io';
  const part = isExtension ? 'extensions' : 'built-in';
  if (registry.loaded.has(part)) return;
  const definitions = isExtension
    ? await env.load(() => import('../../api/kinds/extension-definitions.ts'))
    : await env.load(() => import('../../api/kinds/late-definitions.ts'));
  addDefinitions(Object.values(definitions));
  registry.loaded.add(part);
}
