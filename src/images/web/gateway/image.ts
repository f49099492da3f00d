import { family } from '../../common/families.ts';

/** Kubarium's own implementation of the Gateway API. */
export const gatewayController = family('kubarium/gateway-controller', 'gateway-controller', '1.0 latest', {
  run: '/gateway-controller',
  memory: 20,
  size: 12,
});
