// The objects from which the controller decides.
import type { Gateway, GatewayClass, HTTPRoute, Reference, ReferenceGrant } from '../../../api/gateway-api/types.ts';
import { GATEWAY_GROUP } from '../../../api/gateway-api/types.ts';
import type { KubeObject, Namespace } from '../../../api/types.gen.ts';
import type { Cluster } from '../ingress/cluster.ts';

export const CONTROLLER_NAME = 'kubarium.example/gateway-controller';

export interface Objects extends Pick<Cluster, 'service' | 'secret' | 'endpoints'> {
  readonly classes: readonly GatewayClass[];
  readonly gateways: readonly Gateway[];
  readonly routes: readonly HTTPRoute[];
  readonly grants: readonly ReferenceGrant[];
  namespace(name: string): Namespace | undefined;
}

/** The reason and the message of a condition that reports trouble. */
export interface Problem {
  readonly reason: string;
  readonly message: string;
}

export const problem = (reason: string, message: string): Problem => ({ reason, message });

export const unsupported = (path: string | undefined): Problem | undefined =>
  path === undefined ? undefined : problem('UnsupportedValue', `This controller does not support ${path}`);

export const keyOf = ({ metadata }: KubeObject): string => `${metadata.namespace ?? ''}/${metadata.name}`;

/** A reference to another namespace needs a ReferenceGrant there. `kind`: a kind of the core group. */
export function missingGrant({ grants }: Objects, from: KubeObject, kind: string, to: Reference): Problem | undefined {
  const { namespace: own = '' } = from.metadata;
  const { namespace = own, name } = to;
  const allows = ({ metadata, spec }: ReferenceGrant): boolean =>
    metadata.namespace === namespace &&
    spec !== undefined &&
    spec.from.some((one) => one.group === GATEWAY_GROUP && one.kind === from.kind && one.namespace === own) &&
    spec.to.some((one) => one.group === '' && one.kind === kind && (one.name ?? name) === name);
  if (namespace === own || grants.some(allows)) return undefined;
  return problem('RefNotPermitted', `No ReferenceGrant in ${namespace} allows the use of the ${kind} ${name}`);
}
