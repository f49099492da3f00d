// Users of a node cannot use private images that others have pulled. Models plugin/pkg/admission/alwayspullimages.
import { POD } from '../../../../api/kinds/index.ts';
import type { Container, Pod } from '../../../../api/types.gen.ts';
import { asPod } from '../../resources/pod.ts';
import type { AdmissionPlugin } from '../../server.ts';

export const alwaysPullImages: AdmissionPlugin = {
  name: 'AlwaysPullImages',
  admit(_server, { operation, kind, subresource }, object, old) {
    if (kind !== POD || subresource !== '' || operation === 'DELETE') return object;
    const pod = asPod(object);
    if (pod.spec === undefined) return object;
    if (old !== undefined && imagesOf(pod).every((image) => imagesOf(asPod(old)).includes(image))) return object;
    const always = (container: Container): Container => ({ ...container, imagePullPolicy: 'Always' });
    const { containers, initContainers } = pod.spec;
    const volumes = pod.spec.volumes?.map((volume) =>
      volume.image === undefined ? volume : { ...volume, image: { ...volume.image, pullPolicy: 'Always' } },
    );
    const spec = {
      ...pod.spec,
      containers: containers.map(always),
      ...(initContainers === undefined ? {} : { initContainers: initContainers.map(always) }),
      ...(volumes === undefined ? {} : { volumes }),
    };
    return { ...pod, spec };
  },
};

function imagesOf({ spec: { containers, initContainers = [], ephemeralContainers = [] } }: Pod): string[] {
  return [...containers, ...initContainers, ...ephemeralContainers].map(({ image = '' }) => image);
}
