// Users of a node cannot use private images that others have pulled. Models plugin/pkg/admission/alwayspullimages.
import { POD } from '../../../../api/kinds/index.ts';
import type { Container } from '../../../../api/types.gen.ts';
import { asPod } from '../../resources/pod.ts';
import type { AdmissionPlugin } from '../../server.ts';

export const alwaysPullImages: AdmissionPlugin = {
  name: 'AlwaysPullImages',
  admit(_server, { operation, kind, subresource }, object, old) {
    if (kind !== POD || subresource !== '' || operation === 'DELETE') return object;
    const pod = asPod(object);
    if (pod.spec === undefined) return object;
    const before = old === undefined ? [] : (asPod(old).spec?.containers ?? []);
    const always = <T extends Container>(container: T): T =>
      // An update that changes no image leaves the policy as it is.
      before.some(({ name, image }) => name === container.name && image === container.image)
        ? container
        : { ...container, imagePullPolicy: 'Always' };
    const { containers, initContainers } = pod.spec;
    const spec = {
      ...pod.spec,
      containers: containers.map(always),
      ...(initContainers === undefined ? {} : { initContainers: initContainers.map(always) }),
    };
    return { ...pod, spec };
  },
};
