import type { ImageFamily } from '../../../oci/image.ts';
import { family } from '../../common/families.ts';

const PUBLISHERS = ['ghcr.io/flannel-io', 'docker.io/flannel'];

/** The daemon, and the image from which an init container copies the CNI plugin. The runtime models that plugin (node/runtime/cni.ts). */
export const flannelImages: readonly ImageFamily[] = PUBLISHERS.flatMap((publisher) => [
  family(`${publisher}/flannel`, 'flannel', 'v0.*', { run: '/opt/bin/flanneld', memory: 14, size: 30 }),
  family(`${publisher}/flannel-cni-plugin`, 'alpine', 'v1.5.1-flannel2 v1.*', {
    run: '/bin/sh',
    size: 1,
    files: { '/flannel': '#!/bin/sh\necho "Kubarium does not simulate running a CNI plugin by hand." >&2\nexit 1\n' },
  }),
]);
