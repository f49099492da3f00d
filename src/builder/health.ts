import { reachOf } from '../observe/diagnosis/reach.ts';
import { processOf } from '../observe/model/leaders.ts';
import type { World } from '../observe/model/world.ts';
import { addonOf, type PartName } from '../observe/selectors/installed-parts.ts';
import { readAs } from '../observe/store/stored.ts';

/** Whether an installed part does its job somewhere. An API server without etcd doesn't, even between its crashes. */
export function isWorking(world: World, part: PartName): boolean {
  const addon = addonOf(world, part);
  if (addon?.kind === 'daemonset') return (readAs('daemonsets', addon.stored).status?.numberReady ?? 0) > 0;
  if (addon?.kind === 'deployment') return (readAs('deployments', addon.stored).status?.readyReplicas ?? 0) > 0;
  const hosts = [...world.machines.keys()];
  if (part === 'etcd') return hosts.some((host) => processOf(world, host, part)?.state === 'running');
  const reach = reachOf(world);
  if (part === 'kube-apiserver' || part === 'control-plane') return reach.api && reach.quorum.holds;
  return hosts.some((host) => (part !== 'kubelet' || host.startsWith('worker-')) && reach.serves(host, part));
}
