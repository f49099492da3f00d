// Decides which Gateways and listeners the controller can serve.
import { keyOfReference } from '../../../api/gateway-api/attachment.ts';
import { unsupportedInGateway } from '../../../api/gateway-api/shapes.ts';
import { GATEWAY_GROUP } from '../../../api/gateway-api/types.ts';
import type { Gateway, GatewayClass, Listener, RouteKind } from '../../../api/gateway-api/types.ts';
import { labelSelector, matchesLabels, SelectorError, type Selector } from '../../../api/selector.ts';
import type { Credentials } from '../../../sim/env.ts';
import { credentialsOf } from '../ingress-nginx/certificate.ts';
import { CONTROLLER_NAME, missingGrant, problem, unsupported, type Objects, type Problem } from './objects.ts';

export interface CheckedListener {
  readonly listener: Listener;
  readonly refusal: Problem | undefined;
  readonly conflict: Problem | undefined;
  readonly unresolved: Problem | undefined;
  readonly credentials: Credentials | undefined;
  /** HTTPRoutes can attach to it. */
  readonly takesRoutes: boolean;
  allowsNamespace(name: string): boolean;
}

export interface CheckedGateway {
  readonly gateway: Gateway;
  readonly refusal: Problem | undefined;
  readonly listeners: readonly CheckedListener[];
}

const NO_PARAMETERS = problem('InvalidParameters', 'This controller takes no parametersRef');

export const isOwnClass = ({ spec }: GatewayClass): boolean => spec.controllerName === CONTROLLER_NAME;
export const refusalOfClass = ({ spec }: GatewayClass): Problem | undefined => spec.parametersRef && NO_PARAMETERS;

/** The listener gets a port of the load balancer. */
export const isAccepted = ({ refusal, conflict }: CheckedListener): boolean => (refusal ?? conflict) === undefined;

/** The proxy answers for the listener. */
export const isServed = (one: CheckedListener): boolean =>
  isAccepted(one) && (one.listener.protocol === 'HTTP' || one.credentials !== undefined);

/** The Gateways of this controller's classes. */
export function checkGateways(objects: Objects): CheckedGateway[] {
  return objects.gateways.flatMap((gateway) => {
    const own = objects.classes.find(({ metadata }) => metadata.name === gateway.spec.gatewayClassName);
    if (own === undefined || !isOwnClass(own)) return [];
    const paths = unsupportedInGateway(gateway);
    const listeners = gateway.spec.listeners.map((listener, i) => {
      const path = paths.find((one) => one.startsWith(`spec.listeners[${i}]`));
      return checkListener(objects, gateway, listener, unsupported(path));
    });
    const refusal =
      refusalOfClass(own) ??
      refusalOfSpec(gateway) ??
      unsupported(paths.find((one) => !one.startsWith('spec.listeners[')));
    return { gateway, refusal, listeners };
  });
}

function refusalOfSpec({ spec: { addresses = [], infrastructure } }: Gateway): Problem | undefined {
  if (infrastructure?.parametersRef !== undefined) return NO_PARAMETERS;
  if (addresses.length === 0) return undefined;
  return problem(
    'UnsupportedAddress',
    'This controller does not support spec.addresses: the cloud chooses the address',
  );
}

const isHttp = ({ protocol }: Listener): boolean => protocol === 'HTTP' || protocol === 'HTTPS';
const isHttpRoute = ({ group = GATEWAY_GROUP, kind }: RouteKind): boolean =>
  group === GATEWAY_GROUP && kind === 'HTTPRoute';

function checkListener(objects: Objects, gateway: Gateway, listener: Listener, field?: Problem): CheckedListener {
  const { protocol, allowedRoutes: { kinds = [], namespaces = {} } = {} } = listener;
  const selector = selectorOf(listener);
  const refusal = isHttp(listener)
    ? (field ?? ('reason' in selector ? selector : undefined))
    : problem('UnsupportedProtocol', `This controller supports HTTP and HTTPS, but not ${protocol}`);
  const certificate = protocol === 'HTTPS' ? certificateOf(objects, gateway, listener) : undefined;
  const otherKind = kinds.find((kind) => !isHttpRoute(kind))?.kind;
  const wrongKind =
    otherKind === undefined
      ? undefined
      : problem('InvalidRouteKinds', `This controller supports HTTPRoute, but not ${otherKind}`);
  return {
    listener,
    refusal,
    conflict: conflictOf(gateway, listener),
    unresolved: certificate !== undefined && 'reason' in certificate ? certificate : wrongKind,
    credentials: certificate !== undefined && 'key' in certificate ? certificate : undefined,
    takesRoutes: isHttp(listener) && (kinds.length === 0 || kinds.some(isHttpRoute)),
    allowsNamespace(name) {
      if (namespaces.from !== 'Selector') return namespaces.from === 'All' || name === gateway.metadata.namespace;
      return !('reason' in selector) && matchesLabels(selector, objects.namespace(name)?.metadata.labels);
    },
  };
}

function selectorOf({ allowedRoutes }: Listener): Selector | Problem {
  try {
    return labelSelector(allowedRoutes?.namespaces?.selector);
  } catch (error) {
    if (!(error instanceof SelectorError)) throw error;
    return problem('UnsupportedValue', `The selector of namespaces is invalid: ${error.message}`);
  }
}

function conflictOf({ spec }: Gateway, listener: Listener): Problem | undefined {
  const { port, protocol, hostname } = listener;
  const others = spec.listeners.filter((one) => one !== listener && one.port === port && isHttp(one));
  if (isHttp(listener) && others.some((one) => one.protocol !== protocol))
    return problem('ProtocolConflict', `Port ${port} cannot serve both HTTP and HTTPS`);
  if (others.some((one) => one.protocol === protocol && one.hostname === hostname))
    return problem('HostnameConflict', `Another listener on port ${port} has the same hostname`);
  return undefined;
}

function certificateOf(objects: Objects, gateway: Gateway, { tls }: Listener): Credentials | Problem {
  const invalid = (message: string): Problem => problem('InvalidCertificateRef', message);
  const all = (tls?.certificateRefs ?? []).map((reference) => {
    const { group = '', kind = 'Secret', name } = reference;
    if (group !== '' || kind !== 'Secret') return invalid(`The certificate ${name} must be a Secret`);
    const secret = objects.secret(keyOfReference(reference, gateway.metadata.namespace));
    return (
      missingGrant(objects, gateway, 'Secret', reference) ??
      credentialsOf(secret) ??
      invalid(`The Secret ${name} ${secret === undefined ? 'does not exist' : 'lacks tls.crt or tls.key'}`)
    );
  });
  return all.find((one) => 'reason' in one) ?? all[0] ?? invalid('An HTTPS listener needs tls.certificateRefs');
}
