import { family } from '../../common/families.ts';
import type { ImageFamily } from '../../../oci/image.ts';

const kong = (name: string): ImageFamily =>
  family(name, 'kong', '0.* 1.* 2.* 3.* latest', { run: '/docker-entrypoint.sh -- kong docker-start', memory: 150 });

/** The API gateway and its ingress controller. */
export const kongImages: readonly ImageFamily[] = [
  kong('kong'),
  kong('kong/kong'),
  kong('kong/kong-gateway'),
  family('kong/kubernetes-ingress-controller', 'kong-controller', '0.* 1.* 2.* 3.* latest', {
    run: '/manager',
    memory: 40,
  }),
];
