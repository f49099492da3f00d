import type { LoadBalancer } from '../../api/protocols/cloud.ts';
import { Ports } from '../../api/ports.ts';
import { TAINT_TO_BE_DELETED, TAINT_UNINITIALIZED } from '../../api/taints.ts';
import type { Node, Service } from '../../api/types.gen.ts';

const EXCLUDED = 'node.kubernetes.io/exclude-from-external-load-balancers';
const LONGEST_NAME = 32;

/** Another controller is responsible for a Service with a class. */
export function wantsLoadBalancer({ spec }: Service): boolean {
  return spec?.type === 'LoadBalancer' && spec.loadBalancerClass === undefined;
}

/** Models DefaultLoadBalancerName. */
export function balancerName({ metadata }: Service): string {
  return `a${(metadata.uid ?? '').replaceAll('-', '')}`.slice(0, LONGEST_NAME);
}

/** Models stableNodeSetPredicates. The load balancer itself finds out whether a machine can take traffic. */
export function isBackend(node: Node | undefined): boolean {
  if (node === undefined || node.metadata.deletionTimestamp !== undefined) return false;
  if (node.metadata.labels?.[EXCLUDED] !== undefined) return false;
  return node.spec.taints?.some(({ key }) => key === TAINT_TO_BE_DELETED || key === TAINT_UNINITIALIZED) !== true;
}

/** The load balancer that a Service needs. The cloud chooses its address if the Service does not ask for one. */
export function desiredBalancer(service: Service, nodes: readonly Node[]): LoadBalancer {
  const { externalTrafficPolicy, healthCheckNodePort, loadBalancerSourceRanges, ports, sessionAffinity } = service.spec;
  const { loadBalancerIP = '' } = service.spec;
  const isLocal = externalTrafficPolicy === 'Local' && healthCheckNodePort !== undefined;
  return {
    name: balancerName(service),
    ip: loadBalancerIP,
    ports: (ports ?? []).map(({ protocol, port, nodePort }) => ({
      protocol: protocol === 'UDP' ? 'UDP' : 'TCP',
      port,
      nodePort: nodePort ?? 0,
    })),
    hosts: nodes.flatMap(({ status }) =>
      (status?.addresses ?? []).flatMap(({ type, address }) => (type === 'InternalIP' ? [address] : [])),
    ),
    sourceRanges: loadBalancerSourceRanges ?? [],
    healthCheck: { port: isLocal ? healthCheckNodePort : Ports.kubeProxyHealthz, path: '/healthz' },
    sticky: sessionAffinity === 'ClientIP',
  };
}
