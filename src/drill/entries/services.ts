import { includesLabels } from '../../api/selector.ts';
import type { Pod, Service, ServicePort } from '../../api/types.gen.ts';
import type { Visit as RequestSpec } from '../../api/visitors.ts';
import { formatUrl } from '../../lib/url.ts';
import type { FoundEntry } from './entry.ts';

/** The labels that differ between the pods of a StatefulSet. */
const MEMBER_LABELS = ['statefulset.kubernetes.io/pod-name', 'apps.kubernetes.io/pod-index'];

/** MySQL, PostgreSQL, AMQP, Redis, Kafka, memcached, Sentinel and MongoDB. A model may take a GET for a command of its own. */
const DATA_PORTS = [3306, 5432, 5672, 6379, 9092, 11211, 26379, 27017];

export function podsBehind({ metadata, spec: { selector = {} } }: Service, pods: readonly Pod[]): Pod[] {
  if (Object.keys(selector).length === 0) return [];
  return pods.filter(
    (pod) => pod.metadata.namespace === metadata.namespace && includesLabels(selector, pod.metadata.labels),
  );
}

/** The load balancer's choice of nodes depends on the pods. With the policy Cluster, the manifests have no influence on it. */
export const usesBalancer = ({ spec }: Service): boolean =>
  spec.type === 'LoadBalancer' && spec.externalTrafficPolicy === 'Local' && spec.loadBalancerClass === undefined;

/** One entry for each port. `via`: the entrance's address. */
export function serviceEntries(
  services: readonly Service[],
  allPods: readonly Pod[],
  via: string,
  isStandIn: (pod: Pod) => boolean,
): FoundEntry[] {
  const forClients = new Set(
    services.filter((service) => !isForMembers(service)).flatMap((service) => podsBehind(service, allPods)),
  );
  return services.flatMap((service): FoundEntry | FoundEntry[] => {
    const { metadata, spec, status } = service;
    const key = `${metadata.namespace}/${metadata.name}`;
    const skip = (reason: string, port = '') => ({ name: `Service ${key}${port}`, reason, skipped: true as const });
    const pods = podsBehind(service, allPods);
    if (spec.type === 'ExternalName') return skip(`It is only an alias for ${spec.externalName}.`);
    if (Object.keys(spec.selector ?? {}).length === 0) return skip('It has no selector.');
    if (pods.length === 0) return { name: `Service ${key}`, reason: 'Its selector matches no Pods.' };
    if (isForMembers(service) && pods.every((pod) => forClients.has(pod)))
      return skip('It addresses individual Pods, which clients reach through another Service.');
    const declared = pods.flatMap((pod) => pod.spec.containers.flatMap(({ ports = [] }) => ports));
    const ports: readonly ServicePort[] = spec.ports?.length
      ? spec.ports
      : declared.slice(0, 1).map((one) => ({ ...one, port: one.containerPort }));
    if (ports.length === 0) return skip('Neither the Service nor its Pods declare a port.');
    return ports.flatMap((port): FoundEntry | FoundEntry[] => {
      const { protocol = 'TCP', targetPort = port.port } = port;
      if (protocol !== 'TCP') return skip('The drill tests only TCP ports.', `:${port.port}/${protocol}`);
      const name = `Service ${key}:${port.port}`;
      const target =
        typeof targetPort === 'number'
          ? targetPort
          : declared.find((containerPort) => containerPort.name === targetPort)?.containerPort;
      if (target === undefined) return { name, reason: `None of its Pods has a port named ${targetPort}.` };
      const schemes = DATA_PORTS.includes(target) && !pods.every(isStandIn) ? ['tcp'] : schemesOf(port);
      const address = serviceAddress(service, port, target, via);
      const inner = address
        ? { name, services: [key], visits: visitsAt(address, schemes) }
        : skip(
            'With internalTrafficPolicy: Local, it serves only clients on nodes that run its Pods.',
            `:${port.port}`,
          );
      const host = usesBalancer(service) ? status?.loadBalancer?.ingress?.[0]?.ip : undefined;
      if (host === undefined) return inner;
      return [
        inner,
        {
          name: `${name} at its load balancer`,
          services: [key],
          visits: visitsAt({ host, port: port.port }, schemes),
        },
      ];
    });
  });
}

function isForMembers({ spec }: Service): boolean {
  const findsPeers = spec.clusterIP === 'None' && spec.publishNotReadyAddresses === true;
  return findsPeers || MEMBER_LABELS.some((label) => spec.selector?.[label] !== undefined);
}

type Address = Omit<RequestSpec, 'url'> & { readonly host: string; readonly port: number };

function serviceAddress(
  { metadata, spec }: Service,
  { port, nodePort }: ServicePort,
  target: number,
  via: string,
): Address | undefined {
  const host = `${metadata.name}.${metadata.namespace}.svc`;
  if (spec.clusterIP === 'None') return { host, port: target, via };
  // A cluster IP never changes, so the visitors need no DNS.
  if (spec.internalTrafficPolicy !== 'Local') return { host, port, via, resolve: `${host}:${port}:${spec.clusterIP}` };
  return nodePort === undefined || spec.externalTrafficPolicy === 'Local' ? undefined : { host: via, port: nodePort };
}

/** An answer proves more than a connection, so HTTP comes first. */
function schemesOf({ name = '', appProtocol = name, port }: ServicePort): string[] {
  if (appProtocol.startsWith('https') || port === 443) return ['https', 'http'];
  return appProtocol.startsWith('http') || port === 80 ? ['http'] : ['http', 'tcp'];
}

function visitsAt({ host, port, ...options }: Address, schemes: readonly string[]): RequestSpec[] {
  return schemes.map((scheme) => ({
    url: scheme === 'tcp' ? `tcp://${host}:${port}` : formatUrl({ secure: scheme === 'https', host, port, path: '/' }),
    ...options,
  }));
}
