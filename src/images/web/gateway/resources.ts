// The custom resources that the controller watches.
import { GATEWAY_GROUP } from '../../../api/gateway-api/types.ts';
import type { Resource } from '../../../client/resources.ts';

const resource = (kind: string, plural: string, version = 'v1'): Resource => ({
  group: GATEWAY_GROUP,
  version,
  kind,
  plural,
  namespaced: kind !== 'GatewayClass',
  isCustom: true,
});
export const GatewayClasses = resource('GatewayClass', 'gatewayclasses');
export const Gateways = resource('Gateway', 'gateways');
export const HTTPRoutes = resource('HTTPRoute', 'httproutes');
export const ReferenceGrants = resource('ReferenceGrant', 'referencegrants', 'v1beta1');
