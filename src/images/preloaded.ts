import { controlPlane } from './kubernetes/control-plane.ts';
import type { ImageFamily } from '../oci/image.ts';
import { pause } from './kubernetes/pause.ts';

/** Repositories of the images that every node has from the start. Nodes load the rest of the catalogue at their first pull. */
export const preloaded: readonly ImageFamily[] = [...controlPlane, pause];
