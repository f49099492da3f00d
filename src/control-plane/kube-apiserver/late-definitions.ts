// The rules of kinds that a new cluster does not use load at their first use. Each server loads them by itself.
import type { Kind } from '../../api/kind.ts';
import { CUSTOM_RESOURCE_DEFINITION } from '../../api/kinds/index.ts';
import { addDefinitions } from '../../api/strategy/index.ts';
import type { Server } from './server.ts';

const PARTS: Readonly<Record<'built-in' | 'devices' | 'extensions', () => Promise<object>>> = {
  'built-in': () => import('../../api/kinds/late-definitions.ts'),
  devices: () => import('../../api/kinds/device-definitions.ts'),
  extensions: () => import('../../api/kinds/extension-definitions.ts'),
};

export async function loadLateDefinitions({ env, registry }: Server, kind: Kind): Promise<void> {
  const isExtension = kind.group === CUSTOM_RESOURCE_DEFINITION.group || kind.group === 'admissionregistration.k8s.io';
  const part = isExtension ? 'extensions' : kind.group === 'resource.k8s.io' ? 'devices' : 'built-in';
  if (registry.loaded.has(part)) return;
  addDefinitions(Object.values(await env.load(PARTS[part])));
  registry.loaded.add(part);
}
