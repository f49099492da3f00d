import { claimNameOf } from '../../../api/storage.ts';
import type { Pod, Volume } from '../../../api/types.gen.ts';
import { MILLISECOND, SECOND, type Micros } from '../../../sim/env.ts';
import { DIRECTORY_MARK } from '../../../unix/attributes.ts';
import type { Kubelet } from '../context.ts';
import { allContainers, messageOf, podRef } from '../format.ts';
import { ClaimError } from './claims.ts';
import { pluginOf } from './index.ts';
import { isUnattached, mountClaim, NotAttached } from './persistent.ts';
import { pathOf, podDirectory, VolumeError } from './plugin.ts';

/** A pod waits this long for its volumes: podAttachAndMountTimeout. */
const MOUNT_TIMEOUT: Micros = 123 * SECOND;
const FIRST_RETRY: Micros = 500 * MILLISECOND;
const LAST_RETRY: Micros = 122 * SECOND;

/** Mounts the pod's volumes and retries after increasing pauses. Returns undefined on success, otherwise the reason. */
export async function mountVolumes(
  kubelet: Kubelet,
  pod: Pod,
  stillWanted: () => boolean,
): Promise<string | undefined> {
  const { env } = kubelet;
  const began = env.uptime();
  const pending = usedVolumes(pod).map((volume) => ({ volume, retryAt: 0, pause: FIRST_RETRY }));
  for (;;) {
    for (const [index, item] of [...pending.entries()].reverse()) {
      if (item.retryAt > env.uptime()) continue;
      const problem = await setUp(kubelet, pod, item.volume);
      if (problem instanceof ClaimError)
        return `unmounted volumes=[${item.volume.name}], unattached volumes=[], failed to process volumes=[${item.volume.name}]: ${problem.message}`;
      if (problem instanceof NotAttached) continue;
      if (problem !== undefined)
        kubelet.recorder.event(
          podRef(pod),
          'Warning',
          'FailedMount',
          `MountVolume.${problem.step} failed for volume "${problem.volume ?? item.volume.name}" : ${problem.message}`,
        );
      // A mounted volume keeps its old files if an update fails.
      if (problem === undefined || isMounted(kubelet, pod, item.volume)) {
        pending.splice(index, 1);
        continue;
      }
      item.retryAt = env.uptime() + item.pause;
      item.pause = Math.min(item.pause * 2, LAST_RETRY);
    }
    if (pending.length === 0) return undefined;
    if (!stillWanted()) return 'context canceled';
    if (env.uptime() - began > MOUNT_TIMEOUT) {
      const missing = pending.map(({ volume }) => volume.name);
      const unattached = pending
        .filter(({ volume }) => isUnattached(kubelet, pod, volume))
        .map(({ volume }) => volume.name);
      return `unmounted volumes=[${missing.join(' ')}], unattached volumes=[${unattached.join(' ')}], failed to process volumes=[]: context deadline exceeded`;
    }
    await env.sleep(300 * MILLISECOND);
  }
}

/** The kubelet skips a volume that no container mounts, so its source doesn't have to exist. */
function usedVolumes(pod: Pod): readonly Volume[] {
  const uses = allContainers(pod).flatMap(({ volumeMounts = [], volumeDevices = [] }) => [
    ...volumeMounts,
    ...volumeDevices,
  ]);
  return (pod.spec.volumes ?? []).filter((volume) => uses.some(({ name }) => name === volume.name));
}

/** Upstream kept this text when it locked the gate. */
const GIT_REPO_DISABLED =
  'git-repo volume plugin has been disabled; if necessary, it may be re-enabled by enabling the feature-gate `GitRepoVolumeDriver`';

type Problem = VolumeError | ClaimError | NotAttached;

async function setUp(kubelet: Kubelet, pod: Pod, volume: Volume): Promise<Problem | undefined> {
  if (volume.gitRepo !== undefined) return new VolumeError(GIT_REPO_DISABLED);
  const plugin = pluginOf(volume);
  const isClaimed = claimNameOf(pod, volume) !== undefined;
  if (plugin === undefined && !isClaimed) return new VolumeError('no volume plugin matched');
  try {
    if (plugin === undefined) await mountClaim(kubelet, pod, volume);
    else await plugin.setUp({ kubelet, pod, volume, path: pathOf(plugin, pod, volume) });
    return undefined;
  } catch (error) {
    if (error instanceof VolumeError || error instanceof ClaimError || error instanceof NotAttached) return error;
    if (error instanceof Error) return new VolumeError(messageOf(error));
    throw error;
  }
}

function isMounted(kubelet: Kubelet, pod: Pod, volume: Volume): boolean {
  const plugin = pluginOf(volume);
  return (
    plugin?.atomic === true && kubelet.env.disk.read(`${pathOf(plugin, pod, volume)}/${DIRECTORY_MARK}`) !== undefined
  );
}

/** Ends the mounts that need the network. */
export async function tearDownVolumes(kubelet: Kubelet, pod: Pod): Promise<void> {
  for (const volume of pod.spec.volumes ?? []) {
    const plugin = pluginOf(volume);
    await plugin?.tearDown?.({ kubelet, pod, volume, path: pathOf(plugin, pod, volume) });
  }
}

/** Removes the pod's files from the node's disk, but no hostPath volumes. */
export function removePodDirectory(kubelet: Kubelet, uid: string): void {
  for (const path of kubelet.env.disk.list(`${podDirectory(uid)}/`)) kubelet.env.disk.remove(path);
}
