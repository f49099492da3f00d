// Each Gateway has a Service of type LoadBalancer. It leads each port of the Gateway to a port of its own in the controller's pods.
import { GATEWAY_ANNOTATION, GATEWAY_GROUP } from '../../../api/gateway-api/types.ts';
import type { Service, ServicePort } from '../../../api/types.gen.ts';
import { isAccepted, type CheckedGateway } from './gateways.ts';
import { keyOf } from './objects.ts';

/** The label of the controller's pods and of its Services. */
export const OWN_LABELS = { app: 'gateway-controller' } as const;

const FIRST_PORT = 10_000;
const MAX_LABEL_LENGTH = 63;

export interface Entrance extends CheckedGateway {
  /** Undefined: the Gateway needs no Service. */
  readonly wanted: Service | undefined;
  readonly existing: Service | undefined;
}

function serviceName({ gateway: { metadata } }: CheckedGateway): string {
  const name = metadata.name.replaceAll('.', '-').replace(/^\d/, 'gateway-$&');
  return `${name.slice(0, 50)}-${(metadata.uid ?? '').slice(0, 8)}`;
}

/** The Services remember the pods' ports, so these stay the same after a restart and in all replicas. */
export function planServices(
  gateways: readonly CheckedGateway[],
  own: readonly Service[],
  namespace: string,
): Entrance[] {
  const reserved = new Set(own.flatMap(({ spec }) => (spec.ports ?? []).map(({ targetPort }) => targetPort)));
  const taken = new Set<number>();
  const allocate = (before: ServicePort['targetPort']): number => {
    // Two replicas can give one port to two Gateways at the same moment. The first Gateway keeps it.
    const keeps = typeof before === 'number' && before >= FIRST_PORT && !taken.has(before);
    let port = keeps ? before : FIRST_PORT;
    while (!keeps && (taken.has(port) || reserved.has(port))) port++;
    taken.add(port);
    return port;
  };
  return gateways.map((checked) => {
    const name = serviceName(checked);
    const existing = own.find(({ metadata }) => metadata.name === name);
    const numbers = new Set(checked.listeners.filter(isAccepted).map(({ listener }) => listener.port));
    if (checked.refusal !== undefined || numbers.size === 0) return { ...checked, wanted: undefined, existing };
    const ports = [...numbers].map((port) => {
      const before = existing?.spec.ports?.find((one) => one.port === port);
      return { ...before, name: `port-${port}`, protocol: 'TCP', port, targetPort: allocate(before?.targetPort) };
    });
    return { ...checked, existing, wanted: serviceOf(checked, { name, namespace }, ports, existing) };
  });
}

function serviceOf(
  { gateway }: CheckedGateway,
  names: { readonly name: string; readonly namespace: string },
  ports: readonly ServicePort[],
  existing: Service | undefined,
): Service {
  const { labels, annotations } = gateway.spec.infrastructure ?? {};
  const { name } = gateway.metadata;
  const named: Record<string, string> =
    name.length > MAX_LABEL_LENGTH ? {} : { [`${GATEWAY_GROUP}/gateway-name`]: name };
  return {
    ...existing,
    apiVersion: 'v1',
    kind: 'Service',
    metadata: {
      ...existing?.metadata,
      ...names,
      labels: { ...labels, ...named, ...OWN_LABELS },
      annotations: { ...annotations, [GATEWAY_ANNOTATION]: keyOf(gateway) },
    },
    spec: { ...existing?.spec, type: 'LoadBalancer', selector: OWN_LABELS, ports },
  };
}
