import { family } from '../../common/families.ts';

/** The proxy and ingress controller Traefik. */
export const traefik = family('traefik', 'traefik', 'v1.* v2.* v3.* 1.* 2.* 3.* latest', {
  run: '/entrypoint.sh -- traefik',
  memory: 35,
});
