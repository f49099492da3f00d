import { hasFeature } from '../../../../api/features.ts';
import type { Pod } from '../../../../api/types.gen.ts';
import type { StateKey } from '../../cycle-state.ts';
import { MAX_NODE_SCORE, type Handle, type SchedulerPlugin } from '../../framework.ts';
import type { Snapshot } from '../../snapshot.ts';

const MB = 1024 * 1024;
const MIN_THRESHOLD = 23 * MB;
const MAX_CONTAINER_THRESHOLD = 1000 * MB;

interface State {
  readonly holders: ReadonlyMap<string, number>;
  readonly total: number;
}

const key: StateKey<State> = { name: 'ImageLocality' };

/** Models pkg/scheduler/framework/plugins/imagelocality. */
export const imageLocality = ({ release }: Handle): SchedulerPlugin => ({
  name: 'ImageLocality',
  weight: 1,
  wakesOn: [],
  preScore(_pod, _nodes, snapshot: Snapshot, cycle) {
    const state: State = { holders: snapshot.imageHolders, total: snapshot.nodes.length };
    cycle.set(key, state);
    return false;
  },
  score(pod, node, cycle) {
    const state = cycle.get(key);
    if (state === undefined) return 0;
    const images = imagesOf(pod);
    const volumes = hasFeature(release, 'ImageVolumeLocality') ? (pod.spec.volumes ?? []) : [];
    const mounted = volumes.flatMap(({ image }) => image?.reference ?? []).map(normalized);
    const sum = [...images, ...mounted].reduce((bytes, image) => {
      const size = node.images.get(image);
      return size === undefined ? bytes : bytes + Math.trunc(size * ((state.holders.get(image) ?? 0) / state.total));
    }, 0);
    const max = MAX_CONTAINER_THRESHOLD * images.length;
    const bounded = Math.min(Math.max(sum, MIN_THRESHOLD), max);
    return Math.trunc((MAX_NODE_SCORE * (bounded - MIN_THRESHOLD)) / (max - MIN_THRESHOLD));
  },
});

/** Image names with registry and tag, as in the node's status. */
function imagesOf(pod: Pod): string[] {
  return [...(pod.spec.initContainers ?? []), ...pod.spec.containers].map((container) =>
    normalized(container.image ?? ''),
  );
}

export function normalized(image: string): string {
  const tagged = image.lastIndexOf(':') <= image.lastIndexOf('/') && !image.includes('@') ? `${image}:latest` : image;
  const first = tagged.split('/')[0] ?? '';
  if (!tagged.includes('/')) return `docker.io/library/${tagged}`;
  return first.includes('.') || first.includes(':') || first === 'localhost' ? tagged : `docker.io/${tagged}`;
}
