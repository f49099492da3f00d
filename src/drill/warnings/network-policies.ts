// A drill's visitors are exempt from NetworkPolicies, and stand-ins make only the calls that a drill file lists. These checks cover the rest.
import { list, num, record, str, strings } from '../../cli/kubectl/object.ts';
import type { JsonObject } from '../../lib/json.ts';
import type { SourceObject } from '../application/application.ts';
import { objectText } from '../application/assumptions.ts';
import {
  argumentsOf,
  backendsOf,
  isNamed,
  matches,
  ofKind,
  portNumber,
  selecting,
  standInOf,
  targetPort,
  type Manifests,
  type PodOwner,
  type Risk,
} from './manifests.ts';

const INGRESS_CONTROLLER = /ingress|gateway|traefik|envoy|haproxy|kong|contour/;
/** OpenShift's DNS Pods listen on 5353. */
const DNS_PORTS = [53, 5353];

export const blockedTraffic = (manifests: Manifests): Risk[] =>
  manifests.workloads.flatMap((workload) => [
    ...blockedClients(manifests, workload).slice(0, 1),
    ...blockedDns(manifests, workload),
  ]);

function blockedClients(manifests: Manifests, workload: PodOwner): Risk[] {
  const { source, rules } = policiesOf(manifests, workload, 'ingress');
  if (source === undefined) return [];
  return selecting(manifests, 'Service', workload).flatMap((service) =>
    list(service.object, 'spec', 'ports').flatMap((servicePort) => {
      const port = targetPort(servicePort, workload);
      // Metrics ports are often closed on purpose.
      if (port === undefined || str(servicePort, 'name').includes('metrics')) return [];
      const open = rules.filter((rule) => allowsPort(rule, port, protocolOf(servicePort), workload));
      if (open.some((rule) => list(rule, 'from').length === 0)) return [];
      const peers = open.flatMap((rule) => list(rule, 'from'));
      if (peers.some((peer) => 'namespaceSelector' in peer || 'ipBlock' in peer)) return [];

      const clients = [...manifests.workloads, ...manifests.jobs].filter(
        (owner) =>
          owner.namespace === workload.namespace && peers.some((peer) => matches(record(peer, 'podSelector'), owner)),
      );
      const entrance = entranceOf(manifests, service, servicePort);
      const isController = ({ containers }: PodOwner) =>
        containers.some(({ image = '' }) => INGRESS_CONTROLLER.test(image));
      if (entrance === undefined ? clients.length > 0 : clients.some(isController)) return [];
      const blocked = open.length === 0 ? 'any client' : (entrance ?? 'any Pod in these manifests');
      return {
        source,
        path: ['spec', 'ingress'],
        text: `No rule lets ${blocked} reach port ${port} of ${objectText(workload)}. Only the drill's visitors are exempt. Add an ingress rule for the clients of ${objectText(service)}.`,
      };
    }),
  );
}

function blockedDns(manifests: Manifests, workload: PodOwner): Risk[] {
  const { source, rules } = policiesOf(manifests, workload, 'egress');
  const leavesNamespace = (rule: JsonObject): boolean =>
    list(rule, 'to').length === 0 || list(rule, 'to').some((peer) => 'namespaceSelector' in peer || 'ipBlock' in peer);
  const allowsDns = (rule: JsonObject): boolean => DNS_PORTS.some((port) => allowsPort(rule, port, 'UDP', workload));
  if (source === undefined || rules.filter(leavesNamespace).some(allowsDns)) return [];
  const host = workload.containers
    .flatMap((container) => [
      ...argumentsOf(container),
      ...Object.values(standInOf(manifests, workload, container)?.calls ?? {}).flat(),
    ])
    .map((text) => /:\/\/(?:[^@/\s]*@)?([a-z][\w.-]*)(?![^/\s]*@)/.exec(text)?.[1])
    .find((name) => name !== undefined && name !== 'localhost');
  if (host === undefined) return [];
  const text = `No rule lets ${objectText(workload)} reach DNS, so it can't resolve ${host}. Add an egress rule for port 53.`;
  return [{ source, path: ['spec', 'egress'], text }];
}

/** Policies add up. `source` is the one to edit, and is undefined if the Pods aren't isolated. */
function policiesOf(manifests: Manifests, workload: PodOwner, direction: 'ingress' | 'egress') {
  const rulesOf = ({ object }: SourceObject) => list(object, 'spec', direction);
  const policies = selecting(manifests, 'NetworkPolicy', workload).filter((policy) => {
    if (workload.pod.hostNetwork === true) return false;
    const types = strings(policy.object, 'spec', 'policyTypes').map((type) => type.toLowerCase());
    return types.length > 0 ? types.includes(direction) : direction === 'ingress' || rulesOf(policy).length > 0;
  });
  return {
    source: policies.find((policy) => rulesOf(policy).length > 0) ?? policies[0],
    rules: policies.flatMap(rulesOf),
  };
}

const protocolOf = (port: JsonObject): string => str(port, 'protocol') || 'TCP';

function allowsPort(rule: JsonObject, port: number, protocol: string, owner: PodOwner): boolean {
  const covers = (range: JsonObject): boolean => {
    if (!('port' in range)) return true;
    const first = portNumber(str(range, 'port'), owner);
    return first !== undefined && first <= port && port <= (num(range, 'endPort') ?? first);
  };
  const ranges = list(rule, 'ports');
  return ranges.length === 0 || ranges.some((range) => protocolOf(range) === protocol && covers(range));
}

/** Names the client from outside the namespace that this port is meant for. */
function entranceOf(manifests: Manifests, service: SourceObject, servicePort: JsonObject): string | undefined {
  const names = [str(servicePort, 'name'), str(servicePort, 'port')];
  const route = ofKind(manifests, 'Ingress', 'HTTPRoute').find((source) =>
    backendsOf(source).some((backend) => isNamed(service, backend) && names.includes(backend.port)),
  );
  if (route !== undefined) return `the controller of ${objectText(route)}, if it runs in another namespace,`;
  return ['LoadBalancer', 'NodePort'].includes(str(service.object, 'spec', 'type')) ? 'external clients' : undefined;
}
