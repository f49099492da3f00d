// Models plugin/pkg/admission/network/defaultingressclass.
import { INGRESS, INGRESS_CLASS } from '../../../api/kinds/index.ts';
import type { Ingress, IngressClass, KubeObject } from '../../../api/types.gen.ts';
import { parseTime } from '../../../lib/time.ts';
import type { AdmissionPlugin, Server } from '../server.ts';

const IS_DEFAULT = 'ingressclass.kubernetes.io/is-default-class';
const OLD_CLASS = 'kubernetes.io/ingress.class';

export const defaultIngressClass: AdmissionPlugin = {
  name: 'DefaultIngressClass',
  async admit(server, { operation, kind, subresource }, object) {
    if (kind !== INGRESS || operation !== 'CREATE' || subresource !== '') return object;
    const ingress = object as KubeObject as Ingress;
    if (ingress.spec.ingressClassName !== undefined || ingress.metadata.annotations?.[OLD_CLASS] !== undefined)
      return object;
    const ingressClassName = (await defaultClass(server))?.metadata.name;
    return ingressClassName === undefined
      ? object
      : ({ ...ingress, spec: { ...ingress.spec, ingressClassName } } as KubeObject);
  },
};

/** The newest default class. Of equally old ones, the first by name. */
async function defaultClass(server: Server): Promise<IngressClass | undefined> {
  const { cache } = server.storage(INGRESS_CLASS);
  if (!cache.ready) await cache.fresh(0);
  const createdAt = ({ metadata }: IngressClass): number => parseTime(metadata.creationTimestamp ?? '') ?? 0;
  return [...cache.range(INGRESS_CLASS.storagePrefix)]
    .map(([, object]) => object as KubeObject as IngressClass)
    .filter(({ metadata }) => metadata.annotations?.[IS_DEFAULT] === 'true')
    .sort((a, b) => createdAt(b) - createdAt(a))[0];
}
