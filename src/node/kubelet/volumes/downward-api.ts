import type { DownwardAPIVolumeFile, Pod } from '../../../api/types.gen.ts';
import { mapText } from '../../../api/field-refs.ts';
import { formatNanoTime } from '../../../lib/time.ts';
import type { Kubelet } from '../context.ts';
import { fieldValue, resourceValue } from '../environment.ts';
import { allContainers, ANNOTATION } from '../format.ts';
import { writeAtomically, type Payload } from './atomic-writer.ts';
import { DEFAULT_MODE } from './keyed-files.ts';
import type { VolumePlugin } from './plugin.ts';
import { tmpfsSize } from './tmpfs.ts';

export const downwardApi: VolumePlugin = {
  source: 'downwardAPI',
  directory: 'downward-api',
  readOnly: true,
  atomic: true,
  async setUp(mounted) {
    const { kubelet, pod, volume } = mounted;
    const { items, defaultMode } = volume.downwardAPI ?? {};
    writeAtomically(mounted, downwardFiles(kubelet, pod, items, defaultMode), tmpfsSize(mounted));
  },
};

export function downwardFiles(
  kubelet: Kubelet,
  pod: Pod,
  items: readonly DownwardAPIVolumeFile[] = [],
  defaultMode = DEFAULT_MODE,
): Payload {
  const textOf = ({ fieldRef, resourceFieldRef }: DownwardAPIVolumeFile): string => {
    // Volumes are ready before the pod has an address.
    if (fieldRef?.fieldPath === 'metadata.annotations') return mapText(annotationsOf(kubelet, pod));
    if (fieldRef !== undefined)
      return fieldValue(pod, fieldRef.fieldPath, { podIp: '', hostIp: kubelet.config.nodeIp });
    const container = allContainers(pod).find(({ name }) => name === resourceFieldRef?.containerName);
    if (container === undefined) return '';
    return resourceValue(kubelet, pod, container, resourceFieldRef?.resource ?? '', resourceFieldRef?.divisor);
  };
  return new Map(items.map((item) => [item.path, { text: textOf(item), mode: item.mode ?? defaultMode }]));
}

/** The kubelet notes in its copy of a pod where the pod came from. */
function annotationsOf({ pods }: Kubelet, pod: Pod): Readonly<Record<string, string>> {
  const own = { [ANNOTATION.seen]: formatNanoTime(pods.seenAt(pod)), [ANNOTATION.source]: 'api' };
  return { ...own, ...pod.metadata.annotations };
}
