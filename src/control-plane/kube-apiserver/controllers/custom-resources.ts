// A server learns custom kinds only from etcd. Their code loads when the cluster has its first definition.
import { CUSTOM_RESOURCE_DEFINITION } from '../../../api/kinds/index.ts';
import { loadLateDefinitions } from '../late-definitions.ts';
import type { Server } from '../server.ts';
import { follow } from './follow.ts';

export function startCustomResources(server: Server): void {
  const { env, startHooks } = server;
  const { cache } = server.storage(CUSTOM_RESOURCE_DEFINITION);
  let changed: (() => void) | undefined;
  let loading: Promise<void> | undefined;
  const load = async (): Promise<void> => {
    await loadLateDefinitions(server, CUSTOM_RESOURCE_DEFINITION);
    const { createController } = await env.load(() => import('../custom/controller.ts'));
    changed = createController(server);
    changed();
  };
  const sync = async (): Promise<void> => {
    if (changed !== undefined) changed();
    else if (cache.count(cache.prefix) > 0) await (loading ??= load());
  };
  follow(server, CUSTOM_RESOURCE_DEFINITION, () =>
    env.spawn(async () => {
      await sync();
      if (startHooks.isPending('crd-informer-synced')) startHooks.done('crd-informer-synced');
    }),
  );
}
