import { LIGHT_INFO } from '../../contracts/light-node.ts';
import { readAs } from '../store/stored.ts';
import { nodeKeyOf } from './node-names.ts';
import type { World } from './world.ts';

/** A light machine has only a kubelet, so no runtime or kube-proxy is missing on it. */
export function isLight(world: World, host: string): boolean {
  const { status } = readAs('nodes', world.objects.get(nodeKeyOf(world, host)));
  return status?.nodeInfo?.containerRuntimeVersion === LIGHT_INFO.containerRuntimeVersion;
}
